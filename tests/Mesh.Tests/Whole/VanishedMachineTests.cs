using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>How long players wait when a game server falls silent without a reported exit.</summary>
public sealed class VanishedMachineTests
{
    private const long Millisecond = Timeline.Millisecond;

    // In these seeds all servers have the default lease. Clocks may be a tenth slow, so its 1.65 s can take 1.83 s.
    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [InlineData(5)]
    [Trait("Tier", "2")]
    public void A_leader_that_replaces_one_lost_with_the_server_waits_for_that_servers_own_lease(int seed)
    {
        var mesh = new WholeMesh(seed);
        RegionRecord? before = null;
        RegionRecord? after = null;

        Assert.Null(mesh.Run(10 * Timeline.Second, _ => mesh.Time.After(6 * Timeline.Second, () =>
        {
            before = mesh.Map.Regions.Values.First(region => region is { Open: true, BackupSynced: true, Intent: not RegionIntent.Move });
            var leader = mesh.Leader!;
            mesh.Servers[before.Owner.Server].Stop(3 * Timeline.Second);
            leader.Stop(3 * Timeline.Second);
            mesh.Time.After(500 * Millisecond, () => mesh.Elect(leader.Log.Index));
            mesh.Time.After(2500 * Millisecond, () => after = mesh.Map.Regions[before.Id]);
        })));

        Assert.True(after!.IsUncontested && after.Epoch > before!.Epoch);
    }

    [Fact]
    public void The_target_of_a_migration_does_not_wait_for_its_own_reserved_lease_when_the_owner_vanishes()
    {
        var mesh = new WholeMesh(2);
        RegionRecord? before = null;
        RegionRecord? after = null;

        Assert.Null(mesh.Run(10 * Timeline.Second, _ => mesh.Time.After(6 * Timeline.Second, () =>
        {
            before = mesh.Map.Regions.Values.First(region => region is { Open: true, BackupSynced: true, Intent: not RegionIntent.Move });
            mesh.Servers[before.Owner.Server].Stop(3 * Timeline.Second);
            mesh.Order(new MeshCommand.Move(before.Id, before.Epoch));
            mesh.Time.After(2000 * Millisecond, () => after = mesh.Map.Regions[before.Id]);
        })));

        Assert.True(after!.IsUncontested && after.Epoch > before!.Epoch);
    }

    [Theory]
    [InlineData(2, false)]
    [InlineData(3, false)]
    [InlineData(5, true)]
    public void The_replica_plays_on_within_a_third_of_a_second_with_or_without_the_database(int seed, bool isDatabaseDown) =>
        Assert.InRange(Pause(seed, (mesh, owner) =>
        {
            mesh.Database.Answers = !isDatabaseDown;
            mesh.Time.After(Timeline.Second, () => mesh.Database.Answers = true);
            owner.Stop(3 * Timeline.Second);
        }), 200 * Millisecond, 340 * Millisecond);

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    [Trait("Tier", "2")]
    public void If_the_leader_vanishes_too_the_replica_plays_on_soon_after_the_election(int seed) =>
        Assert.InRange(Pause(seed, (mesh, owner) =>
        {
            var leader = mesh.Leader!;
            owner.Stop(3 * Timeline.Second);
            leader.Stop(3 * Timeline.Second);
            mesh.Time.After(400 * Millisecond, () => mesh.Elect(leader.Log.Index));
        }), 400 * Millisecond, 600 * Millisecond);

