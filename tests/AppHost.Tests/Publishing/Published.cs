using System.Diagnostics;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Publishing;

/// <summary>What the AppHost publishes, by its own command line.</summary>
internal static class Published
{
    public static string Chart { get; } = SourceRoot.Find("deploy", "kubernetes");

    public static string Values(string name) => Path.Combine(Chart, "values", $"{name}.yaml");

    public static async Task<string> RunAsync(params string[] arguments)
    {
        var start = new ProcessStartInfo(BuiltPrograms.Dotnet, [BuiltPrograms.AppHost(typeof(Projects.PlanetarySurvival_AppHost).Assembly), .. arguments]);

        // What this machine has must not show in it.
        start.Environment["PATH"] = string.Join(
            Path.PathSeparator, Path.GetDirectoryName(Environment.ProcessPath), Path.GetDirectoryName(SystemPart.Find("helm")) ?? "/bin", "/usr/bin", "/bin");

        return await OutputAsync(start);
    }

    /// <summary>What a tool writes. Skips the test where the machine lacks it.</summary>
    public static Task<string> ToolAsync(string tool, params string[] arguments)
    {
        var path = SystemPart.Find(tool);
        SystemPart.Require(path is not null, tool);

        return OutputAsync(new ProcessStartInfo(path!, arguments));
    }

    private static async Task<string> OutputAsync(ProcessStartInfo start)
    {
        start.RedirectStandardOutput = start.RedirectStandardError = true;
        using var limit = new CancellationTokenSource(Wait.Limit);
        var result = await Process.RunAndCaptureTextAsync(start, limit.Token);

        Assert.True(result.ExitStatus.ExitCode == 0, result.StandardOutput + result.StandardError);
        return result.StandardOutput;
    }
}
