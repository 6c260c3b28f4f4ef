using System.ComponentModel.DataAnnotations;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Terrain;

/// <summary>Which chunks of the terrain a server keeps in memory.</summary>
public sealed class TerrainOptions
{
    /// <summary>The configuration section.</summary>
    public const string Section = "Terrain";

    /// <summary>Chunks that come this near to a player are generated. What is further away is answered voxel by voxel, should anything ask.</summary>
    internal int RadiusMetres { get; init; } = 20;

    /// <summary>The most generated chunks in memory, 64 KiB each. The least recently used one is evicted.</summary>
    [Range(64, 65_536)]
    public int ChunksMax { get; init; } = VoxelField.ChunksMaxDefault;

    /// <summary>Edited chunks that stay in memory although nothing is near them. Further ones are paged out to the database.</summary>
    [Range(0, 1_000_000)]
    public int EditedChunksKept { get; init; } = 4096;
}
