namespace PlanetarySurvival.World.Terrain;

/// <summary>The classification of a chunk before its voxels are generated.</summary>
public enum ChunkKind : byte
{
    /// <summary>The chunk may contain a surface and must be generated.</summary>
    Mixed = 0,

    /// <summary>Every voxel is air with the density <see cref="VoxelDensity.Min"/>.</summary>
    Air = 1,

    /// <summary>Every voxel is rock with the density <see cref="VoxelDensity.Max"/>.</summary>
    Rock = 2,
}
