using System.Collections.Concurrent;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulator;

/// <summary>The planet of all simulated meshes. What was generated once is kept for all seeds, so that the ground costs next to nothing.</summary>
internal static class ThinWorld
{
    /// <summary>The pole lies in the middle of a region's height, so that four regions meet there and not eight.</summary>
    public const int RadiusMetres = 9000;

    /// <summary>Chunks at or below this height are far from every player; tests put old edits there.</summary>
    public const int OldEditsY = 330;

    private static readonly ConcurrentDictionary<(int Radius, ChunkId Id), ChunkVoxels> Chunks = new();

    public static Planet Planet { get; } = new(7, RadiusMetres);

    /// <summary>The four regions that meet at the pole.</summary>
    public static RegionId[] Regions { get; } = [.. from x in new[] { 1, -1 } from z in new[] { 1, -1 } select RegionId.At(Beside(x, z), 0)];

    public static void Generate(ChunkVoxels blank, Planet planet)
    {
        var made = Chunks.GetOrAdd((planet.RadiusMetres, blank.Id), key => ChunkVoxels.Generate(planet, key.Id));
        made.Density.CopyTo(blank.Density, 0);
        made.Material.CopyTo(blank.Material, 0);
    }

    /// <summary>The ground some metres beside the pole.</summary>
    public static WorldPosition Beside(double x, double z) => Planet.Surface(WorldPosition.FromMetres(x, RadiusMetres, z));
}
