using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>Fault schedules that are aimed at one way of losing or doubling acknowledged data, or of stalling players.</summary>
[Trait("Tier", "2")]
public sealed class DurabilityTests
{
    private const long Second = Timeline.Second;

    private static readonly Dictionary<string, Func<Storm, Action[]>> Mixes = new()
    {
        ["logouts with a slow database"] = s => [s.Relog, s.Relog, s.Kick, s.ChangeDevice, s.LosePlayer, s.SlowDatabase],
        ["logouts in a partition"] = s => [s.Relog, s.Relog, s.CutServers],
        ["failovers without a crash"] = s => [s.StopLong, s.CutFromCoordinators, s.Drain, s.CutServers],
        ["crashes during transfers"] = s => [s.StopLong, s.CutFromCoordinators, s.KillServer, s.Reshape, s.Drain, s.CutServers],
        ["crashes during a database outage"] = s => [s.KillServer, s.KillSeveral, s.LoseDatabase, s.SlowDatabase],
        ["crashes with corrupt journals"] = s => [s.CorruptDisk, s.CorruptDisk, s.KillServer, s.KillSeveral],
        ["full servers"] = s => [s.LimitPlayers, s.Relog, s.Ban, s.KillServer],
        ["crashes with failing disks"] = s => [s.FailJournal, s.FailJournal, s.KillSeveral, s.Terminate, s.LoseDatabase],
    };

    public static TheoryData<string> MixNames => [.. Mixes.Keys];

    [Theory]
    [MemberData(nameof(MixNames))]
    public void Nothing_acknowledged_is_lost_or_doubled(string mix)
    {
        foreach (var seed in Enumerable.Range(1, Soak.Or(2, 60)))
        {
            using var story = new StringWriter();
            var mesh = new WholeMesh(seed, story: story);
            var violation = mesh.Run(8 * Second, storm => storm.Mix(900 * Timeline.Millisecond, Mixes[mix](storm)));
            Assert.True(violation is null, $"{violation}\n{story}");
        }
    }

    [Theory]
    [InlineData(2)]
    [InlineData(3)]
    public void A_replica_that_only_its_owner_cannot_reach_is_replaced_within_three_seconds(int servers)
    {
        var mesh = new WholeMesh(1, servers: servers);

        Assert.Null(mesh.Run(6 * Second, storm =>
        {
            var region = PlayedRegion(mesh);
            storm.Separate(region.Owner.Server, region.Backup!.Value.Server, bothWays: true);
            mesh.Time.After(3 * Second, () =>
            {
                var now = mesh.Map.Regions[region.Id];
                Assert.Equal((region.Owner, servers > 2), (now.Owner, now.BackupSynced));
                Assert.NotEqual(region.Backup, now.Backup);
            });
        }));
    }

    [Fact]
    public void A_slow_disk_does_not_stall_regions_without_a_replica()
    {
        var mesh = new WholeMesh(1, servers: 2);

        Assert.Null(mesh.Run(12 * Second, storm =>
        {
            var region = PlayedRegion(mesh);
            storm.Separate(region.Owner.Server, region.Backup!.Value.Server, bothWays: true);
            mesh.DiskMicrosecondsMin = mesh.DiskMicrosecondsMax = 950 * Timeline.Millisecond;
            mesh.Time.After(12 * Second, () => (mesh.DiskMicrosecondsMin, mesh.DiskMicrosecondsMax) = (0, WholeMesh.DiskMicrosecondsUsually));
        }));
    }

    [Fact]
    public void A_checkpoint_that_waits_for_a_neighbour_is_not_given_up_for_a_slow_disk() =>
        Assert.Contains(Enumerable.Range(1, 20), HoldsCheckpointWithSlowDisks);

    /// <summary>One player meets several waits for a slow disk in turn, such as a migration and then a boundary crossing.</summary>
    [Theory]
    [InlineData(3)]
    [InlineData(24)]
    [InlineData(29)]
    [InlineData(43)]
    public void The_waits_for_slow_disks_do_not_add_up_to_a_stall(int seed) => HoldsCheckpointWithSlowDisks(seed);

