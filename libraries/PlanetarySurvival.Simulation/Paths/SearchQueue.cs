using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Paths;

/// <summary>
/// The walkers that want a search in this tick. Start-time fair queuing gives the area of each goal an equal share of the nodes, so a crowd
/// that is after one goal has the share of a single walker. Within an area, the oldest request is first.
/// </summary>
internal sealed class SearchQueue
{
    private const double AreaMetres = 16;
    private const int Areas = 1024;

    private readonly List<(Route Route, DoubleVector Feet, int Area, uint SinceTick)> _requests = new(SimulationOptions.EntitiesPerRegionMax);
    private readonly long[] _finishes = new long[Areas];
    private long _virtualTime;
    private int _area;

    public void Add(Route route, DoubleVector feet, uint sinceTick)
    {
        var area = (Index(route.Goal.X) + 37 * Index(route.Goal.Z) + 499 * Index(route.Goal.Y)) & (Areas - 1);
        _requests.Add((route, feet, area, sinceTick));

        static int Index(double metres) => (int)Math.Floor(metres / AreaMetres);
    }

    public (Route Route, DoubleVector Feet)? Take()
    {
        var (row, first) = (-1, (Start: long.MaxValue, Since: uint.MaxValue));
        for (var i = 0; i < _requests.Count; i++)
        {
            var rank = (Math.Max(_finishes[_requests[i].Area], _virtualTime), _requests[i].SinceTick);
            if (rank.CompareTo(first) < 0 && _requests[i].Route is { WantsSearch: true, Search: null })
                (row, first) = (i, rank);
        }

        if (row < 0)
            return null;

        var request = _requests[row];
        _requests[row] = _requests[^1];
        _requests.RemoveAt(_requests.Count - 1);
        _area = request.Area;
        _virtualTime = first.Start;
        _finishes[_area] = first.Start;
        return (request.Route, request.Feet);
    }

    /// <summary>Counts nodes against the area of the request that was taken last.</summary>
    public void Charge(int nodes) => _finishes[_area] += nodes;

    public void Clear() => _requests.Clear();
}
