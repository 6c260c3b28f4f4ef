using PlanetarySurvival.Contracts.Space;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

// A tick that hangs or throws (rule F2), and what the leader makes of this server (rules F6, F7).
internal partial class ServerNode
{
    private const long StalledAfter = 300_000;
    private const long HungAfter = 2_000_000;
    private const long ExitAfter = 10_000_000;

    private readonly LostTime _lostTime = new();
    private volatile Wire.Exclusion? _exclusion;
    private long _watchedTick;
    private long _stalledFor;
    private Wire.TickFault? _fault;
    private bool _isFaultReported;

    /// <summary>A tick at a breakpoint does not hang.</summary>
    public bool IsDebugged { get; set; }

    public string Build { get; set; } = "";

    /// <summary>Why the leader has excluded this server's build; null if it has not. Any thread may read it.</summary>
    public string? BuildProblem => _exclusion is { Reason: Wire.ExclusionReason.BadBuild } exclusion ? exclusion.Evidence : null;

    /// <summary>The tick threw. The process ends when a leader knows where.</summary>
    public void TickFailed(long now)
    {
        if (Phase >= NodePhase.Failing)
            return;

        NoteFault(hangs: false);
        Enter(NodePhase.Failing, IsRegistered ? now + LeavingMax : now);
    }

    /// <summary>A pause of the whole process, as for a garbage collection, counts only as one interval between steps.</summary>
    private void WatchTick(long sinceLastStep)
    {
        var tick = Volatile.Read(ref _tickedAt);
        if (tick < 0 || Phase > NodePhase.LastTick)
            return;

        _stalledFor = tick != _watchedTick || IsDebugged ? 0 : _stalledFor + Math.Min(sinceLastStep, CalmInterval + Interval);
        _watchedTick = tick;
        if (_stalledFor == 0 && _fault is not null)
        {
            _fault = null;
            LogResumed(_logger);
        }
        else if (_stalledFor >= HungAfter && _fault is null)
        {
            NoteFault(hangs: true);
        }
        else if (_stalledFor >= ExitAfter)
        {
            LogGivenUp(_logger, ExitAfter / 1_000_000);
            Enter(NodePhase.Ended, request: new Exit(IsTickHung: true));
        }
    }

    private void NoteExclusion(Wire.Exclusion? exclusion)
    {
        if (exclusion is not null && exclusion.Reason != _exclusion?.Reason)
            LogExcluded(_logger, exclusion.Reason, exclusion.Evidence);
        _exclusion = exclusion;
    }

    private void NoteFault(bool hangs)
    {
        var place = simulation.Context.Trail.Place;
        _fault = new Wire.TickFault { Region = place.Region, Player = place.Player, Place = simulation.Describe(place), Hangs = hangs };
        _isFaultReported = false;
        var region = RegionId.TryUnpack(place.Region, out var id) ? id.ToString() : "none";
        LogFault(_logger, hangs ? "hangs" : "failed", _fault.Place, region, place.Player == 0 ? "none" : $"{place.Player:x16}");
    }

    [LoggerMessage(2146, LogLevel.Critical, "The tick {Fault} in {Place}; region {Region}, player {Player}. Its regions fail over.")]
    private static partial void LogFault(ILogger logger, string fault, string place, string region, string player);

    [LoggerMessage(2139, LogLevel.Warning, "The leader has excluded this server ({Reason}). {Evidence}")]
    private static partial void LogExcluded(ILogger logger, Wire.ExclusionReason reason, string evidence);

    [LoggerMessage(2147, LogLevel.Warning, "The tick has resumed, and this server sends heartbeats again.")]
    private static partial void LogResumed(ILogger logger);

    [LoggerMessage(2148, LogLevel.Critical, "The tick has hung for {Seconds} s. This process exits and must be restarted.")]
    private static partial void LogGivenUp(ILogger logger, long seconds);
}
