using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Simulation.Players;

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

        Assert.True(after!.Open && after.Epoch > before!.Epoch);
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

        Assert.True(after!.Open && after.Epoch > before!.Epoch);
    }

    [Fact]
    public void The_replica_of_a_region_with_players_tells_the_leader_that_its_owner_is_silent()
    {
        var mesh = new WholeMesh(2);
        RegionRecord? region = null;
        var told = new List<bool>();

        Assert.Null(mesh.Run(10 * Timeline.Second, _ => mesh.Time.After(6 * Timeline.Second, () =>
        {
            var played = mesh.Owned.First(owned => owned is { View.IsReplicaSynced: true, IsAuthoritative: true, Players.Count: > 0 })!;
            region = mesh.Map.Regions[played.Id];
            Look();
            mesh.Servers[region.Owner.Server].Stop(3 * Timeline.Second);
            mesh.Time.After(900 * Millisecond, Look);
        })));

        Assert.Equal([false, true], told);

        void Look() => mesh.Leader!.Desk.TryLead((_, memory, _) =>
            told.Add(memory.Reports.Of(region!.Backup!.Value.Incarnation)!.SilentOwners.Contains(region.Owner.Incarnation)));
    }
}
