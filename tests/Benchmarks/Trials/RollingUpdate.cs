using System.Diagnostics;
using System.Reflection;
using PlanetarySurvival.Integration.Tests.Crashes;

namespace PlanetarySurvival.Benchmarks.Trials;

/// <summary>
/// Starts the mesh from another build of this release, and replaces its programs one at a time with this build's while bots play. Each
/// resource starts through a symbolic link, so an update is: turn the link, send SIGTERM, and let the AppHost start the resource again.
/// </summary>
internal sealed class RollingUpdate : IDisposable
{
    private const int Bots = 12;
    private const int Coordinators = 3;

    private static readonly string[] _services = ["MeshCoordinator", "GameServer", "Gateway"];
    private static readonly string[] _crowd = ["--behaviours", "cross=4,dig=2,build=2,fight=2,crowd=1,automate=1"];

    // The old restarts meet tables that the new build has migrated and Raft entries that it has written, as a pod may during a rollout. The order of
    // the game servers makes each build both dial and accept links of the other.
    private static readonly (string Resource, bool IsNew)[] _steps =
    [
        ("mesh-coordinator-2", true), ("mesh-coordinator-1", true), ("mesh-coordinator-0", false), ("mesh-coordinator-0", true),
        ("game-server-1", true), ("game-server-0", false), ("game-server-2", true), ("game-server-0", true),
        ("gateway", true),
    ];

    private static readonly TimeSpan Patience = TimeSpan.FromMinutes(1);
    private static readonly TimeSpan PlayBeforeAndAfter = TimeSpan.FromSeconds(8);
    private static readonly TimeSpan PlayBetween = TimeSpan.FromSeconds(3);

    private readonly DirectoryInfo _links = Directory.CreateTempSubdirectory("planetary-update-");
    private readonly Dictionary<string, (string Old, string New)> _programs = [];

    private RollingUpdate()
    {
    }

    /// <param name="checkout">A checkout of this release in which the three programs are built.</param>
    public static async Task<int> RunAsync(string checkout)
    {
        if (!Checkout.HasBuilt(checkout, _services))
            return 1;

        var theirs = AssemblyName.GetAssemblyName(Checkout.ProgramOf(checkout, "GameServer") + ".dll").Version!;
        var ours = typeof(RollingUpdate).Assembly.GetName().Version!;
        if ((theirs.Major, theirs.Minor) != (ours.Major, ours.Minor))
        {
            Console.Error.WriteLine($"{checkout} is of release {theirs.ToString(2)}. Name a build of {ours.ToString(2)}.");
            return 1;
        }

        using var update = new RollingUpdate();
        return Figure.Print(await update.PlayAsync(checkout));
    }

    public void Dispose() => _links.Delete(recursive: true);

    private async Task<Figure[]> PlayAsync(string checkout)
    {
        await using var mesh = await RunningMesh.StartAsync(configure: resources => StartFrom(checkout, resources));
        var coordinators = MeshMap.Coordinators(mesh.App, Coordinators);
        using var crowd = mesh.Begin(Bots, "good", seconds: 0, _crowd);
        if (!await mesh.UntilPlayingAsync(Bots, Patience))
            throw new TimeoutException("Not all bots joined the old mesh.");

        foreach (var (resource, (old, _)) in _programs)
            RequireRuns(mesh, resource, old);
        await using (var database = await mesh.OpenDatabaseAsync())
            await PassedFences.WatchAsync(database);
        await Task.Delay(PlayBeforeAndAfter);

        foreach (var (resource, isNew) in _steps)
        {
            var since = Stopwatch.StartNew();
            await ReplaceAsync(mesh, resource, isNew ? _programs[resource].New : _programs[resource].Old);
            await MeshMap.UntilAsync(coordinators, map => map.IsSettled, Patience);
            Console.WriteLine($"{resource} runs the {(isNew ? "new" : "old")} build after {since.ElapsedMilliseconds} ms");
            await Task.Delay(PlayBetween);
        }

        await Task.Delay(PlayBeforeAndAfter);
        var promises = await Promises.CollectAsync(mesh, crowd, await mesh.UntilPlayingAsync(Bots, Patience), Patience);

        // The first crowd only had to stay. This one logs in to the final build, with rows that both builds have written.
        using var late = mesh.Begin(Bots, "good", seconds: 1, _crowd);
        var returned = (await late.ReportAsync()).Players;

        var report = promises.Report;
        return
        [
            TrialFigures.Losses(promises),
            Figure.Loss("inputs lost", report.Inputs.Lost),
            new("longest pause in ms, if 250 or more", report.Pauses.Select(pause => pause.Milliseconds).DefaultIfEmpty().Max()),
            new("sessions lost", report.Disconnects, Max: 0),
            new("failures of bots", report.Failures, Max: 0),
            new("clients that could not log in afterwards", Bots - returned, Max: 0),
        ];
    }

    private void StartFrom(string checkout, IResourceCollection resources)
    {
        foreach (var resource in resources)
        {
            if (resource.Annotations.OfType<ExecutableAnnotation>().LastOrDefault() is not { } executable ||
                !_services.Contains(Path.GetFileName(executable.Command)))
                continue;

            _programs[resource.Name] = (Checkout.ProgramOf(checkout, Path.GetFileName(executable.Command)), executable.Command);
            executable.Command = Link(resource.Name, _programs[resource.Name].Old);
        }
    }

    private async Task ReplaceAsync(RunningMesh mesh, string resource, string program)
    {
        Link(resource, program);
        await mesh.RestartAsync(resource, Patience);
        RequireRuns(mesh, resource, program);
    }

    private string Link(string resource, string program)
    {
        var link = Path.Combine(_links.FullName, resource);
        File.Delete(link);
        return File.CreateSymbolicLink(link, program).FullName;
    }

    // Otherwise a run could pass without two builds ever having met.
    private static void RequireRuns(RunningMesh mesh, string resource, string program)
    {
        if (mesh.ExecutableOf(resource) is var running && running != program)
            throw new InvalidOperationException($"{resource} runs {running} instead of {program}. Paths must not contain symbolic links.");
    }
}
