using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using PlanetarySurvival.AppHost.Launch;

namespace PlanetarySurvival.AppHost.Engines;

/// <summary>What the machine has to run things in.</summary>
internal static class ContainerEngines
{
    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(10);

    private static readonly Lazy<string?> Answering = new(() => Candidates.FirstOrDefault(Ask));

    // The variable with which one of several engines is chosen for an Aspire application.
    private static string[] Candidates =>
        Environment.GetEnvironmentVariable("ASPIRE_CONTAINER_RUNTIME") is { Length: > 0 } name ? [name] : ["docker", "podman"];

    /// <summary>Whether docker or podman is there and its engine really runs.</summary>
    public static bool Answers => Command is not null;

    /// <summary>The command of that engine.</summary>
    public static string? Command => Answering.Value;

    /// <summary>Its name if Aspire's orchestrator can run container resources with it, else null.</summary>
    public static string? OfOrchestrator => Path.GetFileName(Command) is ("docker" or "podman") and var name ? name : null;

    /// <summary>The full path of a command, or null if it is not on the search path.</summary>
    public static string? FindCommand(string name) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => FindIn(folder, name))
            .FirstOrDefault(path => path is not null);

    /// <summary>The full path of a command in a folder, or null if it is not there.</summary>
    public static string? FindIn(string folder, string name) =>
        (OperatingSystem.IsWindows() ? [".exe", ".cmd"] : (string[])[""]).Select(ending => Path.Combine(folder, name + ending)).FirstOrDefault(IsFile);

    /// <summary>A volume for each data folder.</summary>
    public static string VolumeName(LocalLaunch launch, string resource)
    {
        var hash = Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(launch.DataFolder)))[..10];
        return $"planetary-survival-{hash}-{resource}";
    }

    // File.Exists is also true of a link whose target was uninstalled.
    private static bool IsFile(string path) => File.Exists(path) && File.ResolveLinkTarget(path, returnFinalTarget: true) is not { Exists: false };

    private static bool Ask(string engine)
    {
        if (FindCommand(engine) is not { } path)
            return false;

        using var question = Process.Start(
            new ProcessStartInfo(path, ["info"]) { RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true })!;

        question.OutputDataReceived += (_, _) => { };
        question.ErrorDataReceived += (_, _) => { };
        question.BeginOutputReadLine();
        question.BeginErrorReadLine();

        if (question.WaitForExit(AnswerTime))
            return question.ExitCode == 0;

        question.Kill(entireProcessTree: true);
        return false;
    }
}
