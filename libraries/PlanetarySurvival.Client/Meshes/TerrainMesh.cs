using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Meshing;

namespace PlanetarySurvival.Client;

/// <summary>The render mesh of one cube of terrain, from <see cref="TerrainMeshes"/>. It is immutable and never empty, and any thread may read it.</summary>
public sealed class TerrainMesh
{
    internal TerrainMesh(WorldPosition origin, int level, MeshVertex[] vertices, int[] indices) =>
        (Origin, Level, Vertices, Indices) = (origin, level, vertices, indices);

    /// <summary>The cube's minimum corner. Place the mesh at <c>Origin.RelativeTo(client.Origin)</c>.</summary>
    public WorldPosition Origin { get; }

    /// <summary>The level of detail: 0 is one chunk with its edits, and each further level doubles the cube's edge and ignores edits.</summary>
    public int Level { get; }

    /// <summary>The factor from <see cref="MeshVertex.Metres"/> to metres: 2 to the power of <see cref="Level"/>.</summary>
    public int Scale => 1 << Level;

    /// <summary>The vertices, relative to <see cref="Origin"/>.</summary>
    public ReadOnlyMemory<MeshVertex> Vertices { get; }

    /// <summary>Three indices per triangle, with the winding of <see cref="ChunkMesher"/>.</summary>
    public ReadOnlyMemory<int> Indices { get; }
}
