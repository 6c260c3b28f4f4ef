using PlanetarySurvival.World.Paths;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Paths;

/// <summary>Lets a pack share one search: its result holds for each walker with the same goal that can walk straight to its path.</summary>
internal sealed class RecentSearches(Footing footing)
{
    private const int Count = 32;
    private const uint PathTicks = 5 * ProtocolLimits.TickRate;
    private const double SameGoalMetres = 2;
    private const double JoinMetresMax = 24;

    private readonly SearchResult[] _results = [.. Enumerable.Range(0, Count).Select(_ => new SearchResult())];
    private int _next;

    public SearchResult Add(PathSearch search, SearchState state, uint tick)
    {
        var result = _results[_next];
        _next = (_next + 1) % Count;
        result.State = state;
        result.Goal = search.Goal;
        result.Tick = tick;
        result.UntilTick = tick + (state == SearchState.Found ? PathTicks : Route.RetryTicksAfter(search.Nodes));
        result.Path.Clear();
        result.Path.AddRange(search.Path);
        return result;
    }

    /// <summary>Finds a result for a walker, and the waypoint at which it joins. A walker never gets a path twice.</summary>
    public (SearchResult Result, int Waypoint)? Find(Route route, DoubleVector feet, DoubleVector goal, uint tick)
    {
        var (nearest, row, metres) = (default(SearchResult), 0, JoinMetresMax);
        foreach (var result in _results)
        {
            if (tick >= result.UntilTick || result.Tick <= route.PathTick || (result.Goal - goal).Length > SameGoalMetres)
                continue;

            for (var i = 0; i < result.Path.Count; i++)
            {
                if ((result.Path[i].Feet - feet).Length is var distance && distance < metres)
                {
                    nearest = result;
                    row = i;
                    metres = distance;
                }
            }
        }

        return nearest is null ? null
            : row + 1 < nearest.Path.Count && footing.CanWalk(feet, nearest.Path[row + 1].Feet) ? (nearest, row + 1)
            : footing.CanWalk(feet, nearest.Path[row].Feet) ? (nearest, row)
            : null;
    }
}

internal sealed class SearchResult
{
    public SearchState State { get; set; }

    public DoubleVector Goal { get; set; }

    public uint Tick { get; set; }

    public uint UntilTick { get; set; }

    /// <summary>See <see cref="PathSearch.Path"/>.</summary>
    public List<Waypoint> Path { get; } = new(PathSearch.WaypointsMax);
}
