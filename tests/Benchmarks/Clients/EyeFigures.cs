using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Meshes;
using PlanetarySurvival.Client.Tests.Meshes;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Benchmarks.Clients;

/// <summary>The terrain in an eye's view, by default and with the preset for standalone headsets.</summary>
internal static class EyeFigures
{
    /// <summary>Prints the table, and returns the figures that have a goal.</summary>
    public static Figure[] Measure(Planet planet)
    {
        Console.WriteLine(
            $"\n{"an eye, median and worst",-30}{"places",8}{"draw calls",14}{"triangles",18}   view outdoors in m: worst, p10, median");
        Measure("default", planet, new TerrainRange(60, 2500), places: 6);
        var preset = new TerrainRange(TerrainMeshes.StandaloneDetailMetres, TerrainMeshes.StandaloneViewMetres, IsStandalone: true);
        var worst = Measure("standalone headset", planet, preset, places: 101);
        return
        [
            new("draw calls of the preset", worst.DrawCalls, Max: EyeBudget.MeshesMax),
            new("triangles of the preset", worst.Triangles, Max: EyeBudget.TrianglesMax),
        ];
    }

    // Each place is measured again after two moves, because meshes that are shown already have more of the budget.
    private static EyeLoad Measure(string name, Planet planet, TerrainRange range, int places)
    {
        var rig = new TerrainRig(planet, range);
        var loads = new List<EyeLoad>();
        var views = new List<float>();
        foreach (var start in Landscapes.All(planet).Take(places))
        {
            var ahead = Vector3.Normalize(Vector3.Cross(start.RelativeTo(default), Vector3.One));
            for (var step = 0; step < 3; step++)
            {
                var place = WorldPosition.From(start, 11 * step * ahead);
                rig.CompleteAt(place);
                loads.Add(EyeLoad.Of(rig.Meshes, place));
                if (planet.DepthWithoutCaves(place) < 1)
                    views.Add(Math.Min(rig.BudgetEndMetres ?? float.MaxValue, range.ViewMetres));
            }
        }

        int[] calls = [.. loads.Select(load => load.DrawCalls).Order()];
        int[] triangles = [.. loads.Select(load => load.Triangles).Order()];
        views.Sort();
        var middle = loads.Count / 2;
        Console.WriteLine(
            $"{name,-30}{places,8}{calls[middle],8}{calls[^1],6}{triangles[middle],10}{triangles[^1],8}" +
            $"{views[0],28:0}{views[views.Count / 10],5:0}{views[views.Count / 2],8:0}");
        return new EyeLoad(calls[^1], triangles[^1]);
    }
}
