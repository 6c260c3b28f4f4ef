using System.Collections.Concurrent;
using System.Diagnostics;
using System.Globalization;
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

    /// <summary>Seeds that failed once, and what was wrong. With each new kind of trouble their storms become others.</summary>
    private static readonly Dictionary<int, string> FailedOnce = new()
    {
        [110] = "a player was let in where its region was not",
        [260] = "the same, and it lost what had been acknowledged",
        [226] = "all coordinators had lost their logs: a journal was read while its owner still acted",
        [664] = "a region that stayed with its owner was waited for by its backup",
        [768] = "a copy from over the border hid edits that its new owner had as the backup",
    };

    [Fact]
    public void Without_trouble_players_cross_borders_and_nobody_notices()
    {
        var mesh = new WholeMesh(1);

        Assert.Null(mesh.Run(Storm, hasTrouble: false));
        Assert.True(mesh.Observer.Transfers >= 4, $"{mesh.Observer.Transfers} transfers");
        Assert.All(mesh.Servers.Values, server => Assert.Equal(0ul, server.Status.Disconnects));

        // Who walks over a border notices nothing; who stands in a region that moves waits for a release, a commit and two heartbeats.
        output.WriteLine($"Pauses at a change of the server, in ticks: {string.Join(' ', mesh.Observer.Pauses.Order())}");
        Assert.All(mesh.Observer.Pauses, pause => Assert.InRange(pause, 0, 8));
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
            Assert.Null(mesh.Run(Storm, hasTrouble: false));
            Assert.Equal(lost, Lost());
            pauses.AddRange(mesh.Observer.Pauses);

            int Lost() => mesh.Servers.Values.Sum(server => (int)server.Status.Disconnects);
        }

        pauses.Sort();
        output.WriteLine($"{pauses.Count} times: {pauses[pauses.Count / 2]} ticks at the median, {pauses[^1]} at most.");
        Assert.True(pauses.Count > 20 && pauses[^1] < ProtocolLimits.TickRate, string.Join(' ', pauses));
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

        var usually = Told("PLANETARY_SEEDS") is { } more ? Number(more) : without == Rule.None ? Soak.Or(20, SoakSeeds) : SoakSeeds;
        if (without != Rule.None)
            Assert.Fail($"Seeds that break without {without}: {string.Join(", ", Broken(Enumerable.Range(1, usually), without).Keys)}");

        var (clock, transfers, takeOvers, simulated) = (Stopwatch.StartNew(), 0, 0, 0L);
        var broken = Broken(Enumerable.Range(1, usually).Union(FailedOnce.Keys), Rule.None, mesh =>
        {
            Interlocked.Add(ref transfers, mesh.Observer.Transfers);
            Interlocked.Add(ref takeOvers, mesh.Observer.TakeOvers);
            Interlocked.Add(ref simulated, mesh.Time.Now / Timeline.Second);
        });

        output.WriteLine($"{clock.Elapsed.TotalSeconds:0} s for {simulated} simulated ones: {transfers} transfers, {takeOvers} take-overs.");
        Assert.True(broken.Count == 0, string.Join('\n', broken.Values));
        Assert.True(transfers > usually && takeOvers > usually, "too little happened to show anything");
    }

    [Fact]
    public void A_seed_tells_the_same_story_each_time()
    {
        using var one = new StringWriter();
        using var other = new StringWriter();
        new WholeMesh(5, story: one).Run(Storm);
        new WholeMesh(5, story: other).Run(Storm);

        Assert.Equal(one.ToString(), other.ToString());
    }

    /// <summary>The observer misses each of these rules: among the seeds of a soak run are some that break without it.</summary>
    [Theory]
    [InlineData(Rule.NewIncarnation, 1)]
    [InlineData(Rule.CountFromSending, 78)]
    [InlineData(Rule.DeadlineOfOutput, 38)]
    [InlineData(Rule.ReadBarrier, 14)]
    [InlineData(Rule.WaitBeforeOpening, 3)]
    [InlineData(Rule.ProofOfDeath, 19)]
    [InlineData(Rule.Fence, 42)]
    [InlineData(Rule.FenceBySpace, 632)]
    [InlineData(Rule.NewGeneration, 9)]
    [InlineData(Rule.SafeAtTheBackup, 5)]
    [InlineData(Rule.SafeOnDisk, 2)]
    [InlineData(Rule.ReadWhenOpen, 1290)]
    [InlineData(Rule.JournalIsRead, 8)]
    [InlineData(Rule.IntentIsSafe, 58)]
    [InlineData(Rule.OpenTransfersAreAskedAbout, 283)]
    [InlineData(Rule.ArrivalIsSafe, 611)]
    [InlineData(Rule.TargetRefuses, 1)]
    [InlineData(Rule.TargetAnswers, 14)]
    [InlineData(Rule.JoinRaisesTheEpoch, 1)]
    [InlineData(Rule.FollowTheHighestEpoch, 1)]
    public void Without_one_of_the_rules_the_mesh_breaks(Rule without, int firstSeed)
    {
        // The first seed only spares the search through storms that are known to be mild.
        var (seed, violation) = Enumerable.Range(firstSeed, SoakSeeds).Select(seed => (seed, Violation: new WholeMesh(seed, without).Run(Storm)))
            .FirstOrDefault(found => found.Violation is not null);

        output.WriteLine($"{without}, seed {seed}: {violation}");
        Assert.NotNull(violation);
    }

    /// <summary>What went wrong, by seed.</summary>
    private static SortedDictionary<int, string> Broken(IEnumerable<int> seeds, Rule without, Action<WholeMesh>? look = null)
    {
        var broken = new ConcurrentDictionary<int, string>();

        // Without a bound the pool adds a thread twice a second, each with a mesh of its own.
        var cores = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.ForEach(seeds, cores, seed =>
        {
            var mesh = new WholeMesh(seed, without);
            if (mesh.Run(Storm) is { } violation)
                broken[seed] = violation;
            look?.Invoke(mesh);
        });
        return new SortedDictionary<int, string>(broken);
    }

    private string? Tell(int seed, Rule without)
    {
        var path = Path.Combine(Path.GetTempPath(), $"seed-{seed}.txt");
        using var story = File.CreateText(path);
        output.WriteLine($"The story is in {path}.");
        return new WholeMesh(seed, without, story).Run(Storm);
    }

    private static string? Told(string variable) => Environment.GetEnvironmentVariable(variable) is { Length: > 0 } told ? told : null;

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