    // Only some seeds get a region into that state. Each run asserts that nobody stalls.
    private static bool HoldsCheckpointWithSlowDisks(int seed)
    {
        var mesh = new WholeMesh(seed, servers: 3);
        var (waiting, seen) = (new HashSet<OwnedRegion>(), 0);

        Assert.Null(mesh.Run(12 * Second, _ =>
        {
            (mesh.DiskMicrosecondsMin, mesh.DiskMicrosecondsMax) = (200 * Timeline.Millisecond, 1500 * Timeline.Millisecond);
            mesh.Time.After(12 * Second, () => (mesh.DiskMicrosecondsMin, mesh.DiskMicrosecondsMax) = (0, WholeMesh.DiskMicrosecondsUsually));
            for (var at = 0L; at < 12 * Second; at += 5 * Timeline.Millisecond)
                mesh.Time.After(at, Look);
        }));
        return seen > 0;

        void Look()
        {
            var held = mesh.Owned.OfType<OwnedRegion>().Where(region => region.Durability is { HeldSinceTick: not null, PendingSave: not null }).ToArray();
            Assert.DoesNotContain(held, region => waiting.Contains(region) && region.Log.JournalCounts);
            waiting = [.. held.Where(region => region.Durability.PendingSave!.Journal == JournalUse.None)];
            seen += waiting.Count;
        }
    }

    [Fact]
    public void The_parts_of_a_split_region_do_not_wait_again_for_a_disk_that_has_stalled()
    {
        var mesh = new WholeMesh(1, servers: 2);

        Assert.Null(mesh.Run(6 * Second, _ =>
        {
            mesh.DiskMicrosecondsMin = mesh.DiskMicrosecondsMax = 5 * Second;
            mesh.Time.After(1500 * Timeline.Millisecond, () => mesh.Order(new MeshCommand.Divide(PlayedRegion(mesh).Id, PlayedRegion(mesh).Epoch)));

            // The planner may move a part on, and its next owner starts from zero again.
            var durable = new HashSet<RegionId>();
            for (var at = 1500 * Timeline.Millisecond; at < 2300 * Timeline.Millisecond; at += 10 * Timeline.Millisecond)
            {
                mesh.Time.After(at, () => durable.UnionWith(
                    mesh.Owned.Where(part => part is { Id.Level: 1, Durability.DurableNumber: > 0 }).Select(part => part!.Id)));
            }

            mesh.Time.After(2300 * Timeline.Millisecond, () =>
            {
                Assert.Equal(8, durable.Count);
                (mesh.DiskMicrosecondsMin, mesh.DiskMicrosecondsMax) = (0, WholeMesh.DiskMicrosecondsUsually);
            });
        }));
    }

    /// <summary>Flushes of about a second are not yet a stalled disk, or only for a moment.</summary>
    [Theory]
    [InlineData(950)]
    [InlineData(1020)]
    public void A_migration_does_not_wait_for_a_slow_disk(int flushMilliseconds)
    {
        var mesh = new WholeMesh(1, servers: 2);
        var closedTicksMax = 0u;

        Assert.Null(mesh.Run(6 * Second, _ =>
        {
            var region = PlayedRegion(mesh);
            mesh.DiskMicrosecondsMin = mesh.DiskMicrosecondsMax = flushMilliseconds * Timeline.Millisecond;
            mesh.Time.After(200 * Timeline.Millisecond, () => mesh.Order(new MeshCommand.Move(region.Id, region.Epoch)));
            mesh.Time.After(4 * Second, () => (mesh.DiskMicrosecondsMin, mesh.DiskMicrosecondsMax) = (0, WholeMesh.DiskMicrosecondsUsually));
            var owner = mesh.Servers[mesh.Map.Regions[region.Id].Owner.Server].Simulation;
            for (var at = 0L; at < 4 * Second; at += 10 * Timeline.Millisecond)
            {
                mesh.Time.After(at, () =>
                {
                    if (owner.Regions.Of(region.Id) is { Lifecycle.IsLogClosed: true, Lease.HasEnded: false } closed)
                        closedTicksMax = Math.Max(closedTicksMax, owner.Context.Tick - closed.Lifecycle.LogClosedTick);
                });
            }
        }));

        Assert.Equal(0u, closedTicksMax);
    }

