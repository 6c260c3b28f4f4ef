using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// Adds up the time for which players got no ticks, by its cause: long ticks that computed for a region (rule F9), or else the machine
/// (rule F7). While most ticks fill their periods, that is load, which counts as neither. One thread adds, and any may read.
/// </summary>
internal sealed class LostTime
{
    private const double Period = 1e6 / ProtocolLimits.TickRate;

    /// <summary>Ticks that are this late are caught up, or were grouped on an idle server.</summary>
    private const long Slack = 60_000;

    private const double BusyMax = 0.7;

    /// <summary>A process that gets less of a core during a long tick is stopped, throttled or starved, wherever the tick stands.</summary>
    private const double ComputingMin = 0.25;

    private readonly BusyShare _busy = new();
    private long? _firstAt;
    private double _dueAt;
    private long _processorTime;
    private long _ticking;
    private long _lost;
    private long _costly;
    private ulong _costlyRegion;
    private ulong _costlyPlayer;

    // The part of the present lateness that is due to long ticks in regions.
    private long _explained;

    public ulong TickingMilliseconds => (ulong)Volatile.Read(ref _ticking) / 1000;

    /// <summary>Lost to the machine.</summary>
    public ulong LostMilliseconds => (ulong)Volatile.Read(ref _lost) / 1000;

    /// <summary>Lost to regions.</summary>
    public ulong CostlyMilliseconds => (ulong)Volatile.Read(ref _costly) / 1000;

    /// <summary>The packed region that last cost ticks; 0 if none has.</summary>
    public ulong CostlyRegion => Volatile.Read(ref _costlyRegion);

    /// <summary>The player in that region whom the tick worked for; 0 if none.</summary>
    public ulong CostlyPlayer => Volatile.Read(ref _costlyPlayer);

    /// <summary>Notes a tick, in microseconds. The processor time is the total of the process at the tick's end.</summary>
    public void Add(long began, long ended, long processorTime, in TickCost cost)
    {
        var took = ended - began;
        var isCostly = took > Period && 2 * cost.InRegions >= took && processorTime - _processorTime >= ComputingMin * took;
        _processorTime = processorTime;
        _busy.Add(took);
        _dueAt = _firstAt is null ? began : _dueAt + Period;
        Volatile.Write(ref _ticking, ended - (_firstAt ??= began));

        var late = Math.Max(0, ended - (long)_dueAt);
        _explained = Math.Min(_explained + (isCostly ? took : 0), late);
        if (late - Slack is not (> 0 and var lost))
            return;

        var costly = Math.Min(lost, _explained);
        _explained -= costly;
        _dueAt += lost;
        if (_busy.Value >= BusyMax)
            return;

        if (isCostly)
        {
            Volatile.Write(ref _costlyRegion, cost.Slowest.Region);
            Volatile.Write(ref _costlyPlayer, cost.Slowest.Player);
        }

        Volatile.Write(ref _costly, _costly + costly);
        Volatile.Write(ref _lost, _lost + lost - costly);
    }
}
