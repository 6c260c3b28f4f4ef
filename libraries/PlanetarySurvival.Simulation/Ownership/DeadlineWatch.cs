using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// Wakes the inactive regions in which something is due (rule G8). Each saved row has its <see cref="WakeTime"/>, and the owner
/// of the map's first region goes through those that are due, a page at a time. The planner decides how many are active.
/// </summary>
internal sealed class DeadlineWatch(TickContext context)
{
    /// <summary>For each page. Loading them is the work of a tick.</summary>
    private const int WakingMax = 4;

    private const uint TicksPerPage = 2 * ProtocolLimits.TickRate;

    /// <summary>The time to find a region and open it.</summary>
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(10);

    private uint _askedTick;
    private RegionId _last;

    /// <summary>The regions of the last page.</summary>
    public HashSet<RegionId> Wanted { get; } = [];

    /// <summary>What the next poll is to read; null for nothing.</summary>
    public DeadlinePage? NextPage()
    {
        if (context.Tick - _askedTick < TicksPerPage)
            return null;

        _askedTick = context.Tick;
        if (context.Game is not null && context.Map.Regions is [var first, ..] && first.OwnerIncarnation == context.Incarnation)
            return new((context.Date + Lead).ToUnixTimeMilliseconds(), (context.RunningTime + Lead).ToUnixTimeMilliseconds(), _last);

        Wanted.Clear();
        return null;
    }

    /// <summary>The next page begins at the first inactive region, so that its wish keeps its place in the planner's queue.</summary>
    public void Loaded(IReadOnlyList<RegionId> cells)
    {
        Wanted.Clear();
        var waking = 0;
        foreach (var cell in cells)
        {
            var isInactive = context.Map.RegionAround(cell) is null;
            if (Wanted.Add(cell.Around(0)) && isInactive && ++waking == WakingMax)
                return;

            if (waking == 0)
                _last = cell;
        }

        if (waking == 0 && cells.Count < DeadlinePage.CellsMax)
            _last = default;
    }
}

/// <summary>Asks for the cells of the rows that are due by a time, in the order of their ids as signed numbers.</summary>
/// <param name="DueBy">The world's time, in milliseconds since 1970.</param>
/// <param name="ExpiredBy">The running time.</param>
/// <param name="After">The last cell of the previous page; none for the first.</param>
internal readonly record struct DeadlinePage(long DueBy, long ExpiredBy, RegionId After)
{
    public const int CellsMax = 64;

    public long AfterKey => After.IsNone ? long.MinValue : (long)After.Packed;
}
