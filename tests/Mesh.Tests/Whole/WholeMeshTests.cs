using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>
/// <c>PLANETARY_SEED=603</c> runs one seed and writes its story, and <c>PLANETARY_SEEDS=10000</c> runs more than the usual ones. With
/// <c>PLANETARY_WITHOUT=Fence</c> the mesh lacks that <see cref="Rule"/>: of one seed it is the story of what happens then, of many the list of those that
/// break:
/// <c>dotnet test --project tests/Mesh.Tests --filter-class "*WholeMeshTests"</c>.
/// </summary>
public sealed class WholeMeshTests(ITestOutputHelper output)
{
    private const int SoakSeeds = 1000;
    private const long Storm = 8 * Timeline.Second;

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    public void Without_trouble_players_cross_borders_and_nobody_notices(int seed)
    {
        var mesh = new WholeMesh(seed);
        mesh.Network.HasSpikes = false;

        // The run ends by stopping all servers, which players do notice.
        Assert.Null(mesh.Run(Storm, _ => mesh.Time.After(Storm, Check)));

        void Check()
        {
            Assert.True(mesh.Observer.Transfers >= 4, $"{mesh.Observer.Transfers} transfers");
            Assert.All(mesh.Servers.Values, server => Assert.Equal(0ul, server.Status.Disconnects));

            output.WriteLine($"Pauses at a change of the server, in ticks: {string.Join(' ', mesh.Observer.Pauses.Order())}");
            Assert.All(mesh.Observer.Pauses, pause => Assert.InRange(pause, 0, 8));
        }
    }

    [Fact]
    public void While_a_region_is_divided_or_united_its_players_wait_for_a_moment()
    {
        var pauses = new List<long>();
        for (var seed = 1; seed <= 6; seed++)
        {
            var (mesh, lost) = (new WholeMesh(seed), 0);
            mesh.Time.After(3 * Timeline.Second - 1, () => lost = Lost());
            for (var second = 3; second < 9; second++)
                mesh.Time.After(second * Timeline.Second, mesh.Reshape);
            Assert.Null(mesh.Run(Storm, faults: null));
            Assert.Equal(lost, Lost());
            pauses.AddRange(mesh.Observer.Pauses);

            int Lost() => mesh.Servers.Values.Sum(server => (int)server.Status.Disconnects);
        }

        pauses.Sort();
        output.WriteLine($"{pauses.Count} times: {pauses[pauses.Count / 2]} ticks at the median, {pauses[^1]} at most.");
        Assert.True(pauses.Count > 20 && pauses[^1] < ProtocolLimits.TickRate, string.Join(' ', pauses));
    }

    /// <summary>Over a slow link, the end of a region's log arrives after the map that confirms its migration.</summary>
    [Fact]
    public void A_migration_that_the_map_overtakes_loses_no_session()
    {
        var mesh = new WholeMesh(seed: 6);
        var (lost, regionsLeft) = (-1, -1);
        mesh.Network.HasSpikes = false;

        Assert.Null(mesh.Run(3 * Timeline.Second, _ =>
        {
            var drained = mesh.Servers.Values.MaxBy(server => server.Status.Players)!;
            drained.Drains = true;
            mesh.Network.PeerDelay = 40 * Timeline.Millisecond;
            mesh.Time.After(3 * Timeline.Second, () =>
            {
                lost = mesh.Servers.Values.Sum(server => (int)server.Status.Disconnects);
                regionsLeft = drained.Status.Regions.Count;
                drained.Drains = false;
            });
        }));

        Assert.Equal((0, 0), (lost, regionsLeft));
    }

    [Fact]
    public void No_trouble_breaks_the_mesh()
    {
        var without = Told("PLANETARY_WITHOUT") is { } rule ? Enum.Parse<Rule>(rule) : Rule.None;
        if (Told("PLANETARY_SEED") is { } one)
        {
            Assert.Null(Tell(Number(one), without));
            return;
        }

        var first = Told("PLANETARY_FIRST_SEED") is { } told ? Number(told) : 1;
        var count = Told("PLANETARY_SEEDS") is { } more ? Number(more) : without == Rule.None ? Soak.Or(20, SoakSeeds) : SoakSeeds;
        var (clock, transfers, takeOvers, counts, simulated) = (Stopwatch.StartNew(), 0, 0, 0, 0L);
        var figures = new ConcurrentDictionary<string, int>();
        var actions = new ConcurrentDictionary<PlayerActionKind, int>();
        var broken = Broken(Enumerable.Range(first, count), without, mesh =>
        {
            Interlocked.Add(ref transfers, mesh.Observer.Transfers);
            Interlocked.Add(ref takeOvers, mesh.Observer.TakeOvers);
            Interlocked.Add(ref counts, mesh.Matter.Checks);
            foreach (var (name, figure) in mesh.Figures.Append(new("parcels between servers", mesh.Observer.Parcels)))
                figures.AddOrUpdate(name, figure, (_, sum) => sum + figure);
            Interlocked.Add(ref simulated, mesh.Time.Now / Timeline.Second);
            foreach (var kind in mesh.Observer.Actions)
                actions.AddOrUpdate(kind, 1, (_, seeds) => seeds + 1);
        });

        output.WriteLine(
            $"{count} seeds from {first}: {clock.Elapsed.TotalSeconds:0} s for {simulated} simulated ones, {transfers} transfers, {takeOvers} failovers, " +
            $"{counts} counts of matter, {string.Join(", ", figures.OrderBy(figure => figure.Key).Select(figure => $"{figure.Value} {figure.Key}"))}. " +
            $"Seeds in which an action succeeded: {string.Join(' ', actions.OrderBy(a => a.Key))}");
        Assert.True(broken.Count == 0, string.Join('\n', broken.Values));

        // A single seed may draw faults that leave no time for a transfer.
        Assert.True(count < 10 || (transfers > count && takeOvers > count && counts > count), "too little happened to show anything");
    }

