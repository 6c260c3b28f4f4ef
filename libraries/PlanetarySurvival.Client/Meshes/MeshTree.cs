using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>Builds the meshes that edits and a <see cref="MeshPlan"/> call for, in slices. Use it on one thread at a time.</summary>
internal sealed class MeshTree
{
    // New edits wait for the current slice of work. Finished ones wait for a shorter one, without which digging would stop all else.
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(20);
    private static readonly TimeSpan SliceAfterEdits = TimeSpan.FromMilliseconds(4);

    private readonly Dictionary<Cube, TerrainMesh?> _shown = [];
    private readonly HashSet<Cube> _edited = [];
    private readonly CubeMesher _mesher;
    private readonly MeshPlan _plan;
    private readonly TimeProvider _time;
    private readonly int _detailMetres;
    private readonly Queue<TerrainMesh> _foreign;
    private bool _hasMoved;

    /// <summary>Begins with no cubes. It removes the foreign meshes, which are those of the previous planet, in their order.</summary>
    public MeshTree(Planet planet, TerrainRange range, IEnumerable<TerrainMesh> foreign, TimeProvider time)
    {
        _time = time;
        _mesher = new CubeMesher(planet, hasFarCaves: !range.IsStandalone);
        _plan = new MeshPlan(_shown, range);
        Budget = range.IsStandalone ? new EyeBudget(planet) : null;
        _detailMetres = range.DetailMetres;
        _foreign = new Queue<TerrainMesh>(foreign);
    }

    public WorldPosition? Centre { get; private set; }

    public EyeBudget? Budget { get; }

    public bool HasWork => _hasMoved || _edited.Count > 0 || _plan.HasSteps || _plan.OutOfView.Count > 0 || _foreign.Count > 0;

    public void Edit(ChunkId chunk, VoxelField source)
    {
        _mesher.CopyEdits(chunk, source);
        if (_shown.ContainsKey(Cube.Of(chunk)))
            _edited.Add(Cube.Of(chunk));
    }

    public void MoveTo(WorldPosition centre, VoxelField source)
    {
        Centre = centre;
        _hasMoved = true;

        // Edits that are older than this tree raised no event for it. Full resolution ends two chunks after the distance, and a mesh reads
        // one more.
        foreach (var cube in Cube.Of(ChunkId.At(centre)).Around(_detailMetres / ChunkId.EdgeMetres + 4))
        {
            var chunk = new ChunkId(cube.X, cube.Y, cube.Z);
            if (source.DeltaOf(chunk) is { Voxels: > 0 } && !_mesher.HasEdits(chunk))
                Edit(chunk, source);
        }
    }

    /// <summary>Rebuilds all edited chunks, and then follows the plan until the slice ends or a frame is full.</summary>
    public List<MeshChange> Work(int meshesPerFrame)
    {
        if (_hasMoved)
            _plan.MoveTo(Centre!.Value);
        _hasMoved = false;

        var changes = new List<MeshChange>();
        var slice = _edited.Count > 0 ? SliceAfterEdits : Slice;
        while (_edited.Count > 0)
        {
            var group = TakeTouchingEdits();
            Replace(group, group, changes);
        }

        var began = _time.GetTimestamp();
        var meshes = 0;
        while (_plan.HasSteps && meshes < meshesPerFrame)
        {
            var step = _plan.Next();
            meshes += Replace(step.Old, step.New, changes);
            if (_time.GetElapsedTime(began) >= slice || Array.Exists(step.New, IsUnderfoot))
                break;
        }

        // At least as many leave as have come, so that far teleports accumulate nothing.
        RemoveUnneeded(Math.Max(meshes, meshesPerFrame), changes);
        return Budget?.Filter(changes, Centre!.Value, isSettled: !_plan.ChangesLevels) ?? changes;
    }

    // Such a chunk does not wait for the rest of its slice.
    private bool IsUnderfoot(Cube cube) => cube.Level == 0 && cube.DistanceMetres(Centre!.Value) < 1 && _shown[cube] is not null;

    // Neighbours share the vertices of their border, so they change together. The nearest come first.
    private Cube[] TakeTouchingEdits()
    {
        List<Cube> group = [_edited.MinBy(cube => cube.DistanceMetres(Centre!.Value))];
        _edited.Remove(group[0]);
        for (var i = 0; i < group.Count; i++)
            group.AddRange(group[i].Around(1).Where(_edited.Remove));
        return [.. group];
    }

    // Returns how much of a frame's limit the change takes.
    private int Replace(Cube[] outdated, Cube[] missing, List<MeshChange> changes)
    {
        var change = new MeshChange([], []);
        foreach (var cube in outdated)
        {
            if (_shown.Remove(cube, out var mesh) && mesh is not null)
                change.Removed.Enqueue(mesh);
        }

        foreach (var cube in missing)
        {
            if ((_shown[cube] = _mesher.Build(cube)) is { } mesh)
                change.Added.Enqueue(mesh);
        }

        var meshes = Math.Max(change.Removed.Count, change.Added.Count);
        if (meshes > 0)
            changes.Add(change);
        return meshes;
    }

    private void RemoveUnneeded(int meshesMax, List<MeshChange> changes)
    {
        var meshes = 0;
        for (; meshes < meshesMax && _foreign.TryDequeue(out var mesh); meshes++)
            changes.Add(new MeshChange(new([mesh]), []));
        while (meshes < meshesMax && _plan.OutOfView.TryDequeue(out var cube))
            meshes += Replace([cube], [], changes);
    }
}
