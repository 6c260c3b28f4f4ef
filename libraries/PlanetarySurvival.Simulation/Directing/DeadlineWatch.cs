using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulation.Directing;

/// <summary>
/// Wakes the inactive regions in which something is due (rule G8). Each saved row has its <see cref="WakeTime"/>, and the owner
/// of the map's first region goes through those that are due, a page at a time.
/// </summary>
internal sealed class DeadlineWatch(ServerWorld world)
{
    /// <summary>
    /// The regions that are active for their deadlines alone. Others wait their turn, so that players find room in the map.
    /// </summary>
    public const int AwakeMax = 128;

    /// <summary>For each page. Loading them is the work of a tick.</summary>
    private const int WakingMax = 4;

    private const uint TicksPerPage = 2 * ProtocolLimits.TickRate;

    /// <summary>A little longer than a region stays active by default.</summary>
    private const uint AwakeTicks = 70 * ProtocolLimits.TickRate;

    /// <summary>The time to find a region and open it.</summary>
    private static readonly TimeSpan Lead = TimeSpan.FromSeconds(10);

    private readonly Dictionary<RegionId, uint> _dueTicks = [];
    private uint _askedTick;
    private RegionId _last;

    /// <summary>The regions of the last page.</summary>
    public List<RegionId> Wanted { get; } = [];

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

    public void Loaded(IReadOnlyList<RegionId> cells)
    {
        foreach (var (region, tick) in _dueTicks)
        {
            if (world.Tick - tick > AwakeTicks)
                _dueTicks.Remove(region);
        }

        Wanted.Clear();
        var waking = 0;
        foreach (var cell in cells)
        {
            var region = cell.Around(0);
            if (!_dueTicks.ContainsKey(region) && world.Map.RegionAround(cell) is null)
            {
                if (++waking > WakingMax || _dueTicks.Count >= AwakeMax)
                    return;

                _dueTicks[region] = world.Tick;
            }

            _last = cell;
            if (!_dueTicks.ContainsKey(region))
                continue;

            _dueTicks[region] = world.Tick;
            Wanted.Add(region);
        }

        _last = cells.Count < DeadlinePage.CellsMax ? default : _last;
    }
}
