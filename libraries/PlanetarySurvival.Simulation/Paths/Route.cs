using PlanetarySurvival.World.Paths;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Paths;

/// <summary>
/// A walker's goal and path. None of it is logged or transferred, and the gait in the walker's record has no speed meanwhile. So a walker
/// that loses its route stops.
/// </summary>
internal sealed class Route
{
    /// <summary>A goal that moves further between two calls is a new one.</summary>
    private const double SameGoalMetres = 4;

    /// <summary>A failure holds for goals this close to the one that was searched for.</summary>
    private const double FailureMetres = 8;

    /// <summary>A walker that is blocked this often in one place has no way, whatever the searches find.</summary>
    private const int BlocksMax = 4;

    private const uint RetryTicks = ProtocolLimits.TickRate;

    /// <summary>A failed search waits one more tick for so many nodes: seven seconds after the largest.</summary>
    private const uint NodesPerRetryTick = 32;

    private readonly Waypoint[] _path = new Waypoint[PathSearch.WaypointsMax];
    private int _next;
    private int _count;
    private uint _untilTick;
    private bool _isChecked;

    public RouteMode Mode { get; set; }

    public DoubleVector Goal { get; private set; }

    /// <summary>Where the goal was when the last search began.</summary>
    public DoubleVector SearchedGoal { get; private set; }

    public double MetresPerSecond { get; private set; }

    /// <summary>The present speed, in the unit of a gait.</summary>
    public sbyte Forward { get; set; }

    /// <summary>Whether a search has failed, and none has succeeded since.</summary>
    public bool HasFailed { get; private set; }

    public bool WantsSearch { get; private set; }

    /// <summary>Whether a short search has used up its nodes.</summary>
    public bool WantsLongSearch { get; private set; }

    /// <summary>The earliest tick of the next short search.</summary>
    public uint ShortSearchTick { get; private set; }

    /// <summary>The earliest tick of the next long search.</summary>
    public uint LongSearchTick { get; private set; }

    /// <summary>The search that runs for this route.</summary>
    public PathSearch? Search { get; private set; }

    /// <summary>When the last path that it has followed was found.</summary>
    public uint PathTick { get; set; }

    public Waypoint Waypoint => _path[_next];

    /// <summary>The speed of the jump to <see cref="Waypoint"/>; null before the take-off.</summary>
    public double? JumpMetresPerSecond { get; set; }

    /// <summary>When the walker next looks ahead.</summary>
    public uint LookTick { get; set; }

    /// <summary>Where and when its progress was last measured.</summary>
    public (DoubleVector Feet, uint Tick) Progress { get; set; }

    /// <summary>Where the walker was last blocked, and how often it has been there.</summary>
    public (DoubleVector Feet, int Count) Blocks { get; set; }

    public static uint RetryTicksAfter(int nodes) => RetryTicks + (uint)nodes / NodesPerRetryTick;

    public bool IsActive(uint tick) => tick < _untilTick;

    public PathStatus StatusFor(DoubleVector feet, DoubleVector goal, uint tick) =>
        IsNew(goal, tick) ? PathStatus.Searching
        : Mode == RouteMode.Arrived && Footing.Level(feet, goal).Length <= Footing.ArrivalMetres ? PathStatus.Arrived
        : HasFailed || Blocks.Count >= BlocksMax ? PathStatus.NoWay
        : Mode == RouteMode.Waiting || !_isChecked ? PathStatus.Searching
        : PathStatus.Walking;

    public void Order(DoubleVector goal, double metresPerSecond, uint tick)
    {
        // The whole line is checked first. Otherwise a walker whose detour crosses a border would turn back there.
        if (IsNew(goal, tick))
        {
            Resolve(RouteMode.Straight, tick);
            _isChecked = false;
            Blocks = default;
            LookTick = tick;
            AskForSearch(tick);
        }

        Goal = goal;
        MetresPerSecond = metresPerSecond;
        _untilTick = tick + GameContext.WalkSecondsMax * ProtocolLimits.TickRate;
    }

    public void End() => _untilTick = 0;

    public void AskForSearch(uint tick)
    {
        if (!WantsSearch)
            ShortSearchTick = tick;
        WantsSearch = true;
    }

    /// <summary>Stops a walker that cannot go on as planned.</summary>
    public void Block(DoubleVector feet, uint tick)
    {
        Blocks = (Blocks.Count == 0 ? feet : Blocks.Feet, Blocks.Count + 1);
        Mode = RouteMode.Waiting;
        AskForSearch(Blocks.Count >= BlocksMax ? tick + RetryTicks : tick);
    }

    public void BeginSearch(PathSearch search)
    {
        Search = search;
        SearchedGoal = Goal;
        Mode = RouteMode.Waiting;
    }

    /// <summary>Walks to the first waypoint of a path and follows it, or takes the straight line if it is empty.</summary>
    public void Follow(ReadOnlySpan<Waypoint> path, uint tick)
    {
        Resolve(path.IsEmpty ? RouteMode.Straight : RouteMode.Path, tick);
        path.CopyTo(_path);
        _path[0] = _path[0] with { IsJump = false };
        _count = path.Length;
        _next = 0;
    }

    public void PassWaypoint(uint tick)
    {
        JumpMetresPerSecond = null;
        if (++_next < _count)
            return;

        Mode = RouteMode.Straight;
        AskForSearch(tick);
    }

    public void Arrive(uint tick)
    {
        Resolve(RouteMode.Arrived, tick);
        Blocks = default;
    }

    /// <summary>Short searches go on while it waits for a long one, because the way may become easy.</summary>
    public void Escalate(uint tick)
    {
        if (!WantsLongSearch)
            LongSearchTick = Math.Max(LongSearchTick, tick);
        WantsLongSearch = true;
        ShortSearchTick = tick + RetryTicks;
        Search = null;
    }

    public void Fail(uint tick, uint retryTick)
    {
        HasFailed = true;
        WantsLongSearch = false;
        ShortSearchTick = tick + RetryTicks;
        LongSearchTick = Math.Max(LongSearchTick, retryTick);
        Search = null;
    }

    /// <summary>Gives up a search whose walker no longer wants it.</summary>
    public void DropSearch() => Search = null;

    // A recent failure outlasts the route, so that stopping and starting does not repeat the search. A search that is
    // under way is finished, or a goal that keeps leaping would never get one.
    private bool IsNew(DoubleVector goal, uint tick) => HasFailed
        ? (goal - SearchedGoal).Length > FailureMetres || (!IsActive(tick) && tick >= LongSearchTick)
        : !IsActive(tick) || ((goal - Goal).Length > SameGoalMetres && Search is null && !WantsLongSearch);

    private void Resolve(RouteMode mode, uint tick)
    {
        Mode = mode;
        HasFailed = false;
        _isChecked = true;
        WantsSearch = false;
        WantsLongSearch = false;
        LongSearchTick = 0;
        Search = null;
        JumpMetresPerSecond = null;
        Progress = (default, tick);
    }
}

internal enum RouteMode
{
    /// <summary>The walker heads for the goal.</summary>
    Straight,

    /// <summary>The walker heads for the next waypoint.</summary>
    Path,

    /// <summary>The walker stands until a search succeeds.</summary>
    Waiting,

    Arrived,
}
