using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.GameServer.Mesh;

// The orderly stop. Each phase ends when its work is done or its time is up.
internal partial class ServerNode
{
    private const long AnnouncingMax = 500_000;
    private const long Farewell = 500_000;
    private const long SavingMax = 4_000_000;
    private const long LeavingMax = 1_000_000;
    private const long PollEvery = 50_000;

    private readonly ILogger _departureLogger = loggers.CreateLogger("PlanetarySurvival.GameServer.Mesh.Departure");
    private long _phaseEnd;
    private long _drainEnd;
    private bool _hadRegions;
    private bool _hasLeft;

    public NodePhase Phase { get; private set; }

    /// <summary>Whether this server asks for its regions to be moved away. Any thread may read it.</summary>
    public bool IsDraining { get => field || Phase != NodePhase.Running; set; }

    /// <summary>
    /// To have given a region up is not enough: with a slow leader the next owner acts seconds later. The map says when, by naming another
    /// replica or none. A replica also stays until its owner can do without it (rule T8).
    /// </summary>
    private bool IsAboutToBeRelieved => inbox.Map.Servers.Any(server => server.Ready && server.Name != _self.Server) &&
        (simulation.Status.Regions.Count > 0 || inbox.Map.Regions.Any(region =>
            region.OwnerIncarnation == simulation.Context.Incarnation || region.ReplicaIncarnation == simulation.Context.Incarnation));

    /// <summary>The process was asked to stop.</summary>
    public void Stop(long now) => Stop(now, (long)options.DrainingMax.TotalMicroseconds);

    private void Stop(long now, long drainingMax)
    {
        if (Phase != NodePhase.Running)
            return;

        simulation.BeginStop(StopPhase.Draining);
        _hadRegions = simulation.Status.Regions.Count > 0;
        _drainEnd = now + drainingMax;
        LogDraining(_departureLogger, simulation.Status.Regions.Count);
        Enter(NodePhase.Announcing, Math.Min(_drainEnd, now + AnnouncingMax));
    }

    /// <summary>The answer to <see cref="EndTicks"/>.</summary>
    public void TicksEnded(long now)
    {
        if (Phase >= NodePhase.Failing)
            return;

        Invariant.Holds(Phase == NodePhase.LastTick, "a server releases all its leases only after its last tick (L4)");
        _hasLeft = !IsRegistered;
        _awaited.Clear();
        Enter(NodePhase.Leaving, now + LeavingMax);
    }

    private void Depart()
    {
        if (Phase == NodePhase.Running)
            return;

        var status = simulation.Status;
        _nextStep = Math.Min(_nextStep, _now + PollEvery);
        if (Ends(NodePhase.Announcing, inbox.Map.Server(_self.Server) is not { Ready: true }))
            Enter(NodePhase.Draining, _drainEnd);
        if (Ends(NodePhase.Draining, !IsAboutToBeRelieved))
            Enter(NodePhase.Farewell, _hadRegions && status.Regions.Count == 0 ? Math.Min(_drainEnd, _now + Farewell) : _now);
        if (Ends(NodePhase.Farewell, isDone: false))
        {
            simulation.BeginStop(StopPhase.Closing);
            Enter(NodePhase.Saving, _now + SavingMax);
        }

        if (Ends(NodePhase.Saving, status.IsClosed))
            Enter(NodePhase.LastTick, request: new EndTicks());
        if (Ends(NodePhase.Failing, _isFaultReported))
            Enter(NodePhase.Ended, request: new Exit());
        if (Ends(NodePhase.Leaving, _hasLeft))
        {
            LogLeft(_departureLogger, status.Regions.Count, status.IsClosed, _hasLeft);
            Enter(NodePhase.Ended, request: new Exit());
        }
    }

    private bool Ends(NodePhase phase, bool isDone) => Phase == phase && (isDone || IsDue(_phaseEnd));

    private void Enter(NodePhase phase, long end = 0, NodeRequest? request = null)
    {
        Invariant.Holds(phase > Phase, "a departure never goes back");
        Phase = phase;
        _phaseEnd = end;
        if (request is not null)
            Requests.Enqueue(request);
    }

    [LoggerMessage(2420, LogLevel.Information, "Shutdown requested. Waiting for {Regions} regions to migrate to other servers.")]
    private static partial void LogDraining(ILogger logger, int regions);

    [LoggerMessage(2421, LogLevel.Information,
        "Shutting down with {Regions} regions remaining; players saved: {Saved}, regions released: {Released}.")]
    private static partial void LogLeft(ILogger logger, int regions, bool saved, bool released);
}

/// <summary>How far a server's departure has come.</summary>
internal enum NodePhase
{
    Running,

    /// <summary>It waits for a map that shows it as draining. That map includes every failover to it that was planned before.</summary>
    Announcing,
    Draining,

    /// <summary>Clients hear from the next owner some ticks later. A connection that ended earlier would be a lost session.</summary>
    Farewell,
    Saving,
    LastTick,

    /// <summary>It releases what is left. If no leader takes that in time, the coordinators find out by themselves.</summary>
    Leaving,

    /// <summary>Its tick threw and left half a state, so it saves and releases nothing.</summary>
    Failing,
    Ended,
}
