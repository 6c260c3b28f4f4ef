using System.CommandLine;
using PlanetarySurvival.Native.Manifests;
using Spectre.Console;

namespace PlanetarySurvival.Ops.Exporting;

/// <summary><c>ops game export</c>: writes what a client of the C library needs of a game.</summary>
internal static class ExportCommand
{
    public static Command Create(IAnsiConsole output, IAnsiConsole errors)
    {
        var folder = new Option<string>("--to") { Description = "The output folder.", Required = true, CustomParser = Arguments.Path };
        var export = new Command("export", "Writes a game's manifest, and its structs for C and C#, for Unity, Unreal and other engines.")
        {
            GameAssembly.Rules, folder, GameAssembly.Class,
        };
        return export.Running(errors, async (parsed, cancellation) =>
        {
            var game = await GameAssembly.LoadAsync(parsed, cancellation);
            var manifest = GameManifest.Of(game);
            var code = new GameCode(manifest, game.Content);
            var to = Directory.CreateDirectory(parsed.GetRequiredValue(folder)).FullName;
            (string Ending, string Text)[] files =
                [(".manifest.json", manifest.ToJson()), (".h", CHeader.Of(code)), (".cs", CSharpFile.Of(code))];
            foreach (var (ending, text) in files)
            {
                var path = Path.Combine(to, code.Name + ending);
                await File.WriteAllTextAsync(path, text.ReplaceLineEndings("\n"), cancellation);
                output.Say($"Wrote {path}");
            }
        });
    }
}