    /// <summary>The journal is bypassed after a second, and these flushes end before the checkpoint that bypasses it has been sent.</summary>
    [Theory]
    [InlineData(1010)]
    [InlineData(1015)]
    [InlineData(1020)]
    [InlineData(1040)]
    public void A_disk_that_answers_just_after_it_was_bypassed_does_not_stall_a_new_owner(int flushMilliseconds)
    {
        var mesh = new WholeMesh(1, servers: 2);

        Assert.Null(mesh.Run(8 * Second, _ =>
        {
            mesh.DiskMicrosecondsMin = mesh.DiskMicrosecondsMax = flushMilliseconds * Timeline.Millisecond;
            foreach (var region in mesh.Map.Regions.Values)
                mesh.Time.After(200 * Timeline.Millisecond, () => mesh.Order(new MeshCommand.Move(region.Id, region.Epoch)));
            mesh.Time.After(8 * Second, () => (mesh.DiskMicrosecondsMin, mesh.DiskMicrosecondsMax) = (0, WholeMesh.DiskMicrosecondsUsually));
        }));
    }

    [Fact]
    public void A_stall_is_noticed_before_the_faults_end()
    {
        var mesh = new WholeMesh(1);

        // The database hangs along with the disks, and still counts as healthy.
        var violation = mesh.Run(8 * Second, _ => mesh.Database.MicrosecondsMax = mesh.DiskMicrosecondsMax = 60 * Second);

        Assert.Contains(" stalls ", violation, StringComparison.Ordinal);
        Assert.InRange(mesh.Time.Now, 0, 8 * Second);
    }

    /// <summary>The second crash takes every server, so the promoted replica's journal is the only copy of what it acknowledged.</summary>
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_replica_promoted_during_a_database_outage_acknowledges_and_loses_nothing(bool losesItsDisk)
    {
        var mesh = new WholeMesh(2);

        Assert.Null(mesh.Run(8 * Second, _ =>
        {
            var region = PlayedRegion(mesh);
            mesh.Database.Answers = false;
            mesh.Kill(mesh.Servers[region.Owner.Server], isReported: true, inTick: false, restartAfter: Second);
            mesh.Time.After(4 * Second, () =>
            {
                var promoted = mesh.Servers[region.Backup!.Value.Server];
                var players = promoted.Simulation.Regions.Of(region.Id)!.Players;
                Assert.Contains(mesh.Players, player => players.Exists(one => one.Id == player.Id) && player.AcknowledgedAt > mesh.Time.Now - Second / 2);
                foreach (var server in mesh.Servers.Values.ToArray())
                    mesh.Kill(server, isReported: true, inTick: false, Second, losesDisk: losesItsDisk && server == promoted);
                mesh.Database.Answers = true;
            });
        }));
        Assert.Equal(losesItsDisk, mesh.Figures.ContainsKey("forfeits"));
    }

    /// <summary>Most servers have no link, so a failover or a new replica has to wait for one.</summary>
    [Fact]
    public void A_mesh_with_links_only_between_neighbours_loses_nothing()
    {
        foreach (var seed in Enumerable.Range(1, Soak.Or(2, 40)))
        {
            var mesh = new WholeMesh(seed, servers: LinkPlan.FullMeshServersMax + 4);
            Assert.Null(mesh.Run(8 * Second, storm =>
            {
                Assert.Contains(mesh.Servers.Values, server => server.Simulation.Context.Peers.Count < mesh.Servers.Count - 1);
                storm.Mix(Second, [storm.KillServer, storm.Terminate, storm.Drain, storm.CutServers, storm.Reshape, storm.Relog]);
            }));
        }
    }

    /// <summary>The regions of the other pole are inactive at first, and most servers have no link.</summary>
    [Fact]
    public void On_twelve_servers_players_teleport_and_conveyors_cross_borders()
    {
        foreach (var seed in Enumerable.Range(1, Soak.Or(2, 40)))
        {
            var mesh = new WholeMesh(seed, servers: LinkPlan.FullMeshServersMax + 4);
            OldWorld.AddConveyors(mesh);

            Assert.Null(mesh.Run(10 * Second, storm => storm.Mix(Second / 2, [.. Enumerable.Repeat(storm.Teleport, 6), storm.KillServer, storm.Reshape])));

            Assert.True(mesh.Figures["teleports"] > 3 && mesh.Observer.Parcels > 0, $"seed {seed}: {mesh.Observer.Parcels} parcels");
        }
    }

