using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Start;

/// <summary>Times the README's first command on a new data folder, optionally beside processes that keep every core busy.</summary>
internal static class StartFigures
{
    private const int Bots = 24;

    /// <summary>Exit code 0 if all bots came in, however long it took.</summary>
    public static async Task<int> RunAsync(int busyLoopsPerCore)
    {
        var project = Projects.PlanetarySurvival_AppHost.ProjectPath;
        await ChildProcess.RunAsync(project, ["dotnet", "build"]);

        var loops = Enumerable.Range(0, busyLoopsPerCore * Environment.ProcessorCount)
            .Select(_ => ChildProcess.Start(project, ["sh", "-c", "while :; do :; done"])).ToList();
        await using var run = new LocalRun("dotnet", "run", "--project", project, "--");
        try
        {
            await run.UntilPlayingAsync(Bots);
            return 0;
        }
        finally
        {
            await Task.WhenAll(loops.Select(loop => loop.KillAsync()));
        }
    }
}
