using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Directing;

/// <summary>
/// Wakes the inactive regions in which something is due (rule G8). Each saved row has its <see cref="WakeTime"/>, and the owner
/// of the map's first region goes through those that are due, a page at a time. The planner decides how many are active.
/// </summary>
internal sealed class DeadlineWatch(ServerWorld world)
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
        if (world.Tick - _askedTick < TicksPerPage)
            return null;

        _askedTick = world.Tick;
        if (world.Game is not null && world.Map.Regions is [var first, ..] && first.OwnerIncarnation == world.Incarnation)
            return new((world.Date + Lead).ToUnixTimeMilliseconds(), (world.RunningTime + Lead).ToUnixTimeMilliseconds(), _last);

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
            var isInactive = world.Map.RegionAround(cell) is null;
            if (Wanted.Add(cell.Around(0)) && isInactive && ++waking == WakingMax)
                return;

            if (waking == 0)
                _last = cell;
        }

        if (waking == 0 && cells.Count < DeadlinePage.CellsMax)
            _last = default;
    }
}
