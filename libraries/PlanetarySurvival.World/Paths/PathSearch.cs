using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Paths;

/// <summary>
/// One search at a time, which can be paused after each step: weighted A* on a grid around the start, then string pulling. An edge is
/// examined only when it leaves the queue. Nothing is allocated after the constructor.
/// </summary>
/// <param name="footing">Examines and counts the nodes.</param>
/// <param name="nodesMax">The search gives up after examining so many.</param>
/// <param name="rangeMetres">A path stays this close to its start and to its goal.</param>
internal sealed class PathSearch(Footing footing, int nodesMax, double rangeMetres)
{
    /// <summary>A longer path is cut off.</summary>
    public const int WaypointsMax = 24;

    private const double HeuristicWeight = 2;
    private const double JumpPenaltyMetres = 4;

    /// <summary>Floors above each other, such as a roof and a room, are different nodes.</summary>
    private const double StoreyMetres = 1.5;
    private const int ShortcutNodesMax = 32;

    private static readonly (int X, int Z)[] Directions = [(1, 0), (0, 1), (-1, 0), (0, -1), (1, 1), (-1, 1), (-1, -1), (1, -1)];

    private readonly List<Node> _nodes = new(nodesMax + 1);
    private readonly HashSet<int> _visited = new(nodesMax + 1);

    // An edge is a node's index times 8, plus a direction.
    private readonly PriorityQueue<int, float> _edges = new(Directions.Length * (nodesMax + 1));

    // The nodes of the path that are not waypoints yet, from the goal backwards.
    private readonly List<int> _trail = new(nodesMax + 1);
    private readonly Waypoint[] _waypoints = new Waypoint[WaypointsMax];
    private int _waypointCount;
    private SurfaceFrame _frame;
    private DoubleVector _start;

    public DoubleVector Goal { get; private set; }

    /// <summary>How many nodes this search has examined.</summary>
    public int Nodes { get; private set; }

    /// <summary>The start, and after <see cref="SearchState.Found"/> the further waypoints.</summary>
    public ReadOnlySpan<Waypoint> Path => _waypoints.AsSpan(0, _waypointCount);

    public void Begin(DoubleVector start, DoubleVector goal)
    {
        _start = start;
        Goal = goal;
        _frame = new SurfaceFrame(start);
        _nodes.Clear();
        _visited.Clear();
        _edges.Clear();
        _trail.Clear();
        _waypoints[0] = new Waypoint(start, IsJump: false);
        _waypointCount = 1;
        Nodes = 0;
        Visit(new Node(start, 0, 0, Parent: -1, Metres: 0, IsJump: false));
    }

    /// <summary>Examines one edge, or finds one waypoint. That takes fewer than 100 nodes.</summary>
    public SearchState Step()
    {
        if (_trail.Count > 0)
            return PullString();
        if (Nodes >= nodesMax)
            return SearchState.OverLimit;

        while (_edges.TryDequeue(out var edge, out _))
        {
            var (parent, direction) = Math.DivRem(edge, Directions.Length);
            if (IsVisited(_nodes[parent], Directions[direction]))
                continue;

            var before = footing.Nodes;
            Examine(parent, Directions[direction]);
            Nodes += (int)(footing.Nodes - before);
            return SearchState.Running;
        }

        return SearchState.NoWay;
    }

    private void Examine(int parent, (int X, int Z) direction)
    {
        var from = _nodes[parent];
        var steps = 1;
        var isJump = !footing.TryStep(from.Feet, _start + Offset(from.X + direction.X, from.Z + direction.Z), out var feet);
        if (isJump && !footing.TryJump(from.Feet, Offset(direction.X, direction.Z), out feet, out steps))
            return;
        if ((feet - _start).Length > rangeMetres || (feet - Goal).Length > rangeMetres)
            return;

        var metres = from.Metres + (feet - from.Feet).Length + (isJump ? JumpPenaltyMetres : 0);
        Visit(new Node(feet, from.X + steps * direction.X, from.Z + steps * direction.Z, parent, (float)metres, isJump));
    }

    private void Visit(in Node node)
    {
        if (!_visited.Add(Key(node.X, node.Z, node.Feet)))
            return;

        var index = _nodes.Count;
        _nodes.Add(node);
        if (footing.Reaches(node.Feet, Goal))
        {
            for (; index >= 0; index = _nodes[index].Parent)
                _trail.Add(index);
            return;
        }

        for (var i = 0; i < Directions.Length; i++)
        {
            if (IsVisited(node, Directions[i]))
                continue;

            var step = Offset(Directions[i].X, Directions[i].Z);
            var estimate = node.Metres + step.Length + HeuristicWeight * (Goal - node.Feet - step).Length;
            _edges.Enqueue(index * Directions.Length + i, (float)estimate);
        }
    }

    // Doubles the length of a straight shortcut until it fails.
    private SearchState PullString()
    {
        var left = _trail.Count - 1;
        if (left == 0 || _waypointCount == WaypointsMax)
            return SearchState.Found;

        var from = _nodes[_trail[left]].Feet;
        var skipped = 1;
        while (skipped < Math.Min(left, ShortcutNodesMax))
        {
            var further = Math.Min(2 * skipped, left);
            var to = _nodes[_trail[left - further]].Feet;
            if ((to - from).Length > 1.5 * further * Footing.StepMetres || !footing.CanWalk(from, to))
                break;
            skipped = further;
        }

        var next = _nodes[_trail[left - skipped]];
        _waypoints[_waypointCount++] = new Waypoint(next.Feet, next.IsJump && skipped == 1);
        _trail.RemoveRange(_trail.Count - skipped, skipped);
        return SearchState.Running;
    }

    private bool IsVisited(in Node from, (int X, int Z) direction) =>
        _visited.Contains(Key(from.X + direction.X, from.Z + direction.Z, from.Feet));

    private int Key(int x, int z, DoubleVector feet) =>
        x + (z << 10) + ((int)Math.Round((feet.Length - _start.Length) / StoreyMetres) << 20);

    private DoubleVector Offset(int x, int z) => (_frame.Right * x + _frame.Forward * z) * Footing.StepMetres;

    private readonly record struct Node(DoubleVector Feet, int X, int Z, int Parent, float Metres, bool IsJump);
}

internal enum SearchState
{
    Running,
    Found,

    /// <summary>Every place that can be reached has been examined.</summary>
    NoWay,

    /// <summary>The search has used up its nodes.</summary>
    OverLimit,
}

/// <summary>The end of one straight leg of a path, and whether that leg is a jump.</summary>
internal readonly record struct Waypoint(DoubleVector Feet, bool IsJump);
