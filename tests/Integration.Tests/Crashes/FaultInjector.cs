using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>Starts a mesh with bots, kills or suspends its processes, and collects recovery times and losses.</summary>
/// <param name="report">Receives a line for each fault.</param>
internal sealed class FaultInjector(Action<string> report)
{
    /// <summary>Most bots cross borders, and some dig, build and fight, so that there is something to lose.</summary>
    public const string Behaviours = "cross=12,dig=1,build=1,fight=1,crowd=1,automate=2";

    private const int Coordinators = 3;
    private const string Database = "postgres";
    private const string Cache = "redis";

    private static readonly TimeSpan StoppedFor = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan Outage = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan CalmRound = TimeSpan.FromMinutes(1);

    // A server that is killed while it starts has no file of its own yet. No crash tears its predecessor's file again: that would be corruption.
    private readonly HashSet<string> _tornFiles = [];

    /// <summary>The bots' network profile. Its loss is always 2 %.</summary>
    public string Network { get; init; } = "good";

    public async Task<Run> PlayAsync(IReadOnlyList<Turn> turns, int bots, int servers, params string[] botOptions)
    {
        await using var mesh = await RunningMesh.StartAsync(servers);
        return await PlayAsync(mesh, turns, bots, botOptions);
    }

    public async Task<Run> PlayAsync(RunningMesh mesh, IReadOnlyList<Turn> turns, int bots, params string[] botOptions)
    {
        mesh.KeepsFolder = true;
        report($"If this run fails, its world and logs stay in {mesh.Folder}.");
        using var crowd = mesh.Begin(bots, Network, more: ["--loss", "2", "--behaviours", Behaviours, .. botOptions]);
        var coordinators = MeshMap.Coordinators(mesh.App, Coordinators);
        await mesh.UntilPlayingAsync(bots, Wait.Limit);
        await using (var early = await mesh.OpenDatabaseAsync())
            await PassedFences.WatchAsync(early);

        var (hits, alarms) = (new List<Hit>(), new FalseAlarms(coordinators, report));
        using var stop = new CancellationTokenSource();
        var watching = alarms.WatchAsync(stop.Token);
        foreach (var turn in turns)
        {
            await MeshMap.UntilAsync(coordinators, map => map.IsSettled && map.ReadyServers == mesh.Servers, Wait.Limit);
            await Task.WhenAll(UntilTransfersAsync(mesh, turn.Transfers), Task.Delay(turn.Calm));
            var map = await MeshMap.UntilAsync(coordinators, map => map.IsSettled, Wait.Limit);
            hits.Add(await HitAsync(mesh, turn.Trial, map, coordinators, turn.Choice, alarms));
            report(string.Create(
                CultureInfo.InvariantCulture,
                $"{hits.Count}/{turns.Count} {turn.Trial.Name}: {hits[^1].Target}, others act after {hits[^1].Milliseconds:0} ms"));
        }

        await MeshMap.UntilAsync(coordinators, map => map.IsSettled, Wait.Limit);
        var areBack = await mesh.UntilPlayingAsync(bots, Wait.Limit);
        await Task.WhenAll(UntilTransfersAsync(mesh, Turn.TransfersMax), Task.Delay(turns[^1].Calm));
        await stop.CancelAsync();
        await watching;
        var promises = await Promises.CollectAsync(mesh, crowd, areBack, Wait.Limit);
        mesh.KeepsFolder = !promises.AreKept || alarms.Count > 0;
        return new Run(hits, promises, alarms.Count);
    }

    private static async Task UntilTransfersAsync(RunningMesh mesh, int count)
    {
        using var gateway = mesh.App.CreateHttpClient("gateway", "http");
        var lowest = long.MaxValue;
        await Wait.UntilAsync(
            async () =>
            {
                // The total falls if a leader has died with counts that it had not committed.
                var total = JsonElement.Parse(await gateway.GetStringAsync("/v1/mesh")).GetProperty("transfers").GetInt64();
                lowest = Math.Min(lowest, total);
                return total - lowest >= count;
            },
            $"{count} more transfers");
    }