    [Fact]
    public void A_seed_tells_the_same_story_each_time()
    {
        using var one = new StringWriter();
        using var other = new StringWriter();
        Swarm.Run(5, Rule.None, out _, one);
        Swarm.Run(5, Rule.None, out _, other);

        Assert.Equal(one.ToString(), other.ToString());
    }

    /// <summary>Some seed makes the expected oracle report a violation, and the same seed and faults pass with the rule.</summary>
    [Theory]
    [InlineData(Rule.NewIncarnation, "there is trouble left: RegionRecord", 1)]
    [InlineData(Rule.CountFromSending, "I1:", 3)]
    [InlineData(Rule.DeadlineOfOutput, "I1:", 3)]
    [InlineData(Rule.LeaseIsNamed, "I1:", 3)]
    [InlineData(Rule.ReadBarrier, "L2:", 1)]
    [InlineData(Rule.WaitBeforeOpening, "I1:", 18)]
    [InlineData(Rule.ProofOfDeath, "I1:", 7)]
    [InlineData(Rule.Fence, "I4:", 2)]
    [InlineData(Rule.FenceBySpace, "I4:", 1)]
    [InlineData(Rule.NewGeneration, "stalls at", 2)]
    [InlineData(Rule.RestoreFence, "L7:", 1)]
    [InlineData(Rule.HandOverIsAwaited, "I1:", 3)]
    [InlineData(Rule.ReservedEpochIsSkipped, "I1:", 1)]
    [InlineData(Rule.HandOverIsConfirmed, "I3:", 2)]
    [InlineData(Rule.TwoWitnesses, "although it hears it", 1)]
    [InlineData(Rule.FormerOwnerStaysListed, "I1:", 30)]
    [InlineData(Rule.ReplacedOwnerWaits, "I3: the replaced", 1)]
    [InlineData(Rule.ReplacedOwnerStops, "told that it is replaced", 4)]
    [InlineData(Rule.SuspicionIsLimited, "second time in a minute", 2)]
    [InlineData(Rule.SafeAtTheBackup, "I3:", 2)]
    [InlineData(Rule.SafeOnDisk, "I3:", 11)]
    [InlineData(Rule.HeirIsAsked, "I3:", 8)]
    [InlineData(Rule.JournalIsRead, "I3:", 3)]
    [InlineData(Rule.IntentIsSafe, "I3:", 5)]
    [InlineData(Rule.OpenTransfersAreAskedAbout, "I3:", 38)]
    [InlineData(Rule.ArrivalIsSafe, "I3:", 1)]
    [InlineData(Rule.TargetRefuses, "I2:", 1)]
    [InlineData(Rule.TargetAnswers, "I3:", 1)]
    [InlineData(Rule.JoinRaisesTheEpoch, "I2:", 5)]
    [InlineData(Rule.WorldClock, "F5:", 1)]
    [InlineData(Rule.FollowTheHighestEpoch, "I2:", 2)]
    [Trait("Tier", "2")]
    internal void Without_one_of_the_rules_the_mesh_breaks(Rule without, string expected, int lastSeed)
    {
        var seed = Mutation.DetectingSeed(lastSeed, SoakSeeds, expected, seed => Swarm.Run(seed, without, out _));

        Assert.Null(Swarm.Run(seed, Rule.None, out _, faultsFor: without));
    }

    /// <summary>What went wrong, by seed. Each violation is also written at once, because a long run takes an hour.</summary>
    private SortedDictionary<int, string> Broken(IEnumerable<int> seeds, Rule without, Action<WholeMesh>? look = null)
    {
        var broken = new ConcurrentDictionary<int, string>();

        // Without a bound the pool adds a thread twice a second, each with a mesh of its own.
        var cores = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.ForEach(seeds, cores, seed =>
        {
            if (Swarm.Run(seed, without, out var mesh) is { } violation)
            {
                broken[seed] = violation;
                output.WriteLine(violation);
            }

            look?.Invoke(mesh);
        });
        return new SortedDictionary<int, string>(broken);
    }

    private string? Tell(int seed, Rule without)
    {
        var path = Path.Combine(Path.GetTempPath(), $"seed-{seed}.txt");
        using var story = File.CreateText(path);
        output.WriteLine($"The story is in {path}.");
        return Swarm.Run(seed, without, out _, story);
    }

    private static string? Told(string variable) => Environment.GetEnvironmentVariable(variable) is { Length: > 0 } told ? told : null;

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
