using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Meshing;

/// <summary>
/// Builds the render mesh of a chunk with surface nets. Meshes of adjacent chunks join without cracks: their boundary vertices are bit-identical, and every
/// face belongs to exactly one chunk. An instance holds 430 kB of working memory and allocates nothing further. Use one per thread.
/// </summary>
/// <remarks>
/// Each face surrounds a lattice edge between rock and air, and belongs to the chunk of the edge's lower voxel. A chunk's mesh therefore extends from up to one
/// cell below its minimum voxel to just below the next chunk's minimum voxel, and <em>an all-air chunk can have faces on its upper sides</em>, where its
/// neighbour begins with rock. A chunk's mesh depends on its own voxels and on the nearest layer of its 26 neighbours.
/// </remarks>
public sealed class ChunkMesher
{
    /// <summary>The maximum vertex count: four in each of 33³ cells, for a checkerboard of rock and air. A typical meadow chunk has 1,200.</summary>
    public const int VerticesMax = 4 * 33 * 33 * 33;

    /// <summary>The maximum index count: six triangles for each of 33³ cells, also for a checkerboard. A typical meadow chunk has 6,500.</summary>
    public const int IndicesMax = 6 * 3 * 33 * 33 * 33;

    /// <summary>The coarsest level of detail, which samples every 1024th voxel.</summary>
    public const int LevelMax = 10;

    private readonly VoxelBlock _block = new();
    private readonly ulong[] _rows = new ulong[SurfaceNet.Rows];
    private readonly ulong[] _cells = new ulong[SurfaceNet.CellsKept];

    /// <summary>Builds the full-resolution mesh of a chunk, including edits.</summary>
    /// <param name="field">The terrain; no other thread may use it during the call. Voxels of chunks that are not loaded are computed on demand.</param>
    /// <param name="chunk">The chunk; <c>default</c> gives an empty mesh.</param>
    /// <param name="vertices">Receives the vertices.</param>
    /// <param name="indices">Receives three indices per triangle, counterclockwise as seen from the air.</param>
    /// <param name="size">The size of the whole mesh, even if it did not fit; at most <see cref="VerticesMax"/> and <see cref="IndicesMax"/>.</param>
    /// <returns>False if the buffers are too small. Their contents are then invalid, and <paramref name="size"/> gives the required sizes.</returns>
    public bool TryMesh(VoxelField field, ChunkId chunk, Span<MeshVertex> vertices, Span<int> indices, out MeshSize size)
    {
        ArgumentNullException.ThrowIfNull(field);
        size = !chunk.IsNone && _block.TryGather(field, chunk) ? SurfaceNet.Make(_block, _rows, _cells, vertices, indices) : default;
        _block.Release();
        return size.Vertices <= vertices.Length && size.Indices <= indices.Length;
    }

    /// <summary>
    /// Builds a level-of-detail mesh of a cube with 32 * 2^level voxels per edge, for distant terrain. It samples every 2^level-th voxel, locates the surface
    /// between samples by bisection, and ignores edits. Cubes of the same level join without cracks; cubes of different levels do not.
    /// </summary>
    /// <param name="planet">The planet.</param>
    /// <param name="x">The cube's x coordinate in edge lengths: its minimum voxel has x = 32 * 2^level * <paramref name="x"/>.</param>
    /// <param name="y">The cube's y coordinate.</param>
    /// <param name="z">The cube's z coordinate.</param>
    /// <param name="level">0 to <see cref="LevelMax"/>; vertices are in units of 2^level / 1024 m.</param>
    /// <param name="vertices">Receives the vertices. Above level 1 their normals are approximate, because densities encode at most two metres.</param>
    /// <param name="indices">Receives three indices per triangle, counterclockwise as seen from the air.</param>
    /// <param name="size">The size of the whole mesh, even if it did not fit.</param>
    /// <returns>False if the buffers are too small for the mesh.</returns>
    /// <exception cref="ArgumentOutOfRangeException">The level or a coordinate is out of range.</exception>
    public bool TryMesh(
        Planet planet, int x, int y, int z, int level, Span<MeshVertex> vertices, Span<int> indices, out MeshSize size) =>
        TryMesh(planet, x, y, z, level, hasCaves: true, vertices, indices, out size);

    /// <summary>The same, optionally with all caves filled with rock.</summary>
    internal bool TryMesh(
        Planet planet, int x, int y, int z, int level, bool hasCaves, Span<MeshVertex> vertices, Span<int> indices, out MeshSize size)
    {
        ArgumentNullException.ThrowIfNull(planet);
        ArgumentOutOfRangeException.ThrowIfNegative(level);
        ArgumentOutOfRangeException.ThrowIfGreaterThan(level, LevelMax);
        var limit = ChunkId.CoordinateLimit >> level;
        if (x < -limit || x >= limit || y < -limit || y >= limit || z < -limit || z >= limit)
            throw new ArgumentOutOfRangeException(nameof(x), $"Cube {x},{y},{z} is out of range: level {level} coordinates are {-limit} to {limit - 1}.");

        _block.Gather(planet, x, y, z, level, hasCaves);
        size = SurfaceNet.Make(_block, _rows, _cells, vertices, indices);
        _block.Release();
        return size.Vertices <= vertices.Length && size.Indices <= indices.Length;
    }
}
