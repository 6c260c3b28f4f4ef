using System.CommandLine;
using System.ComponentModel;
using System.Diagnostics;
using System.Reflection;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Ops.Exporting;

/// <summary>Finds the game in a project or an assembly.</summary>
internal static class GameAssembly
{
    public static readonly Argument<string> Rules = new("rules")
    {
        Description = "The project with the game's class, its folder, or its built assembly. Its code is run.",
        CustomParser = Arguments.Path,
    };

    public static readonly Option<string?> Class = new("--class") { Description = "The game's class, if the assembly has several." };

    public static async Task<GameDefinition> LoadAsync(ParseResult parsed, CancellationToken cancellation)
    {
        var (path, className) = (parsed.GetRequiredValue(Rules), parsed.GetValue(Class)?.Trim());
        if (Directory.Exists(path))
        {
            path = Directory.GetFiles(path, "*.csproj") is [var project] ? project
                : throw Refused($"{path} must hold exactly one project. Name the one with the game's class.");
        }

        if (!File.Exists(path))
            throw Refused($"{path} does not exist.");

        var assembly = path.EndsWith(".csproj", StringComparison.OrdinalIgnoreCase) ? await BuildAsync(path, cancellation) : path;
        try
        {
            var games = Assembly.LoadFrom(assembly).GetTypes()
                .Where(type => !type.IsAbstract && type.IsAssignableTo(typeof(IGame))).ToArray();
            return Array.FindAll(games, type => className is null || className == type.Name || className == type.FullName) is [var game]
                ? new GameDefinition((IGame)Activator.CreateInstance(game, nonPublic: true)!)
                : throw Refused(games is []
                    ? $"{assembly} has no class that implements IGame."
                    : $"Choose one of the games with --class: {string.Join(", ", games.Select(type => type.FullName))}.");
        }
        catch (Exception problem) when (problem is not (CommandException or OutOfMemoryException))
        {
            // The game's own code has run, so any exception is possible.
            throw Refused($"The game in {assembly} cannot be loaded. {problem.GetBaseException().Message}");
        }
    }

    private static async Task<string> BuildAsync(string project, CancellationToken cancellation)
    {
        try
        {
            var build = await Process.RunAndCaptureTextAsync(
                "dotnet", ["build", Path.GetFullPath(project), "-target:Build", "-getProperty:TargetPath"], cancellation);
            var assembly = build.StandardOutput.Trim().Split('\n')[^1];
            return build.ExitStatus.ExitCode != 0 ? throw Refused($"{project} does not build.\n{build.StandardError.Trim()}")
                : File.Exists(assembly) ? assembly
                : throw Refused($"{project} has several target frameworks: name one of its built assemblies instead.");
        }
        catch (Win32Exception)
        {
            throw Refused($"Building {project} needs dotnet on the PATH. Or name its built assembly.");
        }
    }

    private static CommandException Refused(string message) => new(ExitCode.Refused, message);
}
