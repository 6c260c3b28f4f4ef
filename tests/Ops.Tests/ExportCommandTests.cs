using PlanetarySurvival.Game;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Ops.Tests;

public sealed class ExportCommandTests : IDisposable
{
    private static readonly string OwnAssembly = typeof(ExportCommandTests).Assembly.Location;

    private readonly string _folder = Directory.CreateTempSubdirectory("export é ").FullName;

    private enum Mood : uint
    {
        Calm,
        Wild = uint.MaxValue,
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    [Theory]
    [InlineData(typeof(Samples.Survival), "Survival.manifest.json", "Survival.h", "Survival.cs")]
    [InlineData(typeof(Samples.Cookbook.CookbookGame), "Cookbook.manifest.json", "Cookbook.h", "Cookbook.cs")]
    [InlineData(typeof(Awkward), "Game7Seas.h", "Game7Seas.cs")]
    public async Task A_game_is_written_as_a_manifest_and_structs(Type game, params string[] files)
    {
        var run = await OpsRun.OfProgramAsync("game", "export", game.Assembly.Location, "--to", _folder, "--class", game.Name);

        Assert.Equal((ExitCode.Success, ""), (run.Code, run.Errors));
        foreach (var file in files)
        {
            var written = await File.ReadAllTextAsync(Path.Combine(_folder, file));
            Assert.Equal(GoldenFile.Read("Ops.Tests", file, written), written);
        }
    }

    [Fact]
    public async Task What_is_no_game_is_refused_with_its_cause()
    {
        var text = Path.Combine(_folder, "items.json");
        await File.WriteAllTextAsync(text, "{}");
        (string[] Arguments, string Cause)[] cases =
        [
            ([Path.Combine(_folder, "Rules.dll")], "does not exist"),
            ([_folder], "must hold exactly one project"),
            ([text], "cannot be loaded"),
            ([typeof(GameContent).Assembly.Location], "has no class that implements IGame"),
            ([OwnAssembly], "Choose one of the games with --class"),
            ([OwnAssembly, "--class", nameof(Broken)], "weighs 0 kg"),
        ];

        foreach (var (arguments, cause) in cases)
        {
            var run = await OpsRun.OfProgramAsync(["game", "export", "--to", _folder, .. arguments]);
            Assert.Contains(cause, run.Errors);
            Assert.Equal(ExitCode.Refused, run.Code);
        }
    }

    /// <summary>Its names are keywords, are no identifiers, or become the same one.</summary>
    private sealed class Awkward : IGame
    {
        public string Name => "7 seas */ ../é";

        public void Define(GameBuilder game)
        {
            game.Content(GameContent.Standard.Extend("""
                { "items": [
                  { "number": 256, "name": "剣", "grams": 1, "stack": 1 }, { "number": 257, "name": "盾", "grams": 1, "stack": 1 },
                  { "number": 258, "name": "iron-plate", "grams": 1, "stack": 1 },
                  { "number": 259, "name": "9 mm", "grams": 1, "stack": 1 },
                ] } // with a comment
                """));
            game.Players.With<Class>();
            game.OnAction<ItemNumber>((_, _) => { });
        }
    }

    private sealed class Broken : IGame
    {
        public void Define(GameBuilder game) => game.Rigid(1, "feather", World.Bodies.BodyShape.Sphere(1), kilograms: 0);
    }

    [Component(1, Seen.Nearby)]
    private record struct Class(sbyte Int, double New, char Signed, Mood Mood, short MoodKind, bool HP, bool Hp);

    [Action(1)]
    private record struct ItemNumber(ulong Operator);
}
