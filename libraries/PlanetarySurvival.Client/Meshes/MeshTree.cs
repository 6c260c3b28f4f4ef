using System.Diagnostics;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Meshing;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>The level-of-detail octree around a position: which cubes are shown, and which to replace next. Use it on one thread at a time.</summary>
internal sealed class MeshTree(Planet planet, int detailMetres, int viewMetres)
{
    // New edits wait for the current slice of work.
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(20);

    private readonly int _rootLevel = Math.Clamp((int)Math.Ceiling(Math.Log2((double)viewMetres / detailMetres)), 0, ChunkMesher.LevelMax);
    private readonly CubeMesher _mesher = new(planet);
    private readonly Dictionary<Cube, TerrainMesh?> _shown = [];

    // Built, and waiting for the rest of their replacement.
    private readonly Dictionary<Cube, TerrainMesh?> _built = [];
    private readonly HashSet<Cube> _edited = [];
    private readonly Queue<(Cube[] Old, Cube[] New)> _replacements = [];
    private bool _hasMoved;

    public WorldPosition? Centre { get; private set; }

    public bool HasWork => _hasMoved || _edited.Count > 0 || _replacements.Count > 0;

    public void Edit(ChunkId chunk, VoxelField source)
    {
        _mesher.CopyEdits(chunk, source);
        _built.Remove(Cube.Of(chunk));
        if (_shown.ContainsKey(Cube.Of(chunk)))
            _edited.Add(Cube.Of(chunk));
    }

    public void MoveTo(WorldPosition centre, VoxelField source)
    {
        (Centre, _hasMoved) = (centre, true);

        // Edits that are older than this tree raised no event for it. Full resolution ends two chunks after the distance, and a mesh reads one more.
        foreach (var cube in Cube.Of(ChunkId.At(centre)).Around(detailMetres / ChunkId.EdgeMetres + 4))
        {
            var chunk = new ChunkId(cube.X, cube.Y, cube.Z);
            if (source.DeltaOf(chunk) is not null && !_mesher.HasEdits(chunk))
                Edit(chunk, source);
        }
    }

    /// <summary>Rebuilds all edited chunks or, if there are none, works on the nearest replacements until the time slice ends.</summary>
    public MeshChanges Work()
    {
        var (began, changes) = (Stopwatch.GetTimestamp(), new MeshChanges([], []));
        if (_hasMoved)
            Plan(Centre!.Value);
        _hasMoved = false;

        Cube[] edited = [.. _edited];
        _edited.Clear();
        foreach (var cube in edited)
            _built[cube] = _mesher.Build(cube);
        Replace(edited, edited, changes);

        while (edited.Length == 0 && _replacements.TryPeek(out var next) && Stopwatch.GetElapsedTime(began) < Slice)
        {
            if (Array.FindIndex(next.New, cube => !_built.ContainsKey(cube)) is >= 0 and var index)
                _built[next.New[index]] = _mesher.Build(next.New[index]);
            else
                Replace(_replacements.Dequeue().Old, next.New, changes);
        }

        return changes;
    }

    // Cubes that overlap change together, so the terrain is never missing or drawn twice.
    private void Plan(WorldPosition centre)
    {
        var roots = Cube.Of(ChunkId.At(centre)).Ancestor(_rootLevel).Around(viewMetres / (ChunkId.EdgeMetres << _rootLevel) + 1);
        var wanted = roots.SelectMany(root => Leaves(root, centre)).ToHashSet();
        var (outdated, missing) = (_shown.Keys.Except(wanted).ToLookup(Outermost), wanted.Except(_shown.Keys).ToLookup(Outermost));

        foreach (var cube in _built.Keys.Except(wanted).ToList())
            _built.Remove(cube);

        _replacements.Clear();
        foreach (var cube in outdated.Concat(missing).Select(group => group.Key).Distinct().OrderBy(cube => cube.DistanceMetres(centre)))
            _replacements.Enqueue(([.. outdated[cube]], [.. missing[cube]]));

        Cube Outermost(Cube cube) => Enumerable.Range(cube.Level, _rootLevel - cube.Level + 1).Select(cube.Ancestor)
            .Last(ancestor => wanted.Contains(ancestor) || _shown.ContainsKey(ancestor));
    }

    private IEnumerable<Cube> Leaves(Cube cube, WorldPosition centre)
    {
        var metres = cube.DistanceMetres(centre);
        return metres > viewMetres ? []
            : cube.Level == 0 || metres > detailMetres << cube.Level - 1 ? [cube]
            : Enumerable.Range(0, 8).SelectMany(index => Leaves(cube.Child(index), centre));
    }

    private void Replace(Cube[] outdated, Cube[] missing, MeshChanges changes)
    {
        foreach (var cube in outdated)
        {
            if (_shown.Remove(cube, out var mesh) && mesh is not null)
                changes.Removed.Add(mesh);
        }

        foreach (var cube in missing)
        {
            _built.Remove(cube, out var mesh);
            _shown[cube] = mesh;
            if (mesh is not null)
                changes.Added.Add(mesh);
        }
    }
}

/// <summary>Meshes to remove and to add in the same frame.</summary>
internal sealed record MeshChanges(List<TerrainMesh> Removed, List<TerrainMesh> Added);
