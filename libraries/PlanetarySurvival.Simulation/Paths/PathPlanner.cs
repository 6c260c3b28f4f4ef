using System.Runtime.InteropServices;
using PlanetarySurvival.World.Paths;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Paths;

/// <summary>
/// Runs a server's searches on a budget of nodes per tick. Short and long searches have a lane each, with half of the budget and what the
/// other leaves, so a detour round a corner never waits for a hopeless search.
/// </summary>
internal sealed class PathPlanner(TickContext context, Footing footing)
{
    public const int NodesPerTick = 400;

    private const int ShortNodesMax = 400;

    /// <summary>A blocked walker trusts a new path for so long, because its look ahead can disagree with the search.</summary>
    private const uint TrustedTicks = 18;

    private readonly Lane _short = new(footing, ShortNodesMax);
    private readonly Lane _long = new(footing, GameContext.PathNodesMax);

    /// <summary>Enters a walker that wants a search for this tick, if it is due.</summary>
    public void Offer(Route route, DoubleVector feet)
    {
        if (route.Search is not null)
            return;

        if (context.Tick >= route.ShortSearchTick)
            _short.Queue.Add(route, feet, route.ShortSearchTick);
        if (route.WantsLongSearch && context.Tick >= route.LongSearchTick)
            _long.Queue.Add(route, feet, route.LongSearchTick);
    }

    public void Step()
    {
        var spare = Run(_short, NodesPerTick / 2);
        spare = Run(_long, NodesPerTick / 2 + spare);
        Run(_short, spare);
        _short.Queue.Clear();
        _long.Queue.Clear();
    }

    // Returns the nodes that are left. The last step may overdraw, which the next tick pays for.
    private int Run(Lane lane, int nodes)
    {
        nodes -= lane.Debt;
        while (nodes > 0)
        {
            var before = footing.Nodes;
            if (lane.Route is not null)
                Advance(lane, lane.Route);
            else if (lane.Queue.Take() is var (route, feet))
                Begin(lane, route, feet);
            else
                break;

            var spent = (int)(footing.Nodes - before);
            lane.Queue.Charge(spent);
            nodes -= spent;
        }

        lane.Debt = Math.Max(0, -nodes);
        return Math.Max(0, nodes);
    }

    private void Begin(Lane lane, Route route, DoubleVector feet)
    {
        var goal = footing.FloorOf(route.Goal);
        route.BeginSearch(lane.Search);
        if (footing.IsSealedBetween(feet, goal))
        {
            route.Fail(context.Tick, retryTick: context.Tick + Route.RetryTicksAfter(nodes: 0));
        }
        else if (footing.Reaches(footing.Walk(feet, goal), goal))
        {
            Follow(route, []);
        }
        else if (!TryShare(lane, route, feet, goal))
        {
            lane.Search.Begin(feet, goal);
            lane.Route = route;
        }
    }

    // A walker that has failed already runs short searches of its own, which notice a nearby door sooner.
    private bool TryShare(Lane lane, Route route, DoubleVector feet, DoubleVector goal)
    {
        if ((lane == _long || !route.HasFailed) && _long.Recent.Find(route, feet, goal, context.Tick) is { } ofLong)
            Conclude(_long, route, ofLong.Result, ofLong.Waypoint);
        else if (lane == _short && _short.Recent.Find(route, feet, goal, context.Tick) is { } ofShort)
            Conclude(_short, route, ofShort.Result, ofShort.Waypoint);
        else
            return false;
        return true;
    }

    private void Advance(Lane lane, Route route)
    {
        if (route.Search == lane.Search && !route.IsActive(context.Tick))
            route.DropSearch();

        if (route.Search != lane.Search)
            lane.Route = null;
        else if (lane.Search.Step() is not SearchState.Running and var state)
            Conclude(lane, route, lane.Recent.Add(lane.Search, state, context.Tick), waypoint: 0);
    }

    private void Conclude(Lane lane, Route route, SearchResult result, int waypoint)
    {
        if (result.State == SearchState.Found)
        {
            Follow(route, CollectionsMarshal.AsSpan(result.Path)[waypoint..]);
            route.PathTick = result.Tick;
        }
        else if (result.State == SearchState.OverLimit && lane == _short)
        {
            route.Escalate(context.Tick);
        }
        else
        {
            route.Fail(context.Tick, retryTick: result.UntilTick);
        }
    }

    private void Follow(Route route, ReadOnlySpan<Waypoint> path)
    {
        route.Follow(path, context.Tick);
        if (route.Blocks.Count > 0)
            route.LookTick = context.Tick + TrustedTicks;
    }

    private sealed class Lane(Footing footing, int nodesMax)
    {
        public PathSearch Search { get; } = new(footing, nodesMax, GameContext.RangeMetresMax);

        public SearchQueue Queue { get; } = new();

        public RecentSearches Recent { get; } = new(footing);

        /// <summary>Whom the search runs for.</summary>
        public Route? Route { get; set; }

        public int Debt { get; set; }
    }
}
