using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Runtime;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// Adds up the time for which players got no ticks because the process was not running (rule F7). While the ticks themselves fill their
/// periods, that is load, which would follow the players to any server. One thread adds, and any may read.
/// </summary>
internal sealed class LostTime
{
    private const double Period = 1e6 / ProtocolLimits.TickRate;

    /// <summary>Ticks that are this late are caught up, or were grouped on an idle server.</summary>
    private const long Slack = 60_000;

    private const double BusyMax = 0.7;

    private readonly BusyShare _busy = new();
    private long? _firstAt;
    private double _dueAt;
    private long _ticking;
    private long _lost;

    public ulong TickingMilliseconds => (ulong)Volatile.Read(ref _ticking) / 1000;

    public ulong LostMilliseconds => (ulong)Volatile.Read(ref _lost) / 1000;

    /// <summary>Notes a tick, in microseconds.</summary>
    public void Add(long began, long ended)
    {
        _busy.Add(ended - began);
        _dueAt = _firstAt is null ? began : _dueAt + Period;
        Volatile.Write(ref _ticking, ended - (_firstAt ??= began));
        if (ended - Slack - (long)_dueAt is not (> 0 and var lost))
            return;

        _dueAt += lost;
        if (_busy.Value < BusyMax)
            Volatile.Write(ref _lost, _lost + lost);
    }
}
