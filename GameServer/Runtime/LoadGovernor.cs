using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>
/// Decides what a busy server gives up before it misses ticks: first new logins, then every second and third snapshot, and last the players
/// who walk in. Inputs are always applied at the full rate. It has no clock; the tick thread steps it, and any thread may read it.
/// </summary>
internal sealed class LoadGovernor
{
    /// <summary>So few players are not what makes a server busy. It may be compiling, or sharing its cores.</summary>
    public const int PlayersMin = 25;

    /// <summary>Logins may raise the load to this. The rest is for players who walk in or gather.</summary>
    public const double AdmissionLoad = 0.55;

    /// <summary>Above this, snapshots become rarer.</summary>
    public const double SheddingLoad = 0.75;

    /// <summary>30 Hz.</summary>
    public const int IntervalMax = 3;

    /// <summary>A change needs this long to show in the load.</summary>
    private const int SettlingTicks = ProtocolLimits.TickRate;

    private const int CalmTicks = 5 * ProtocolLimits.TickRate;

    private volatile int _interval = 1;
    private double _load;
    private int _ticksSinceChange;
    private int _calmTicks;

    /// <summary>The share of a tick's period that the tick or the send thread needs, whichever is more.</summary>
    public double Load => Volatile.Read(ref _load);

    /// <summary>Ticks between two snapshots to a client.</summary>
    public int SnapshotInterval => _interval;

    /// <summary>The load once nothing more can be shed; 0 until then. For the tick thread.</summary>
    public double Overload => _interval == IntervalMax && _ticksSinceChange == SettlingTicks ? Load : 0;

    /// <summary>Once a tick, with a load that is smoothed already.</summary>
    public void Step(double load, int players)
    {
        Volatile.Write(ref _load, load);
        _ticksSinceChange = Math.Min(_ticksSinceChange + 1, SettlingTicks);
        var isCalm = _interval > 1 && (players <= PlayersMin || load < AdmissionLoad);
        _calmTicks = isCalm ? _calmTicks + 1 : 0;
        if (load > SheddingLoad && players > PlayersMin && _interval < IntervalMax && _ticksSinceChange == SettlingTicks)
            Change(_interval + 1);
        else if (_calmTicks == CalmTicks)
            Change(_interval - 1);
    }

    /// <summary>How many more players the load allows, if each costs as much as the present ones do. A few say little, so their number may double.</summary>
    public int RoomBeside(int players)
    {
        var limit = _interval > 1 ? 0 : Math.Max(players, 1) * AdmissionLoad / Math.Max(Load, AdmissionLoad / 2);
        return Math.Max((int)Math.Max(limit, PlayersMin) - players, 0);
    }

    private void Change(int interval)
    {
        _interval = interval;
        _ticksSinceChange = _calmTicks = 0;
    }
}