    /// <summary>A process ended while its registration was in flight, and the request arrives after that of its successor.</summary>
    [Fact]
    public void A_server_that_a_late_registration_replaces_is_restarted()
    {
        var mesh = new WholeMesh(1);
        var replaced = Guid.Empty;

        Assert.Null(mesh.Run(4 * Second, _ =>
        {
            var owner = PlayedRegion(mesh).Owner;
            replaced = mesh.Servers[owner.Server].Incarnation;
            var late = owner with { Incarnation = new IncarnationId(mesh.Time.Id()) };
            mesh.Order(new MeshCommand.Register(late, mesh.Map.Servers[owner.Server].Addresses, 50, 0, default));
        }));
        Assert.DoesNotContain(mesh.Servers.Values, server => server.Incarnation == replaced);
    }

    /// <summary>The replica misses the map that replaces it, and is the only server left when the owner crashes.</summary>
    [Theory]
    [InlineData(Rule.None)]
    [InlineData(Rule.ColdLoad)]
    internal void A_replica_that_was_replaced_is_not_promoted(Rule without)
    {
        var mesh = new WholeMesh(6, without);

        var violation = mesh.Run(8 * Second, _ =>
        {
            var region = PlayedRegion(mesh);
            var stale = region.Backup!.Value.Server;
            mesh.Network.Cut(region.Owner.Server, stale, 4 * Second);
            foreach (var coordinator in mesh.Coordinators)
                mesh.Network.Cut(coordinator.Name, stale, 4 * Second);
            mesh.Time.After(3 * Second, () =>
            {
                foreach (var server in mesh.Servers.Values.Where(server => server.Name != stale).ToArray())
                    mesh.Kill(server, isReported: true, inTick: false, restartAfter: 3 * Second);
            });
        });

        Assert.Matches(without == Rule.None ? "^$" : " I[23]: ", violation ?? "");
    }

    /// <summary>Two servers register with coordinators that have lost their logs, never get the new map, and go on under their old leases.</summary>
    [Theory]
    [InlineData(Rule.None)]
    [InlineData(Rule.ReadWhenOpen, Traits = ["Tier", "2"])]
    internal void A_journal_is_not_read_while_its_owner_still_acknowledges(Rule without)
    {
        var violations = Enumerable.Range(1, without == Rule.None ? Soak.Or(2, 60) : 60).Select(seed =>
        {
            // The longest lease lets them go on until the new owners have read the journals.
            var mesh = new WholeMesh(seed, without, lease: TimeSpan.FromSeconds(3));
            return mesh.Run(5 * Second, storm =>
            {
                // After a failover, the new log gives regions to other servers than those that have them.
                storm.KillServer();
                mesh.Time.After(4 * Second, () =>
                {
                    var region = PlayedRegion(mesh);
                    mesh.LoseLogs(electAfter: Timeline.Millisecond);
                    CutOnceRegistered(mesh, region.Owner.Server);
                    CutOnceRegistered(mesh, (region.Backup ?? region.Owner).Server);
                });
            });
        });

        var violation = violations.FirstOrDefault(found => found is not null);
        Assert.Matches(without == Rule.None ? "^$" : " I[23]: ", violation ?? "");

        static void CutOnceRegistered(WholeMesh mesh, string server)
        {
            if (mesh.Map.Servers.ContainsKey(server))
                Array.ForEach(mesh.Coordinators, coordinator => mesh.Network.Cut(server, coordinator.Name, 3 * Second));
            else
                mesh.Time.After(Timeline.Millisecond, () => CutOnceRegistered(mesh, server));
        }
    }

