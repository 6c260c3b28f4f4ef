using System.Diagnostics;
using System.Globalization;
using PlanetarySurvival.Benchmarks.Play;

namespace PlanetarySurvival.Benchmarks.Trials;

/// <summary>
/// Kills or stops processes of a running mesh again and again while bots play, and prints how long it took until others acted, how long players stood still,
/// and what was lost.
/// </summary>
internal static class TrialFigures
{
    private const int Coordinators = 3;
    private const string Database = "postgres";
    private const string Cache = "redis";

    // Most cross borders, some dig, build and fight, so that there is something to lose.
    private static readonly string[] _crowd = ["--loss", "2", "--behaviours", "cross=12,dig=1,build=1,fight=1,crowd=1,automate=2"];

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(2);
    private static readonly TimeSpan StoppedFor = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Outage = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan CalmRound = TimeSpan.FromMinutes(1);

    /// <summary>Exit code 0 if nothing was lost and every time has reached its goal.</summary>
    public static async Task<int> RunAsync(IReadOnlyList<Trial> trials, int rounds, int bots, int servers)
    {
        var run = await PlayAsync(Turn.InOrder(trials, rounds), bots, servers, _crowd);
        return PrintTimes(run) & run.Promises.Print() ? 0 : 1;
    }

    /// <summary>The crash suite. Exit code 0 if nothing was lost, however long anything took.</summary>
    public static Task<int> CrashAsync(int rounds, int seed)
    {
        Console.WriteLine($"The same hits in the same order: crashes {rounds} {seed}");
        return CrashAsync(Turn.AtRandom(rounds, seed));
    }

    /// <summary>The same with given hits.</summary>
    public static async Task<int> CrashAsync(IReadOnlyList<Turn> turns)
    {
        // Only here do bots log out and in: the trials measure pauses, which a logout would hide.
        var run = await PlayAsync(turns, bots: 18, servers: 3, [.. _crowd, "--relog", "8"]);
        return run.Promises.Print() && run.Promises.Report.Relogs > 0 ? 0 : 1;
    }

