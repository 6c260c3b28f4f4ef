using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Client.Meshes;

/// <summary>
/// The steps from the cubes that are shown to the leaves of the level-of-detail octree around a position. A step replaces cubes with
/// others that fill the same space, so the terrain is never missing or drawn twice. It removes up to eight meshes, and adds up to 15.
/// </summary>
/// <param name="shown">The cubes with their meshes. The caller applies each step to it before asking for the next.</param>
/// <param name="range">The distances.</param>
internal sealed class MeshPlan(Dictionary<Cube, TerrainMesh?> shown, TerrainRange range)
{
    private const int Children = 8;

    // Steps with a lower priority value make the ground under the player.
    private const double UrgentMetres = 10;

    private readonly HashSet<Cube> _leaves = [];

    // Cubes that are shown and too coarse.
    private readonly PriorityQueue<Cube, double> _splits = new();

    // Leaves where nothing is shown.
    private readonly PriorityQueue<Cube, double> _fills = new();

    // Leaves where finer cubes are shown, and those cubes.
    private readonly PriorityQueue<Cube, double> _merges = new();
    private readonly Dictionary<Cube, List<Cube>> _parts = [];

    private WorldPosition _centre;
    private int _turn;

    /// <summary>Shown cubes beyond the view distance. They need no replacement, so they are no steps.</summary>
    public Queue<Cube> OutOfView { get; } = [];

    public bool HasSteps => ChangesLevels || _fills.Count > 0;

    public bool ChangesLevels => _splits.Count + _merges.Count > 0;

    public void MoveTo(WorldPosition centre)
    {
        _centre = centre;
        _leaves.Clear();
        _splits.Clear();
        _fills.Clear();
        _merges.Clear();
        _parts.Clear();
        OutOfView.Clear();
        foreach (var root in range.RootsAround(centre))
            FindLeaves(root);

        foreach (var cube in shown.Keys)
        {
            if (!_leaves.Contains(cube))
                PlanOutdated(cube);
        }

        foreach (var leaf in _leaves)
        {
            if (_parts.ContainsKey(leaf))
                _merges.Enqueue(leaf, leaf.DistanceMetres(centre));
            else if (!IsCovered(leaf))
                _fills.Enqueue(leaf, leaf.DistanceMetres(centre));
        }
    }

    /// <summary>Takes the next step. There must be one.</summary>
    public (Cube[] Old, Cube[] New) Next()
    {
        var queue = NextQueue();
        var cube = queue.Dequeue();
        return queue == _splits ? Split(cube) : queue == _merges ? Merge(cube) : ([], [cube]);
    }

    private void FindLeaves(Cube cube)
    {
        if (!IsInView(cube))
            return;

        if (!IsTooCoarse(cube))
        {
            _leaves.Add(cube);
            return;
        }

        for (var i = 0; i < Children; i++)
            FindLeaves(cube.Child(i));
    }

    private void PlanOutdated(Cube cube)
    {
        for (var level = cube.Level + 1; level <= range.RootLevel; level++)
        {
            var ancestor = cube.Ancestor(level);
            if (_leaves.Contains(ancestor))
            {
                if (!_parts.TryGetValue(ancestor, out var parts))
                    _parts[ancestor] = parts = [];
                parts.Add(cube);
                return;
            }
        }

        if (IsInView(cube))
            PlanSplit(cube);
        else
            OutOfView.Enqueue(cube);
    }

    // The priority is the distance relative to the size, as with a screen-space error. So the cubes around the player come first.
    private void PlanSplit(Cube cube) => _splits.Enqueue(cube, cube.DistanceMetres(_centre) / (1 << cube.Level - 1));

    private PriorityQueue<Cube, double> NextQueue()
    {
        // A player who keeps teleporting always has urgent steps, and would leave ever more fine cubes behind.
        if (_merges.Count > 0 && shown.Count - OutOfView.Count > _leaves.Count * 3 / 2)
            return _merges;
        if (IsUrgent(_splits))
            return _splits;
        if (IsUrgent(_fills))
            return _fills;

        // The kinds take turns, so that a fast player's splits starve neither the horizon nor the merges behind.
        while (true)
        {
            _turn = (_turn + 1) % 3;
            var queue = _turn == 0 ? _splits : _turn == 1 ? _fills : _merges;
            if (queue.Count > 0)
                return queue;
        }

        static bool IsUrgent(PriorityQueue<Cube, double> queue) => queue.TryPeek(out _, out var metres) && metres < UrgentMetres;
    }

    private (Cube[] Old, Cube[] New) Split(Cube cube)
    {
        // A mesh of the child that has the player would be replaced by the next step.
        var underfoot = Cube.Of(ChunkId.At(_centre));
        Cube[] parts = [.. PartsOf(cube).SelectMany(child => child.Level > 0 && child.Contains(underfoot) ? PartsOf(child) : [child])];
        foreach (var part in parts.Where(IsTooCoarse))
            PlanSplit(part);
        return ([cube], parts);

        IEnumerable<Cube> PartsOf(Cube whole) => Enumerable.Range(0, Children).Select(whole.Child).Where(IsInView);
    }

    // If a leaf would replace too many meshes at once, the fullest cube inside it is merged first.
    private (Cube[] Old, Cube[] New) Merge(Cube leaf)
    {
        var parts = _parts[leaf];
        var target = leaf;
        while (MeshesIn(target) > Children)
            target = Enumerable.Range(0, Children).Select(target.Child).MaxBy(MeshesIn);

        Cube[] old = [.. parts.Where(target.Contains)];
        if (target != leaf)
        {
            parts.RemoveAll(target.Contains);
            parts.Add(target);
            _merges.Enqueue(leaf, leaf.DistanceMetres(_centre));
        }

        return (old, [target]);

        int MeshesIn(Cube cube) => parts.Count(part => cube.Contains(part) && shown[part] is not null);
    }

    private bool IsCovered(Cube cube)
    {
        for (var level = cube.Level; level <= range.RootLevel; level++)
        {
            if (shown.ContainsKey(cube.Ancestor(level)))
                return true;
        }

        return false;
    }

    private bool IsInView(Cube cube) => cube.DistanceMetres(_centre) <= range.ViewMetres;

    private bool IsTooCoarse(Cube cube) => cube.Level > 0 && cube.DistanceMetres(_centre) <= range.SplitMetres(cube.Level);
}