    /// <summary>Before the coordinators suspect it, its replicas report it as unreachable, and one may begin to drain.</summary>
    [Theory]
    [InlineData(2, false)]
    [InlineData(3, false)]
    [InlineData(3, true)]
    public void Regions_do_not_wait_for_a_server_whose_crash_nobody_reports(int servers, bool replicaDrains)
    {
        var mesh = new WholeMesh(1, servers: servers);

        Assert.Null(mesh.Run(7 * Second, _ =>
        {
            var played = PlayedRegion(mesh);
            var replica = mesh.Servers[played.Backup!.Value.Server];
            mesh.Kill(mesh.Servers[played.Owner.Server], isReported: false, inTick: false, restartAfter: 7 * Second);
            mesh.Time.After(Second, () => replica.Drains = replicaDrains);
            mesh.Time.After(6 * Second, () =>
            {
                Assert.All(mesh.Owned, region => Assert.True(region?.IsAuthoritative, region?.Lifecycle.Closure?.Detail));
                replica.Drains = false;
            });
        }));
    }

    /// <summary>The replica owns nothing, so it exits at once. The stop comes shortly before or after the leader fails the regions over to it.</summary>
    [Theory]
    [InlineData(1_850)]
    [InlineData(1_950)]
    [InlineData(2_050)]
    [InlineData(2_150)]
    public void A_stop_of_all_servers_while_the_owner_is_silent_leaves_final_checkpoints(int silentMilliseconds)
    {
        for (var seed = 1; seed <= 10; seed++)
        {
            var mesh = new WholeMesh(seed, servers: 2);
            var (replica, owner, stopAfter) = (mesh.Servers["game-server-0"], mesh.Servers["game-server-1"], silentMilliseconds * Timeline.Millisecond);
            var wasChecked = false;

            Assert.Null(mesh.Run(12 * Second, _ =>
            {
                mesh.Order(new MeshCommand.Drain(replica.Name, Drained: true));
                mesh.Time.After(3 * Second, () =>
                {
                    Assert.Empty(replica.Simulation.Regions);
                    CutFromCoordinators(mesh, owner, stopAfter + (Second / 5));
                    mesh.Time.After(Second, () => mesh.Order(new MeshCommand.Drain(replica.Name, Drained: false)));
                    mesh.Time.After(stopAfter, replica.Terminate);
                    mesh.Time.After(stopAfter, owner.Terminate);
                    mesh.Time.After(stopAfter + (6 * Second), () => wasChecked = RestartFromFinalCheckpoints(mesh));
                });
            }));
            Assert.True(wasChecked);
        }
    }

    /// <summary>The owner is not stopping yet when it releases the region, so its checkpoint still names both journals.</summary>
    [Fact]
    public void A_stop_of_all_servers_during_a_migration_leaves_final_checkpoints()
    {
        var mesh = new WholeMesh(1, servers: 2);
        var wasChecked = false;

        Assert.Null(mesh.Run(6 * Second, _ =>
        {
            mesh.Servers["game-server-0"].Drains = true;
            StopOnceReleased();
        }));
        Assert.True(wasChecked);

        void StopOnceReleased()
        {
            if (!mesh.Servers["game-server-0"].Simulation.Regions.Exists(region => region.Lease.HasEnded) &&
                !mesh.Servers["game-server-0"].Simulation.Context.Map.Regions.Any(region => region.IsProvisional))
            {
                mesh.Time.After(Timeline.Millisecond, StopOnceReleased);
                return;
            }

            CutFromCoordinators(mesh, mesh.Servers["game-server-1"], Second);
            foreach (var server in mesh.Servers.Values)
                server.Terminate();
            mesh.Time.After(4 * Second, () => wasChecked = RestartFromFinalCheckpoints(mesh));
        }
    }

    private static void CutFromCoordinators(WholeMesh mesh, GameServerProcess server, long duration) =>
        Array.ForEach(mesh.Coordinators, coordinator => mesh.Network.Cut(server.Name, coordinator.Name, duration));

    private static bool RestartFromFinalCheckpoints(WholeMesh mesh)
    {
        Assert.DoesNotContain(mesh.Servers.Values, server => server.IsAlive);
        Assert.All(mesh.Database.Notes.Values, note => Assert.Equal(JournalUse.None, note.Use));
        foreach (var server in mesh.Servers.Values)
            mesh.Restart(server, Timeline.Millisecond, isReported: true);
        return true;
    }

