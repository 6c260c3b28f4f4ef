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

    /// <summary>What a player is taken to cost until enough have been measured: twice the cost in the survival game.</summary>
    private const double AssumedPlayerLoad = 0.004;

    /// <summary>Before the load shows what they cost, this many players may come, or as many as are there.</summary>
    private const int StepMin = 100;

    /// <summary>A server that is full stays above this, so its queue is not hurried.</summary>
    private const double FillingLoad = 0.9 * AdmissionLoad;

    /// <summary>About as many as a server can take.</summary>
    private const int FillingQueueMax = 400;

    /// <summary>A change needs this long to show in the load.</summary>
    private const int SettlingTicks = ProtocolLimits.TickRate;

    private const int CalmTicks = 5 * ProtocolLimits.TickRate;

    private volatile int _interval = 1;
    private volatile int _measuredPlayers;
    private int _sampledPlayers;
    private int _ticksSinceSample;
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
        Sample(players);
        _ticksSinceChange = Math.Min(_ticksSinceChange + 1, SettlingTicks);
        var isCalm = _interval > 1 && (players <= PlayersMin || load < AdmissionLoad);
        _calmTicks = isCalm ? _calmTicks + 1 : 0;
        if (load > SheddingLoad && players > PlayersMin && _interval < IntervalMax && _ticksSinceChange == SettlingTicks)
            Change(_interval + 1);
        else if (_calmTicks == CalmTicks)
            Change(_interval - 1);
    }

    /// <summary>How many more players the load allows, if each costs as much as the present ones do.</summary>
    public int RoomBeside(int players)
    {
        // A few players say little, so the estimate begins with some of the assumed cost.
        var load = Load;
        var playerLoad = (load + PlayersMin * AssumedPlayerLoad) / (players + PlayersMin);
        var measured = _measuredPlayers;
        var limit = _interval > 1 ? 0 : Math.Min(players + (AdmissionLoad - load) / playerLoad, measured + Math.Max(measured, StepMin));
        return Math.Max((int)Math.Max(limit, PlayersMin) - players, 0);
    }

    /// <summary>Whether a queued player waits only until those before it are measured, and should ask again in a second.</summary>
    /// <param name="position">In the login queue.</param>
    /// <param name="seats">Those that the server's hard limit leaves.</param>
    public bool HasRoomSoon(uint position, int seats) =>
        _interval == 1 && Load < FillingLoad && seats >= StepMin && position <= Math.Min(seats, FillingQueueMax);

    // A player counts as measured after half a second to a second.
    private void Sample(int players)
    {
        if (++_ticksSinceSample < SettlingTicks / 2)
            return;

        _ticksSinceSample = 0;
        _measuredPlayers = Math.Min(_sampledPlayers, players);
        _sampledPlayers = players;
    }

    private void Change(int interval)
    {
        _interval = interval;
        _ticksSinceChange = _calmTicks = 0;
    }
}
