using System.Numerics;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Edits;
using PlanetarySurvival.World.Meshing;
using PlanetarySurvival.World.Terrain;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>Builds the mesh of a cube. It has its own copy of the terrain, because the client's is not thread-safe.</summary>
/// <param name="planet">The terrain without edits.</param>
/// <param name="hasFarCaves">Whether meshes above level 0 have caves. They can be half of all triangles, and few show.</param>
internal sealed class CubeMesher(Planet planet, bool hasFarCaves = true)
{
    private const int CaveMouthMetres = 8;
    private const int SkirtUnits = 2 * ChunkId.VoxelUnits;

    private readonly VoxelField _field = new(planet, chunksMax: 128) { TakesAllDeltas = true };
    private readonly ChunkMesher _mesher = new();
    private readonly BoxBounds _bounds = new();
    private readonly byte[] _delta = new byte[ChunkDelta.DeltaBytesMax];
    private readonly HashSet<(int From, int To)> _openEdges = [];
    private MeshVertex[] _vertices = [];
    private int[] _indices = [];

    public bool HasEdits(ChunkId chunk) => _field.DeltaOf(chunk) is not null;

    public void CopyEdits(ChunkId chunk, VoxelField source)
    {
        var next = 0;
        var length = source.EncodeDelta(chunk, _delta, ref next, withScenery: false);
        var outcome = _field.LoadDelta(chunk, _delta.AsSpan(0, length));
        if (outcome != DeltaOutcome.Taken)
            throw new InvalidOperationException($"The {length} bytes of edits of chunk {chunk} could not be copied: {outcome}.");
    }

    /// <summary>Returns null if the cube has no surface.</summary>
    public TerrainMesh? Build(Cube cube)
    {
        if (cube.Level == 0)
            Load(cube);
        else if (!IsNearSurface(cube))
            return null;

        MeshSize size;
        while (!TryMesh(cube, out size))
            (_vertices, _indices) = (new MeshVertex[2 * size.Vertices], new int[2 * size.Indices]);
        if (size.IsEmpty)
            return null;

        _openEdges.Clear();
        if (cube.Level > 0)
            FindOpenEdges(_indices.AsSpan(0, size.Indices));

        // Meshes live long. A collection would stop the game's thread while it copies them, so they are allocated where nothing moves.
        var vertices = GC.AllocateUninitializedArray<MeshVertex>(size.Vertices + 2 * _openEdges.Count, pinned: true);
        var indices = GC.AllocateUninitializedArray<int>(size.Indices + 6 * _openEdges.Count, pinned: true);
        _vertices.AsSpan(0, size.Vertices).CopyTo(vertices);
        _indices.AsSpan(0, size.Indices).CopyTo(indices);
        AddSkirt(vertices, indices, size, cube);
        return new TerrainMesh(cube.Origin, cube.Level, vertices, indices);
    }

    private bool TryMesh(Cube cube, out MeshSize size) => cube.Level == 0
        ? _mesher.TryMesh(_field, new ChunkId(cube.X, cube.Y, cube.Z), _vertices, _indices, out size)
        : _mesher.TryMesh(planet, cube.X, cube.Y, cube.Z, cube.Level, hasFarCaves, _vertices, _indices, out size);

    // Generating whole chunks is much faster than the field's fallback, which computes single voxels.
    private void Load(Cube cube)
    {
        foreach (var chunk in cube.Around(1).Select(near => new ChunkId(near.X, near.Y, near.Z)).Where(chunk => !_field.Want(chunk)))
        {
            var voxels = _field.Blank(chunk);
            voxels.Generate(planet);
            _field.Install(voxels);
        }
    }

    // A coarse cube samples 34³ single voxels, so bounds first exclude the sky and the deep underground with its caves.
    private bool IsNearSurface(Cube cube)
    {
        var (tape, edge) = (planet.Voxels.Tape, ChunkId.EdgeVoxels << cube.Level);
        _bounds.Find(tape, (cube.X * edge, cube.Y * edge, cube.Z * edge), edge / BoxBounds.Across, BoxBounds.Across, Output.Depth);

        // A mesh also has the faces up to one sample beyond its cube.
        var sampleMetres = (float)(ChunkId.VoxelMetres * (2 << cube.Level));
        var far = _bounds.AtMost(tape[Output.Depth], -sampleMetres) | _bounds.AtLeast(tape[Output.Depth], sampleMetres + CaveMouthMetres);
        return far != _bounds.All;
    }

    private void FindOpenEdges(ReadOnlySpan<int> indices)
    {
        for (var i = 0; i < indices.Length; i++)
        {
            var (from, to) = (indices[i], indices[i % 3 == 2 ? i - 2 : i + 1]);
            if (IsOuter(_vertices[from]) && IsOuter(_vertices[to]) && !_openEdges.Remove((to, from)))
                _openEdges.Add((from, to));
        }

        // Only the first and the last layer of cells lack faces.
        static bool IsOuter(MeshVertex vertex) => Math.Min(vertex.X, Math.Min(vertex.Y, vertex.Z)) <= 0 ||
            Math.Max(vertex.X, Math.Max(vertex.Y, vertex.Z)) >= (ChunkId.EdgeVoxels - 1) * ChunkId.VoxelUnits;
    }

    // Meshes of different levels do not join. A strip that hangs from the open edges into the rock hides the cracks.
    private void AddSkirt(MeshVertex[] vertices, int[] indices, MeshSize size, Cube cube)
    {
        var (next, index) = (size.Vertices, size.Indices);
        foreach (var (from, to) in _openEdges)
        {
            vertices[next] = Sunk(vertices[from]);
            vertices[next + 1] = Sunk(vertices[to]);
            ((ReadOnlySpan<int>)[to, from, next, to, next, next + 1]).CopyTo(indices.AsSpan(index));
            next += 2;
            index += 6;
        }

        // The skirt of a cave's ceiling would stick out of the ground above it.
        MeshVertex Sunk(MeshVertex vertex)
        {
            var up = Vector3.Normalize(cube.Origin.RelativeTo(default) + vertex.Metres * (1 << cube.Level));
            if (Vector3.Dot(vertex.Normal, up) is not > 0)
                return vertex;

            var place = new Vector3(vertex.X, vertex.Y, vertex.Z) - (vertex.Normal + up) * (SkirtUnits / 2);
            return vertex with { X = (short)place.X, Y = (short)place.Y, Z = (short)place.Z };
        }
    }
}
