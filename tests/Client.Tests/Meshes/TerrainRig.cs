using System.Numerics;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Client.Meshes;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client.Tests.Meshes;

/// <summary>The parts of <see cref="TerrainMeshes"/> without a client or a thread: each frame has at most one slice of work.</summary>
internal sealed class TerrainRig
{
    private static readonly TimeSpan StepTime = TimeSpan.FromMilliseconds(3);

    private readonly MeshScene _scene;
    private readonly MeshTree _tree;
    private readonly VoxelField _field;

    public TerrainRig(Planet planet, TerrainRange range, List<TerrainMesh>? foreign = null)
    {
        _field = new VoxelField(planet, chunksMax: 128);
        _tree = new MeshTree(planet, range, foreign ?? [], new FakeTimeProvider { AutoAdvanceAmount = StepTime });
        _scene = new MeshScene(mesh => Added.Add(mesh), mesh => Removed.Add(mesh));
    }

    public IReadOnlyCollection<TerrainMesh> Meshes => _scene.Meshes;

    /// <summary>In the last frame.</summary>
    public List<TerrainMesh> Added { get; } = [];

    /// <summary>In the last frame.</summary>
    public List<TerrainMesh> Removed { get; } = [];

    public float? BudgetEndMetres => _tree.Budget?.EndMetres;

    public bool IsComplete => !_tree.HasWork && _scene.ChangesWaiting == 0;

    /// <summary>The distance is in metres at level 0, and doubles with each level.</summary>
    public static bool HasVertexNear(TerrainMesh mesh, WorldPosition place, float metres = 1)
    {
        var local = place.RelativeTo(mesh.Origin) / mesh.Scale;
        foreach (var vertex in mesh.Vertices.Span)
        {
            if (Vector3.Distance(vertex.Metres, local) < metres)
                return true;
        }

        return false;
    }

    public bool ShowsGroundAt(WorldPosition place) => Meshes.Any(mesh => mesh.Level == 0 && HasVertexNear(mesh, place));

    public void MoveTo(WorldPosition place) => _tree.MoveTo(place, _field);

    public void Edit(ChunkId chunk) => _tree.Edit(chunk, _field);

    public void Frame(int meshesMax = TerrainMeshes.DefaultMeshesPerUpdate)
    {
        Added.Clear();
        Removed.Clear();
        if (_scene.ChangesWaiting <= 1)
            _scene.Enqueue(_tree.Work(meshesMax));
        _scene.ShowFrame(meshesMax, TerrainMeshes.DefaultVerticesPerUpdate);
    }

    public void CompleteAt(WorldPosition place)
    {
        MoveTo(place);
        while (!IsComplete)
            Frame();
    }
}