    private static async Task<Run> PlayAsync(IReadOnlyList<Turn> turns, int bots, int servers, string[] options)
    {
        await using var mesh = await RunningMesh.StartAsync(servers);
        using var crowd = mesh.Begin(bots, "good", more: options);
        var coordinators = MeshMap.Coordinators(mesh.Application, Coordinators);
        await mesh.UntilPlayingAsync(bots, TimeSpan.FromSeconds(60 + 2 * bots));
        await using (var early = await mesh.OpenDatabaseAsync())
            await PassedFences.WatchAsync(early);

        var (hits, alarms) = (new List<Hit>(), new FalseAlarms(coordinators));
        using var stop = new CancellationTokenSource();
        var watching = alarms.WatchAsync(stop.Token);
        foreach (var turn in turns)
        {
            await MeshMap.UntilAsync(coordinators, map => map.IsSettled, Patience);
            await Task.Delay(turn.Calm);
            var map = await MeshMap.UntilAsync(coordinators, map => map.IsSettled, Patience);
            hits.Add(await HitAsync(mesh, turn.Trial, map, coordinators, turn.Choice, alarms));
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"{hits.Count}/{turns.Count} {turn.Trial.Name}: {hits[^1].Target}, others act after {hits[^1].Milliseconds:0} ms"));
        }

        await MeshMap.UntilAsync(coordinators, map => map.IsSettled, Patience);
        var areBack = await mesh.UntilPlayingAsync(bots, Patience);
        await Task.Delay(Turn.CalmMax);
        await stop.CancelAsync();
        await watching;
        return new Run(hits, await Promises.CollectAsync(mesh, crowd, areBack, Patience), alarms.Count);
    }

    private static async Task<Hit> HitAsync(
        RunningMesh mesh, Trial trial, MeshMap before, IReadOnlyList<HttpClient> coordinators, int choice, FalseAlarms alarms)
    {
        var (at, since) = (DateTimeOffset.UtcNow, Stopwatch.StartNew());
        if (trial.Target == Target.DatabaseForAMinute)
            return new Hit(trial, Database, at, await OutageAsync(mesh, [.. before.Servers.Select(server => server.Name)]));

        var targets = Targets(trial.Target, before, choice);
        alarms.Expect(before.Servers.Where(server => targets.Contains(server.Name)));
        string[] journals = trial.Signal == "KILL" ? [.. targets.Select(target => TornWrite.FileOf(mesh.Folder, target)).OfType<string>()] : [];
        var processes = targets.Select(target => mesh.Signal(target, trial.Signal)).ToArray();
        foreach (var journal in journals)
            TornWrite.Append(journal, choice);
        await RecoverAsync(mesh, trial.Target, targets, before, coordinators);
        var milliseconds = since.Elapsed.TotalMilliseconds;

        if (trial.Signal == "STOP")
        {
            if (since.Elapsed < StoppedFor)
                await Task.Delay(StoppedFor - since.Elapsed);
            foreach (var process in processes)
                RunningMesh.Signal(process, "CONT");
        }
        else
        {
            // The next hit may be for the same one.
            await Task.WhenAll(targets.Zip(processes, (target, process) => mesh.UntilReplacedAsync(target, process, Patience)));
        }

        return new Hit(trial, string.Join(", ", targets) + (journals.Length > 0 ? $" ({journals.Length} torn)" : ""), at, milliseconds);
    }

    /// <summary>The database hangs, and then has a minute to make up for.</summary>
    private static async Task<double> OutageAsync(RunningMesh mesh, string[] servers)
    {
        var memory = servers.Sum(mesh.Megabytes);
        mesh.SignalAll(Database, "STOP");
        await Task.Delay(Outage);
        memory = servers.Sum(mesh.Megabytes) - memory;
        mesh.SignalAll(Database, "CONT");
        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"a game server took {memory / servers.Length:0} MB more while the database hung"));

        var since = Stopwatch.StartNew();
        await mesh.UntilSavedAsync(Patience);
        return since.Elapsed.TotalMilliseconds;
    }

    private static string[] Targets(Target target, MeshMap map, int choice)
    {
        var owners = map.Regions.Select(region => region.Owner).Distinct().Order().ToArray();
        return target switch
        {
            Target.Owner => [owners[choice % owners.Length]],
            Target.Leader => [map.Self],
            Target.Database => [Database],
            Target.Cache => [Cache],
            Target.Everything =>
                [.. map.Servers.Select(server => server.Name), .. Enumerable.Range(0, Coordinators).Select(MeshMap.CoordinatorName), Database, Cache],
            _ => [],
        };
    }

    private static async Task RecoverAsync(
        RunningMesh mesh, Target target, string[] hit, MeshMap before, IReadOnlyList<HttpClient> coordinators)
    {
        if (target == Target.Nobody)
            await RestAsync(mesh, [.. before.Servers.Select(server => server.Name)]);
        await Task.WhenAll(hit.Where(name => name is Database or Cache).Select(name => mesh.UntilBackAsync(name, Patience)));
        if (target == Target.Leader)
            await MeshMap.UntilAsync(coordinators, map => map.Term > before.Term, Patience);

        // Divided or united meanwhile counts as well: each has a higher epoch then.
        var epochs = before.Regions.Where(region => hit.Contains(region.Owner)).ToDictionary(region => region.Id, region => region.Epoch);
        if (epochs.Count > 0)
            await MeshMap.UntilAsync(coordinators, map => map.Regions.Where(region => epochs.ContainsKey(region.Id))
                .All(region => region.Open && region.Epoch > epochs[region.Id]), Patience);
    }

    // What the servers cost is told by their own processor time, which other work on the machine hardly changes.
    private static async Task RestAsync(RunningMesh mesh, string[] servers)
    {
        var (taken, since) = (servers.Sum(server => mesh.ProcessorTime(server).TotalSeconds), Stopwatch.StartNew());
        await Task.Delay(CalmRound);
        taken = servers.Sum(server => mesh.ProcessorTime(server).TotalSeconds) - taken;
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"a game server takes {taken / servers.Length / since.Elapsed.TotalSeconds:0.000} of a core"));
    }

    private static bool PrintTimes(Run run)
    {
        // A pause belongs to the last hit before it ended.
        var pauses = run.Promises.Report.Pauses.ToLookup(
            pause => run.Hits.FindLast(hit => hit.At <= pause.From.AddMilliseconds(pause.Milliseconds)), pause => pause.Milliseconds);

        var border = run.Promises.Report.TransferMilliseconds;
        Console.WriteLine();
        Console.WriteLine(string.Create(
            CultureInfo.InvariantCulture, $"from a server's last snapshot to the next one's first: {border.P50:0} ms, {border.P99:0} ms at 99 %"));
        Console.WriteLine($"{"",-46}{"half",10}{"worst",10}{"goal",14}");
        var reached = true;
        foreach (var trial in run.Hits.GroupBy(hit => hit.Trial))
        {
            var acts = trial.Select(hit => hit.Milliseconds).ToArray();
            var stood = trial.Select(hit => pauses[hit].DefaultIfEmpty().Max()).ToArray();
            Console.WriteLine($"{trial.Key.Name}, {acts.Length} times");
            Console.WriteLine($"{"  others act, ms",-46}{Median(acts),10:0}{acts.Max(),10:0}{$"{trial.Key.MedianGoal}, {trial.Key.WorstGoal}",14}");
            Console.WriteLine($"{"  longest pause of any player, ms",-46}{Median(stood),10:0}{stood.Max(),10:0}{trial.Key.PauseGoal,14}");
            reached &= Median(acts) <= trial.Key.MedianGoal && acts.Max() <= trial.Key.WorstGoal && stood.Max() <= trial.Key.PauseGoal;
        }

        Console.WriteLine($"{"living servers taken for dead",-56}{run.FalseAlarms,10}{0,14}");
        return reached && run.FalseAlarms == 0;
    }

    private static double Median(double[] values) => values.Order().ElementAt(values.Length / 2);

    private sealed record Hit(Trial Trial, string Target, DateTimeOffset At, double Milliseconds);

    private sealed record Run(List<Hit> Hits, Promises Promises, int FalseAlarms);
}
