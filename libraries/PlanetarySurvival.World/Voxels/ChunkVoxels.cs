using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World.Voxels;

/// <summary>
/// The voxels of one chunk. A worker generates them off the tick thread and hands them to one <see cref="VoxelField"/>, which then owns them exclusively.
/// </summary>
public sealed class ChunkVoxels
{
    /// <summary>Creates a chunk filled with air.</summary>
    public ChunkVoxels(ChunkId id)
    {
        Id = id;
        Array.Fill(Density, VoxelDensity.Min);
    }

    /// <summary>The chunk's id.</summary>
    public ChunkId Id { get; private set; }

    /// <summary>The densities in <see cref="VoxelDensity"/> units; voxel (i, j, k) of the chunk is at i + 32 j + 1024 k.</summary>
    public sbyte[] Density { get; } = new sbyte[ChunkId.Voxels];

    /// <summary>The <see cref="Contracts.Players.Material"/> values, in the same order.</summary>
    public byte[] Material { get; } = new byte[ChunkId.Voxels];

    /// <summary>Generates a new chunk without edits.</summary>
    public static ChunkVoxels Generate(Planet planet, ChunkId id)
    {
        var voxels = new ChunkVoxels(id);
        voxels.Generate(planet);
        return voxels;
    }

    /// <summary>Overwrites all voxels with the generated terrain, without edits. Does not allocate.</summary>
    public void Generate(Planet planet) => planet.Generate(Id, Density, Material);

    /// <summary>Where a voxel of the lattice stands in the arrays of its chunk.</summary>
    internal static int IndexOf(int x, int y, int z) => (x & 31) | ((y & 31) << 5) | ((z & 31) << 10);

    /// <summary>Gives the arrays to another chunk. Their content stays until it is generated.</summary>
    internal void Rename(ChunkId id) => Id = id;
}