    /// <summary>Until the election, the followers send a server back to the leader that hangs.</summary>
    [Theory]
    [InlineData(700)]
    [InlineData(850)]
    [InlineData(1000)]
    [Trait("Tier", "2")]
    public void Every_server_finds_the_next_leader_soon_after_a_late_election(int electedAfter)
    {
        var mesh = new WholeMesh(2);
        mesh.Network.HasSpikes = false;
        var heard = 0;

        Assert.Null(mesh.Run(8 * Timeline.Second, _ => mesh.Time.After(4 * Timeline.Second, () =>
        {
            var leader = mesh.Leader!;
            leader.Stop(3 * Timeline.Second);
            mesh.Time.After(electedAfter * Millisecond, () => mesh.Elect(leader.Log.Index));
            mesh.Time.After((electedAfter + 280) * Millisecond, () =>
                mesh.Leader!.Desk.TryLead((_, memory, _) => heard = memory.Reports.Servers.Count));
        })));

        Assert.Equal(3, heard);
    }

    /// <summary>The replica has no log to go by, and would otherwise report every owner to the next leader.</summary>
    [Fact]
    public void An_owner_whose_lease_has_expired_is_not_silent()
    {
        var mesh = new WholeMesh(2);
        var seen = (Running: -1, Silent: -1);

        Assert.Null(mesh.Run(6 * Timeline.Second, _ => mesh.Time.After(2 * Timeline.Second, () =>
        {
            mesh.ElectNobody();
            mesh.Database.Answers = false;
            mesh.Time.After(3 * Timeline.Second, () =>
            {
                seen = (mesh.Owned.Count(region => region!.IsAuthoritative), mesh.Servers.Values.Sum(one => one.Status.SilentOwners.Count));
                mesh.Database.Answers = true;
                mesh.Elect(0);
            });
        })));

        Assert.Equal((0, 0), seen);
    }

    /// <summary>The old owner reaches only the database, which renews its lease, and hears nothing from its successor but the goodbye.</summary>
    [Fact]
    public void A_promoted_replica_that_stops_tells_the_former_owner_that_it_is_replaced()
    {
        var mesh = new WholeMesh(2);
        var hasEnded = new List<bool>();

        Assert.Null(mesh.Run(9 * Timeline.Second, _ => mesh.Time.After(4 * Timeline.Second, () =>
        {
            var region = Played(mesh);
            var owner = mesh.Servers[region.View.Owner!];
            var replica = mesh.Servers[region.View.Replica!];
            foreach (var other in mesh.Coordinators.Concat<Process>(mesh.Servers.Values).Where(other => other != owner))
                mesh.Network.CutBoth(owner.Name, other.Name, Timeline.Second);
            mesh.Time.After(600 * Millisecond, () =>
            {
                replica.Simulation.Shutdown();
                var output = replica.Simulation.Output;
                foreach (var entry in output.Entries.Where(entry => entry.Peer == owner.Name))
                {
                    if (output.Bytes(entry)[0] == ServerStopped.Kind)
                        hasEnded.Add(region.Lease.HasEnded);
                    owner.Simulation.PeerMessage(replica.Name, replica.Incarnation, output.Bytes(entry));
                }

                mesh.Kill(replica, isReported: true, inTick: false, restartAfter: Timeline.Second);
            });
        })));

        Assert.Equal([true], hasEnded);
    }

    private static OwnedRegion Played(WholeMesh mesh) =>
        mesh.Owned.First(region => region is { View.IsReplicaSynced: true, IsAuthoritative: true, Players.Count: > 0 })!;

    // From the fault until another server runs a region with players.
    private static long Pause(int seed, Action<WholeMesh, GameServerProcess> vanish)
    {
        var mesh = new WholeMesh(seed);
        mesh.Network.HasSpikes = false;
        var pause = 0L;
        Assert.Null(mesh.Run(8 * Timeline.Second, _ => mesh.Time.After(4 * Timeline.Second, () =>
        {
            var region = Played(mesh);
            var replica = mesh.Servers[region.View.Replica!];
            vanish(mesh, mesh.Servers[region.View.Owner!]);
            Watch();

            void Watch()
            {
                if (replica.Simulation.Regions.Of(region.Id) is { IsAuthoritative: true })
                    return;

                pause += Millisecond;
                mesh.Time.After(Millisecond, Watch);
            }
        })));
        return pause;
    }
}
