using System.Diagnostics;
using System.Globalization;
using PlanetarySurvival.Benchmarks.Aged;
using PlanetarySurvival.Client;
using PlanetarySurvival.Simulation.Tests.Pieces;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Building;

/// <summary>Times the commands of <c>ops</c> that read or change a world, with one base and with 130, as whole processes.</summary>
internal static class TownCommands
{
    private const double Corner = 130;

    public static async Task<int> RunAsync() => Figure.Print([.. await MeasureAsync(bases: 1), .. await MeasureAsync(bases: 130)]);

    private static async Task<List<Figure>> MeasureAsync(int bases)
    {
        await using var mesh = await TownFailover.StartAsync(Town.Rows(Town.Bases(AgedWorld.Planet, bases, Corner, Corner)));
        await mesh.UntilReadyAsync("gateway", Wait.Limit);
        using var gateway = new GatewayClient(mesh.App.GetEndpoint("gateway", "http"));
        await gateway.CreateAccountAsync("bot-ada", "measured on its own");
        var (game, place) = (typeof(Samples.Survival).Assembly.Location, Town.GridAt(AgedWorld.Planet, Corner, Corner).Origin.ToString());
        string[] data = ["--data", mesh.Folder];
        (string Name, string[] Arguments)[] commands =
        [
            ("--version", []),
            ("game planet", [game, "--width", $"{700 * bases}", "--radius", $"{7000 * bases}"]),
            ("game plants", data),
            ("content check", [SourceRoot.Find("samples", "Survival", "items.json"), .. data]),
            ("post", ["bot-ada", "Hurt", "Damage=1", .. data]),
            ("stuck", data),
            ("history", ["--near", place, "--radius", "2000", .. data]),
            ("player export", ["bot-ada", .. data]),
            ("pieces export", ["town.txt", "--near", place, "--radius", "130", .. data]),
            ("remove --type window", ["--yes", "--wait", "600", .. data]),
            ("remove --only pieces", ["--near", place, "--radius", "2000", "--yes", "--wait", "600", .. data]),
        ];
        var figures = new List<Figure>();
        foreach (var (name, arguments) in commands)
        {
            var time = Stopwatch.StartNew();
            await ChildProcess.RunAsync(
                mesh.Folder, ["dotnet", Path.Combine(AppContext.BaseDirectory, "Ops.dll"), .. name.Split(' '), .. arguments]);
            var pieces = (bases * Town.PiecesPerBase).ToString("N0", CultureInfo.InvariantCulture);
            figures.Add(new($"ops {name}, among {pieces} pieces, s", time.Elapsed.TotalSeconds));
        }

        return figures;
    }
}