    private async Task<Hit> HitAsync(
        RunningMesh mesh, Trial trial, MeshMap before, IReadOnlyList<HttpClient> coordinators, int choice, FalseAlarms alarms)
    {
        var targets = await TargetsAsync(mesh, trial.Target, before, choice);
        var (at, since) = (DateTimeOffset.UtcNow, Stopwatch.StartNew());
        if (trial.Target == Target.DatabaseForAMinute)
            return new Hit(trial, Database, at, await OutageAsync(mesh, [.. before.Servers.Select(server => server.Name)]));

        alarms.Expect(before.Servers.Where(server => targets.Contains(server.Name)));
        var newest = targets.Select(target => TornWrite.FileOf(mesh.Folder, target)).OfType<string>();
        string[] journals = trial.Signal == "KILL" ? [.. newest.Where(_tornFiles.Add)] : [];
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
            await Task.WhenAll(targets.Zip(processes, (target, process) => mesh.UntilReplacedAsync(target, process, Wait.Limit)));
        }

        return new Hit(trial, string.Join(", ", targets) + (journals.Length > 0 ? $" ({journals.Length} torn)" : ""), at, milliseconds);
    }

    /// <summary>The database hangs, and then has a minute to make up for.</summary>
    private async Task<double> OutageAsync(RunningMesh mesh, string[] servers)
    {
        var memory = servers.Sum(mesh.Megabytes);
        mesh.Hang(Database, true);
        await Task.Delay(Outage);
        memory = servers.Sum(mesh.Megabytes) - memory;
        mesh.Hang(Database, false);
        report(string.Create(CultureInfo.InvariantCulture, $"a game server took {memory / servers.Length:0} MB more while the database hung"));

        var since = Stopwatch.StartNew();
        await mesh.UntilSavedAsync(Wait.Limit);
        return since.Elapsed.TotalMilliseconds;
    }

    // Losing a server without players would say nothing about what players feel.
    private static async Task<string> OwnerWithPlayersAsync(RunningMesh mesh, MeshMap map, int choice)
    {
        string[] owners = [];
        await Wait.UntilAsync(
            async () =>
            {
                var occupied = (await mesh.PlayersByServerAsync()).Where(server => server.Players > 0).Select(server => server.Server);
                owners = [.. occupied.Intersect(map.Regions.Select(region => region.Owner)).Order()];
                return owners.Length > 0;
            },
            "a game server with players");
        return owners[choice % owners.Length];
    }

    private static async Task<string[]> TargetsAsync(RunningMesh mesh, Target target, MeshMap map, int choice) => target switch
    {
        Target.Owner => [await OwnerWithPlayersAsync(mesh, map, choice)],
        Target.Leader => [map.Self],
        Target.Database => [Database],
        Target.Cache => [Cache],
        Target.Everything =>
        [
            .. map.Servers.Select(server => server.Name), .. Enumerable.Range(0, Coordinators).Select(MeshMap.CoordinatorName),
            Database, Cache,
        ],
        _ => [],
    };

    private async Task RecoverAsync(
        RunningMesh mesh, Target target, string[] hit, MeshMap before, IReadOnlyList<HttpClient> coordinators)
    {
        if (target == Target.Nobody)
            await RestAsync(mesh, [.. before.Servers.Select(server => server.Name)]);
        await Task.WhenAll(hit.Where(name => name is Database or Cache).Select(name => mesh.UntilBackAsync(name, Wait.Limit)));
        if (target == Target.Leader)
            await MeshMap.UntilAsync(coordinators, map => map.Term > before.Term, Wait.Limit);

        // Divided or united meanwhile counts as well: each has a higher epoch then.
        var epochs = before.Regions.Where(region => hit.Contains(region.Owner)).ToDictionary(region => region.Id, region => region.Epoch);
        if (epochs.Count > 0)
            await MeshMap.UntilAsync(coordinators, map => map.Regions.Where(region => epochs.ContainsKey(region.Id))
                .All(region => region.Open && region.Epoch > epochs[region.Id]), Wait.Limit);
    }

    // What the servers cost is told by their own processor time, which other work on the machine hardly changes.
    private async Task RestAsync(RunningMesh mesh, string[] servers)
    {
        var (taken, since) = (servers.Sum(server => mesh.ProcessorTime(server).TotalSeconds), Stopwatch.StartNew());
        await Task.Delay(CalmRound);
        taken = servers.Sum(server => mesh.ProcessorTime(server).TotalSeconds) - taken;
        report(string.Create(
            CultureInfo.InvariantCulture, $"a game server takes {taken / servers.Length / since.Elapsed.TotalSeconds:0.000} of a core"));
    }

    public sealed record Hit(Trial Trial, string Target, DateTimeOffset At, double Milliseconds);

    public sealed record Run(List<Hit> Hits, Promises Promises, int FalseAlarms);
}
