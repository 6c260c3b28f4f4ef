namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>The swarm of <see cref="WholeMeshTests"/> also runs each disaster, with more seeds.</summary>
[Trait("Tier", "2")]
public sealed class DisasterTests(ITestOutputHelper output)
{
    private const int SeedsMax = 40;

    [Theory]
    [InlineData(Disaster.BusyBorders, "group commits")]
    [InlineData(Disaster.StandbyBehind, "rewrites")]
    [InlineData(Disaster.RestoreAfterSplit, "restores of a transfer under a later map")]
    [InlineData(Disaster.CloudRegionLost, "cloud regions lost")]
    [InlineData(Disaster.ReplacedMeshReturns, "takeovers")]
    [InlineData(Disaster.MachineLost, "machines lost")]
    [InlineData(Disaster.ZoneLost, "machines lost")]
    internal void Nothing_is_duplicated_or_destroyed_and_no_region_needs_a_forfeit(Disaster disaster, string happened)
    {
        var count = 0;
        for (var seed = 1; seed <= 3; seed++)
        {
            Assert.Null(disaster.Run(seed, Rule.None, out var mesh));
            Assert.False(mesh.Figures.ContainsKey("forfeits"));
            count += mesh.Figures.GetValueOrDefault(happened);
        }

        Assert.True(count > 0, $"There were no {happened}.");
    }

    [Fact]
    public void A_region_whose_parts_held_more_than_it_can_opens_as_those_parts()
    {
        var mesh = new WholeMesh(seed: 1);
        var whole = OldWorld.FillParts(mesh);

        Assert.Null(mesh.Run(2 * Timeline.Second, faults: null));

        Assert.All(Enumerable.Range(0, 8), i => Assert.Contains(whole.Child(i), mesh.Map.Regions.Keys));
    }

    /// <summary>Checkpoints depend on each other in cycles, and a slow database lets many transfers pass during each save.</summary>
    [Theory]
    [InlineData(4, 100)]
    [InlineData(150, 600)]
    public void Checkpoints_keep_being_committed_at_a_crowded_boundary(int databaseMilliseconds, int heldMillisecondsMax)
    {
        var (longest, groups) = (0u, 0);
        for (var seed = 1; seed <= SeedsMax && groups == 0; seed++)
        {
            var mesh = new WholeMesh(seed) { MoreDiggers = 24 };
            mesh.Network.HasSpikes = false;
            mesh.Database.MicrosecondsMax = databaseMilliseconds * Timeline.Millisecond;
            Assert.Null(mesh.Run(8 * Timeline.Second, _ => Watch(mesh)));
            groups = mesh.Figures.GetValueOrDefault("group commits");
        }

        output.WriteLine($"{groups} group commits; the longest wait was {longest} ticks.");
        Assert.True(groups > 0, "No seed had a cycle of checkpoints.");
        Assert.InRange(longest * 1000 / 90, 1u, (uint)heldMillisecondsMax);

        void Watch(WholeMesh mesh)
        {
            foreach (var world in mesh.Servers.Values.Where(server => server.IsAlive).Select(server => server.Simulation))
                longest = world.Regions.Select(region => world.Context.Tick - region.Durability.HeldSinceTick ?? 0).Append(longest).Max();
            mesh.Time.After(10 * Timeline.Millisecond, () => Watch(mesh));
        }
    }

    [Fact]
    public void A_region_stops_waiting_for_a_neighbour_that_is_lost_with_its_replica_and_marks_the_gap()
    {
        var dropped = Enumerable.Range(1, SeedsMax).Any(seed =>
        {
            var mesh = new WholeMesh(seed, servers: 4) { MoreDiggers = 2, ForfeitsLostMachines = true };
            var isMarked = false;
            mesh.Database.Committed += _ => isMarked |= mesh.Database.HasGaps;
            Assert.Null(mesh.Run(24 * Timeline.Second, _ => LoseAwaitedRegion(mesh)));
            return mesh.Figures.ContainsKey("dependencies dropped") && isMarked;
        });

        Assert.True(dropped);

        static void LoseAwaitedRegion(WholeMesh mesh)
        {
            if (mesh.Owned.FirstOrDefault(region => region is { Dependencies.IsAwaited: true, View.IsReplicaSynced: true }) is not { } awaited)
            {
                mesh.Time.After(10 * Timeline.Millisecond, () => LoseAwaitedRegion(mesh));
                return;
            }

            mesh.LoseMachine(awaited.View.Owner!);
            mesh.LoseMachine(awaited.View.Replica!);
        }
    }

    /// <summary>Some seed fails without the rule, as release 1.0 did, and passes with it.</summary>
    [Theory]
    [InlineData(Disaster.BusyBorders, Rule.ConsistentCut, "I3: the database holds", 1)]
    [InlineData(Disaster.StandbyBehind, Rule.BaseIsChecked, "I3:", 1)]
    [InlineData(Disaster.ServerWithoutDatabase, Rule.GiveWay, "D1:", 1)]
    [InlineData(Disaster.LeaderWithoutDatabase, Rule.GiveWay, "D1:", 1)]
    [InlineData(Disaster.ZoneLost, Rule.ReplicaIsKept, "JournalUnavailable", 3)]
    [InlineData(Disaster.ReplacedMeshReturns, Rule.ReplacedMeshStandsDown, "stalls at", 3)]
    internal void Each_rule_is_needed(Disaster disaster, Rule without, string expected, int lastSeed)
    {
        var seed = Mutation.DetectingSeed(lastSeed, SeedsMax, expected, seed => disaster.Run(seed, without, out _));

        Assert.Null(disaster.Run(seed, Rule.None, out _));
    }
}