    /// <summary>The smaller world fits into memory region by region, but not on one server.</summary>
    [Theory]
    [InlineData(1500)]
    [InlineData(50_000)]
    public void A_failover_keeps_all_edited_chunks_and_only_a_bounded_number_in_memory(int perRegion)
    {
        var mesh = new WholeMesh(1, servers: 2);
        OldWorld.AddEdits(mesh, perRegion);

        Assert.Null(mesh.Run(3 * Second, _ =>
        {
            mesh.Kill(mesh.Servers["game-server-0"], isReported: true, inTick: false, restartAfter: 3 * Second);
            mesh.Time.After(2 * Second, () =>
            {
                var inMemory = mesh.Servers["game-server-1"].Simulation.Terrain.Chunks;
                Assert.All(mesh.Owned, region => Assert.True(region!.IsAuthoritative));
                Assert.InRange(inMemory.Count, 0, mesh.Terrain.EditedChunksKept);
                Assert.Equal(4 * perRegion, mesh.Database.Chunks.Select(row => row.Chunk).Count(chunk => chunk.Y <= ThinWorld.OldEditsY &&
                    inMemory.Contains(chunk) != mesh.Owned.Any(region => region!.Paging.PagedOut.Contains(chunk))));
            });
        }));
    }

    /// <summary>As after a cold start of the coordinators, when the region was divided and its parts were full.</summary>
    [Fact]
    public void A_region_with_more_item_drops_than_players_can_place_opens_and_fails_over()
    {
        var mesh = new WholeMesh(7);
        OldWorld.FillRegion(mesh, RegionEntities.RestoredMax);

        Assert.Null(mesh.Run(Second, _ =>
        {
            var full = Assert.Single(
                mesh.Owned, region => region is { IsAuthoritative: true, Durability.HasInSyncReplica: true, Entities.Count: > RegionEntities.CountMax })!;
            mesh.Kill(mesh.Servers[full.View.Owner!], isReported: true, inTick: false, restartAfter: Second);
        }));
    }

    [Fact]
    public void A_region_with_an_unreadable_chunk_stays_closed_until_the_row_is_repaired()
    {
        var mesh = new WholeMesh(4);
        var chunk = new ChunkId(10, ThinWorld.OldEditsY, 10);
        mesh.Database.Add(new ChunkEdits(chunk, 1, [9, 9]));

        Assert.Null(mesh.Run(Second, _ =>
        {
            var closed = Assert.Single(mesh.Owned, region => !region!.IsAuthoritative)!;
            Assert.Equal((chunk.Region(0), ClosureReason.UnreadableData), (closed.Id, closed.Lifecycle.Closure?.Reason));
            Assert.Contains($"{(long)chunk.Packed} of region_chunks", closed.Lifecycle.Closure!.Detail, StringComparison.Ordinal);
            Assert.Equal([9, 9], mesh.Database.Chunks.Single(row => row.Chunk == chunk).Delta);
            mesh.Database.Add(new ChunkEdits(chunk, 1, OldWorld.OneBlock));
        }));
    }

    [Fact]
    public void A_region_with_a_structure_of_an_unknown_kind_stays_closed_and_keeps_the_row()
    {
        var mesh = new WholeMesh(5);
        var cell = RegionId.At(ThinWorld.Beside(5, 5), RegionId.LevelMax);
        byte[] unknown = [7, 0, 0, 0, 0, 0, 0, 0, 63, 1, .. new byte[90]];
        mesh.Database.SetEntity(cell, 7, unknown);

        Assert.Null(mesh.Run(Second, _ =>
        {
            var closed = Assert.Single(mesh.Owned, region => !region!.IsAuthoritative)!;
            Assert.Equal((cell.Around(0), ClosureReason.UnreadableData), (closed.Id, closed.Lifecycle.Closure?.Reason));
            Assert.Contains((cell, unknown), mesh.Database.Entities);
            mesh.Database.SetEntity(cell, 7, null);
        }));
    }

    private static RegionRecord PlayedRegion(WholeMesh mesh) => mesh.Map.Regions[mesh.Owned.MaxBy(region => region?.Players.Count)!.Id];
}
