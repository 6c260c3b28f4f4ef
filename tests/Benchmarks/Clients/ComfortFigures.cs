using System.Diagnostics;
using System.Globalization;
using PlanetarySurvival.Client.Tests.Meshes;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Benchmarks.Clients;

/// <summary>
/// What a person in a headset notices, with the C library of the release and then with this one: comfort.cpp logs in, is teleported to
/// a mountain and back, and runs.
/// </summary>
internal static class ComfortFigures
{
    private const int TeleportMetres = 2000;
    private const int Rounds = 5;

    /// <summary>Prints the table, and returns the figures that have a requirement.</summary>
    /// <param name="mesh">Nobody else plays in it.</param>
    /// <param name="highlands">A mesh of PlanetServer, for the first view on a game's own planet.</param>
    /// <param name="planet">The first mesh's.</param>
    /// <param name="released">The command of the program with the released library.</param>
    /// <param name="current">The same with this library.</param>
    public static async Task<Figure[]> MeasureAsync(
        RunningMesh mesh, RunningMesh highlands, Planet planet, string[] released, string[] current)
    {
        await using var database = await mesh.OpenDatabaseAsync();
        using var gateway = mesh.App.CreateHttpClient("gateway", "http");
        var key = await ApiKeyRows.CreateAsync(database, "comfort", OperatorRole.Admin, TimeSpan.FromDays(1), default);
        gateway.DefaultRequestHeaders.Authorization = new("Bearer", key.Text);
        WorldPosition[] places = [Landscapes.Mountain(planet, TeleportMetres), Landscapes.Spawn(planet)];
        using var other = highlands.App.CreateHttpClient("gateway", "http");
        var rounds = new List<(Dictionary<string, double> Before, Dictionary<string, double> Now, double OwnView)>();
        for (var round = 0; round < Rounds; round++)
        {
            rounds.Add((
                await PlayAsync(released, $"bot-released-{round}", gateway, places),
                await PlayAsync(current, $"bot-current-{round}", gateway, places),
                (await PlayAsync(current, $"bot-own-{round}", other, places: []))["login-view"]));
        }

        var before = rounds[0].Before.Keys.ToDictionary(name => name, name => Pick(name, rounds.Select(one => one.Before[name])));
        var now = rounds[0].Now.Keys.ToDictionary(name => name, name => Pick(name, rounds.Select(one => one.Now[name])));
        var ownView = rounds.Min(one => one.OwnView);

        Console.WriteLine($"\n{"",-60}{NativeLibraries.Release,9}{"now",9}{"ratio",9}");
        Print("CPU s until the right ground, after a teleport of 2 km", "mountain-ground");
        Print("CPU s until the right ground, after the teleport back", "back-ground");
        Print("CPU s until the right ground, after a login", "login-ground");
        Print("most meshes added in one frame", "added");
        Print("most meshes removed in one frame", "removed");
        Print("CPU s for the first view to the horizon", "login-view");
        Print("CPU s for the whole view after the teleport of 2 km", "mountain-view");
        Print("unevenness of the own motion, mm a frame", "unevenness");
        Print("distance of the own motion, mm a frame", "step");
        return
        [
            new("CPU until the right ground after 2 km, ratio (at most 1.05)", Ratio("mountain-ground"), Max: Figure.OverBaselineMax),
            new("the same after the teleport back (at most 1.05)", Ratio("back-ground"), Max: Figure.OverBaselineMax),
            new("meshes in one frame (at most 16)", Math.Max(now["added"], now["removed"]), Max: 16),
            new("CPU for the first view, ratio (at most 1.3)", Ratio("login-view"), Max: 1.3),
            new("the same on a game's own planet (at most 2)", ownView / before["login-view"], Max: 2),
            new("unevenness of the own motion, mm (at most 2)", now["unevenness"], Max: 2),
            new("distance of the own motion, mm (a run is at least 80)", now["step"], Min: 80),
        ];

        // A CPU time is that of the best round, because only other work on the machine makes a round slower. The others are medians.
        static double Pick(string name, IEnumerable<double> values) =>
            values.Order().ElementAt(name.Split('-') is [_, "ground" or "view"] ? 0 : Rounds / 2);

        double Ratio(string name) => now[name] / before[name];

        void Print(string title, string name) =>
            Console.WriteLine(FormattableString.Invariant($"{title,-60}{before[name],9:0.###}{now[name],9:0.###}{Ratio(name),9:0.000}"));
    }

    private static async Task<Dictionary<string, double>> PlayAsync(
        string[] command, string player, HttpClient gateway, WorldPosition[] places)
    {
        string[] arguments = [.. command[1..], $"{gateway.BaseAddress}", player, places is [] ? "view" : "all"];
        var start = new ProcessStartInfo(command[0], arguments) { RedirectStandardOutput = true };
        using var process = Process.Start(start)!;
        var figures = new Dictionary<string, double>();
        var teleports = 0;
        while (await process.StandardOutput.ReadLineAsync() is { } line)
        {
            if (line.Split(' ') is [var name, var value])
                figures[name] = double.Parse(value, CultureInfo.InvariantCulture);
            else
                await TeleportAsync(gateway, player, places[teleports++]);
        }

        await process.WaitForExitAsync();
        if (process.ExitCode != 0)
            throw new InvalidOperationException($"{string.Join(' ', command)} has exited with {process.ExitCode}.");
        return figures;
    }

    private static async Task TeleportAsync(HttpClient gateway, string player, WorldPosition place)
    {
        var metres = place.RelativeTo(default);
        using var answer = await gateway.PostAsJsonAsync($"/v1/admin/players/{player}/teleport", new { metres.X, metres.Y, metres.Z });
        answer.EnsureSuccessStatusCode();
    }
}
