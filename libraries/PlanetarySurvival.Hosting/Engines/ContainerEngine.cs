using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.Hosting.Engines;

/// <summary>A running Docker or Podman that Aspire's orchestrator can use.</summary>
internal sealed partial class ContainerEngine(string name, string program)
{
    private const string Variable = "ASPIRE_CONTAINER_RUNTIME";
    private const int DockerVersionMin = 25;

    // Docker Desktop first has to wake its virtual machine.
    private static readonly TimeSpan AnswerTime = TimeSpan.FromSeconds(30);

    /// <summary>"docker" or "podman".</summary>
    public string Name => name;

    /// <summary>The engine that the user has chosen, else the wanted one, else the first that works. If there is none, the reason why.</summary>
    public static (ContainerEngine? Engine, string Reason) Find(string? wanted) =>
        FirstOf((Environment.GetEnvironmentVariable(Variable) is { Length: > 0 } chosen ? chosen : wanted) is { } one ? [one] : ["docker", "podman"]);

    /// <inheritdoc cref="Find"/>
    public static (ContainerEngine? Engine, string Reason) FirstOf(string[] commands)
    {
        var reasons = new List<string>();
        foreach (var command in commands)
        {
            var name = Path.GetFileNameWithoutExtension(command);
            if (name is not ("docker" or "podman"))
                return (null, $"{Variable} is '{command}'");

            var engine = SearchPath.FindCommand(command) is { } program ? new ContainerEngine(name, program) : null;
            if ((engine is null ? "is not installed" : engine.FindProblem()) is not { } problem)
                return (engine, "");
            reasons.Add($"{name} {problem}");
        }

        return (null, string.Join(", and ", reasons));
    }

    /// <exception cref="DistributedApplicationException">The engine does not answer.</exception>
    public bool HasVolume(string volume) => Lines("volume", "ls", "--quiet").Contains(volume);

    /// <summary>The short ids of the running containers.</summary>
    /// <exception cref="DistributedApplicationException">The engine does not answer.</exception>
    public string[] RunningContainers() => Lines("ps", "--quiet");

    /// <summary>Removes a volume, and the containers of its resource that a crash has left on it.</summary>
    /// <exception cref="DistributedApplicationException">The engine refuses, for example because another container uses it.</exception>
    public void RemoveVolume(string volume, string resource)
    {
        if (Lines("ps", "--all", "--quiet", $"--filter=volume={volume}", $"--filter=name=^{resource}-") is [_, ..] containers)
            Lines(["rm", "--force", .. containers]);
        Lines("volume", "rm", volume);
    }

    private string? FindProblem()
    {
        if (name == "podman")
            return Run("info") is (null, var silence) ? $"is not available ({silence})" : null;

        var (version, failure) = Run("--version");
        if (!int.TryParse(DockerVersion().Match(version ?? "").Groups[1].Value, CultureInfo.InvariantCulture, out var major) || major < DockerVersionMin)
            return $"is '{version ?? failure}', but Aspire needs Docker {DockerVersionMin} or later";

        return Run("info", "--format={{.OSType}}") switch
        {
            ("linux", _) => null,
            ("windows", _) => "runs Windows containers instead of Linux containers",
            var (_, errors) => $"is not available ({errors})",
        };
    }

    private string[] Lines(params string[] arguments)
    {
        var (output, errors) = Run(arguments);
        return output?.Split('\n', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries)
            ?? throw new DistributedApplicationException($"'{name} {string.Join(' ', arguments)}' failed: {errors}");
    }

    // The output is null if the command failed.
    private (string? Output, string Errors) Run(params string[] arguments)
    {
        try
        {
            var answer = Process.RunAndCaptureText(
                new ProcessStartInfo(program, arguments) { RedirectStandardInput = true, RedirectStandardOutput = true, RedirectStandardError = true },
                AnswerTime);
            return (answer.ExitStatus.ExitCode == 0 ? answer.StandardOutput.Trim() : null, answer.StandardError.Trim().ReplaceLineEndings(" "));
        }
        catch (TimeoutException)
        {
            return (null, $"no answer within {AnswerTime.TotalSeconds:0} s");
        }
        catch (Win32Exception problem)
        {
            return (null, problem.Message);
        }
    }

    [GeneratedRegex(@"Docker version v?(\d+)")]
    private static partial Regex DockerVersion();
}
