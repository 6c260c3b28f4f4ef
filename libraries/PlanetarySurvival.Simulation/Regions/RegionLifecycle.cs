namespace PlanetarySurvival.Simulation.Regions;

/// <summary>The phases of an owned region: it loads, runs, may quiesce for a split or merge, and closes its log before it is released.</summary>
internal sealed class RegionLifecycle(OwnedRegion region, TickContext context)
{
    /// <summary>A migration waits this long for the actions across the region's borders.</summary>
    public const uint WindDownTicksMax = ProtocolLimits.TickRate;

    private RegionClosure? _refusal;

    public uint AssignedTick { get; } = context.Tick;

    /// <summary>Why it is isolated, or why the last load was refused; null once the region is loaded.</summary>
    public RegionClosure? Closure => HeldFor is { IsSuspect: false } ? new(ClosureReason.Isolated, HeldFor.Detail) : _refusal;

    /// <summary>Why the region neither loads nor runs (rule F3); null if it may.</summary>
    public Isolation? HeldFor { get; set; }

    /// <summary>For how many ticks under a lease its suspects may still wait for this server's regions to get replicas.</summary>
    public int ProbationTicks { get; set; } = ProtocolLimits.TickRate;

    /// <summary>Whether it is about to close its log, and takes no new actions across its borders.</summary>
    public bool IsWindingDown => IsQuiescing || IsLogClosed ||
        (region.View.Moving && context.Tick - SuccessorReady?.SinceTick < WindDownTicksMax);

    public bool IsLoaded { get; private set; }

    /// <summary>Whether it was loaded and its log open when this tick began, and its log has not been closed since.</summary>
    public bool IsRunning { get; private set; }

    /// <summary>No player or rolling item drop starts a transfer, because the region is about to be split or merged.</summary>
    public bool IsQuiescing { get; private set; }

    public uint QuiescingSinceTick { get; private set; }

    /// <summary>The earliest tick of the next attempt to quiesce.</summary>
    public uint QuiesceAgainTick { get; private set; }

    /// <summary>The last log entry is written: the region's state no longer changes.</summary>
    public bool IsLogClosed { get; private set; }

    public uint LogClosedTick { get; private set; }

    /// <summary>The region may get no next owner, because the server stops or the region is split or merged: its checkpoint must need no journal.</summary>
    public bool NeedsFinalCheckpoint { get; set; }

    /// <summary>When the target of its migration began to say that it is ready, and when it last did; null if it has not.</summary>
    public (uint SinceTick, uint LastTick)? SuccessorReady { get; set; }

    public void BeginTick() => IsRunning = IsLoaded && !IsLogClosed && HeldFor is null;

    /// <summary>The region stays closed, for a reason that an operator should know.</summary>
    public void Refuse(RegionClosure closure) => _refusal = closure;

    public void CompleteLoad() => (IsLoaded, _refusal) = (true, null);

    public void BeginQuiescing() => (IsQuiescing, QuiescingSinceTick) = (true, context.Tick);

    public void EndQuiescing() => IsQuiescing = false;

    public void PostponeQuiescing(uint ticks) => (IsQuiescing, QuiesceAgainTick) = (false, context.Tick + ticks);

    public void CloseLog()
    {
        region.Log.Sealed();
        (IsLogClosed, LogClosedTick) = (true, context.Tick);
        region.BeginTick(context.Now);
    }

    /// <summary>The region stays. A new entry tells the replica so, which would otherwise expect to be promoted.</summary>
    public void ReopenLog()
    {
        if (IsLogClosed)
            region.Log.Saved(region.Durability.DatabaseNumber);
        IsLogClosed = NeedsFinalCheckpoint = false;
    }
}
