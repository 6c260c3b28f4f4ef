using System.Globalization;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

/// <summary>The AppHost as a user starts it, on a machine whose search path has only what a test puts there.</summary>
internal sealed class AppHostProcess : IAsyncDisposable
{
    private readonly List<ChildProcess> _started = [];

    public AppHostProcess()
    {
        SystemPart.RequireLinux();
        Directory.CreateDirectory(Programs);
        foreach (var program in (string[])["dotnet", "sh", "sleep", "true", "unshare"])
            File.CreateSymbolicLink(Path.Combine(Programs, program), SystemPart.Find(program) ?? "missing");
    }

    /// <summary>The working directory; the data folder is <c>data</c> in it.</summary>
    public string Folder { get; } = Directory.CreateTempSubdirectory("apphost-tests-").FullName;

    /// <summary>The search path.</summary>
    public string Programs => Path.Combine(Folder, "bin");

    /// <summary>Adds programs of this machine to the search path. Skips the test if one is missing.</summary>
    public void Install(params string[] programs)
    {
        foreach (var program in programs)
        {
            SystemPart.Require(SystemPart.Find(program) is not null, program);
            File.CreateSymbolicLink(Path.Combine(Programs, program), SystemPart.Find(program)!);
        }
    }

    public ChildProcess Start(params string[] arguments)
    {
        _started.Add(ChildProcess.Start(
            Folder, ["dotnet", BuiltPrograms.AppHost(typeof(Projects.PlanetarySurvival_AppHost).Assembly), "--data", "data", "--ports", "free", .. arguments],
            new Dictionary<string, string> { ["PATH"] = Programs, ["KUBECONFIG"] = Path.Combine(Folder, "kubeconfig") }));
        return _started[^1];
    }

    /// <summary>Runs it to its end.</summary>
    public async Task<(int ExitCode, string Output)> RunAsync(params string[] arguments)
    {
        var process = Start(arguments);
        await process.WaitForExitAsync(Wait.Limit);
        return (process.ExitCode, process.Output);
    }

    public Task UntilLoggedAsync(string resource, string text) => UntilAsync(
        () => Path.Combine(Folder, "data", "logs", $"{resource}.log") is var log && File.Exists(log) && File.ReadAllText(log).Contains(text),
        $"{resource} logs '{text}'");

    public Task UntilAsync(Func<bool> condition, string what) => Wait.UntilAsync(
        () => condition() || (_started[^1].HasExited ? throw new InvalidOperationException($"The AppHost has ended:\n{_started[^1].Output}") : false),
        what);

    /// <summary>The processes of its starts. The orchestrator detaches them, so they are found by their search path or their folder.</summary>
    public List<string> Processes() => [.. Directory.GetDirectories("/proc").Where(IsOurs).Select(process => Path.GetFileName(process))];

    public int Id => int.Parse(File.ReadAllText(Path.Combine(Folder, "data", "apphost.pid")), CultureInfo.InvariantCulture);

    public async ValueTask DisposeAsync()
    {
        foreach (var process in _started)
            await process.DisposeAsync();
        await Wait.UntilAsync(() => Processes().Count == 0, "no process is left");
        Directory.Delete(Folder, recursive: true);
    }

    private bool IsOurs(string process)
    {
        try
        {
            return char.IsAsciiDigit(Path.GetFileName(process)[0]) && (File.ReadAllText(Path.Combine(process, "environ")).Contains(Programs)
                || new FileInfo(Path.Combine(process, "cwd")).LinkTarget?.StartsWith(Folder, StringComparison.Ordinal) is true);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            return false; // it has just ended, or is another user's
        }
    }
}
