using System.Globalization;
using PlanetarySurvival.Benchmarks.Aged;
using PlanetarySurvival.Benchmarks.Clients;
using PlanetarySurvival.Simulation.Tests.Pieces;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Building;

/// <summary>Times the C library's calls for pieces, plants and voice on a real mesh, without bases and among four towns.</summary>
internal static class TownHost
{
    public static async Task<int> RunAsync()
    {
        var host = await NativeHost.CompileAsync("Building/town");
        return Figure.Print([.. await MeasureAsync(host, basesPerTown: 0), .. await MeasureAsync(host, basesPerTown: 4)]);
    }

    private static async Task<Figure[]> MeasureAsync(string host, int basesPerTown)
    {
        int[] sides = [-45, 45];
        var pieces = from x in sides from z in sides from piece in Town.Bases(AgedWorld.Planet, basesPerTown, x, z) select piece;
        await using var mesh = await TownFailover.StartAsync(Town.Rows(pieces));
        await mesh.UntilReadyAsync("gateway", Wait.Limit);
        var manifest = SourceRoot.Find("tests", "Ops.Tests", "Golden", "Survival.manifest.json");
        await using var child = ChildProcess.Start(mesh.Folder, [host, $"{mesh.App.GetEndpoint("gateway", "http")}", manifest]);
        await child.WaitForExitAsync(TimeSpan.FromMinutes(2));
        if (child.ExitCode != 0)
            throw new InvalidOperationException($"{host} has exited with {child.ExitCode}:\n{child.Output}");

        return
        [
            .. from line in child.Output.Split('\n')
               let parts = line.Split('\t')
               select new Figure($"{4 * basesPerTown} bases: {parts[0]}", double.Parse(parts[1], CultureInfo.InvariantCulture)),
        ];
    }
}
