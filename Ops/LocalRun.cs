using System.CommandLine;
using System.Runtime.CompilerServices;
using System.Text.Json;

namespace PlanetarySurvival.Ops;

/// <summary>The addresses and secrets of a mesh that the AppHost runs on this machine, from <c>secrets/run.json</c> in its data folder.</summary>
internal sealed record LocalRun(int Process, Uri Gateway, string Database, string Cache, string MeshSecret, string AccountKeys)
{
    private const string Variable = "PLANETARY_DATA";

    // Any of these means another mesh, whose commands must not be completed with the local one's database or secrets.
    private static readonly string[] OtherMeshOptions = ["--database", "--cache"];
    private static readonly string[] OtherMeshVariables = ["ConnectionStrings__world", "ConnectionStrings__cache"];

    // A command may look for the run several times.
    private static readonly ConditionalWeakTable<ParseResult, LocalRun> Announced = [];

    /// <summary>The root command has it. Without it there, no local run is looked for.</summary>
    public static Option<string?> Option { get; } = new("--data")
    {
        Description = $"The data folder of a local run, for its addresses and secrets. Defaults to {Variable}, then to the local run's .data.",
        CustomParser = Arguments.Path,
        Recursive = true,
    };

    private string Folder { get; init; } = "";

    /// <summary>
    /// Null if no mesh runs here, if the command line or the environment names another, or if <paramref name="fits"/> rejects it.
    /// Several games may run on one machine, so the data folder is printed on standard error, unless the command line names it.
    /// </summary>
    public static LocalRun? Find(ParseResult parsed, Func<LocalRun, bool>? fits = null)
    {
        if (Search(parsed) is not { } run || fits?.Invoke(run) is false)
            return null;

        if (parsed.GetValue(Option) is null && Announced.TryAdd(parsed, run))
            parsed.InvocationConfiguration.Error.WriteLine($"Using the local run with the data folder {run.Folder}.");
        return run;
    }

    /// <summary>Leaves the secrets out.</summary>
    public override string ToString() => nameof(LocalRun);

    private static LocalRun? Search(ParseResult parsed)
    {
        if (!parsed.RootCommandResult.Command.Options.Contains(Option))
            return null;
        if ((parsed.GetValue(Option) ?? Environment.GetEnvironmentVariable(Variable)) is { Length: > 0 } folder)
            return Read(folder) ?? throw new CommandException(ExitCode.Unreachable, $"No mesh is running with the data folder {folder}.");

        var namesAnother = OtherMeshOptions.Any(name => parsed.Tokens.Any(token => token.Value == name)) ||
            OtherMeshVariables.Any(name => Environment.GetEnvironmentVariable(name) is { Length: > 0 }) || MeshApi.IsRemote(parsed);
        return namesAnother ? null : Candidates().Select(Read).FirstOrDefault(run => run is not null);
    }

    private static IEnumerable<string> Candidates()
    {
        for (var folder = new DirectoryInfo(Environment.CurrentDirectory); folder is not null; folder = folder.Parent)
            yield return Path.Combine(folder.FullName, ".data");

        // The AppHost leaves the path of its default data folder here, for commands outside the checkout.
        var pointer = Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData), "planetary-survival", "data-folder");
        if (File.Exists(pointer))
            yield return File.ReadAllText(pointer);
    }

    private static LocalRun? Read(string folder)
    {
        var file = Path.Combine(folder, "secrets", "run.json");
        if (!File.Exists(file))
            return null;

        try
        {
            var run = JsonSerializer.Deserialize<LocalRun>(File.ReadAllText(file), OpsJson.Options);
            return run is { Process: > 0 } && IsRunning(run.Process) ? run with { Folder = Path.GetFullPath(folder) } : null;
        }
        catch (JsonException problem)
        {
            throw new CommandException(ExitCode.Refused, $"{file} is unreadable. Restart the local mesh, which writes it anew.", problem);
        }
    }

    // A killed AppHost leaves its file behind.
    private static bool IsRunning(int id)
    {
        var isRunning = System.Diagnostics.Process.TryGetProcessById(id, out var process);
        process?.Dispose();
        return isRunning;
    }
}
