namespace PlanetarySurvival.World.Meshing;

/// <summary>The buffer sizes that a mesh requires.</summary>
/// <param name="Vertices">The number of vertices, at most <see cref="ChunkMesher.VerticesMax"/>.</param>
/// <param name="Indices">The number of indices, three per triangle, at most <see cref="ChunkMesher.IndicesMax"/>.</param>
public readonly record struct MeshSize(int Vertices, int Indices)
{
    /// <summary>Whether there is nothing to draw.</summary>
    public bool IsEmpty => Indices == 0;

    /// <summary>The number of triangles.</summary>
    public int Triangles => Indices / 3;
}
