namespace PlanetarySurvival.Simulation.Regions;

internal enum RegionPhase : byte
{
    Loading,
    Open,

    /// <summary>The region runs, but starts no transfer of its own accord, because it is about to be split or merged.</summary>
    Quiescing,

    /// <summary>The log is closed for that split or merge.</summary>
    Settling,

    /// <summary>The log is closed for a migration, or because the server stops.</summary>
    Closed,
}

/// <summary>The phase of an owned region, and whether it may run. In any phase, it may be held or lose its lease.</summary>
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

    /// <summary>Whether the region is about to close its log, and takes no new actions across its borders.</summary>
    public bool IsWindingDown => IsQuiescing || IsLogClosed ||
        (region.View.Moving && context.Tick - SuccessorReady?.SinceTick < WindDownTicksMax);

    public RegionPhase Phase { get; private set; }

    public bool IsLoaded => Phase != RegionPhase.Loading;

    /// <summary>Whether the region was loaded and its log open when this tick began, and its log has not been closed since.</summary>
    public bool IsRunning { get; private set; }

    public bool IsQuiescing => Phase is RegionPhase.Quiescing or RegionPhase.Settling;

    public uint QuiescingSinceTick { get; private set; }

    /// <summary>The earliest tick of the next attempt to quiesce.</summary>
    public uint QuiesceAgainTick { get; set; }

    /// <summary>The last log entry is written: the region's state no longer changes.</summary>
    public bool IsLogClosed => Phase is RegionPhase.Settling or RegionPhase.Closed;

    public uint LogClosedTick { get; private set; }

    /// <summary>The region may get no next owner, because the server stops or the region is split or merged: its checkpoint must need no journal.</summary>
    public bool NeedsFinalCheckpoint { get; set; }

    /// <summary>When the target of its migration began to say that it is ready, and when it last did; null if it has not.</summary>
    public (uint SinceTick, uint LastTick)? SuccessorReady { get; set; }

    public void BeginTick() => IsRunning = IsLoaded && !IsLogClosed && HeldFor is null;

    /// <summary>The region stays closed, for a reason that an operator should know.</summary>
    public void Refuse(RegionClosure closure) => _refusal = closure;

    /// <exception cref="InvalidOperationException">No region goes from its phase to that one.</exception>
    public void Enter(RegionPhase next)
    {
        switch (Phase, next)
        {
            case (RegionPhase.Loading, RegionPhase.Open):
                _refusal = null;
                break;
            case (RegionPhase.Open, RegionPhase.Quiescing):
                QuiescingSinceTick = context.Tick;
                break;
            case (RegionPhase.Open or RegionPhase.Quiescing, RegionPhase.Closed) or (RegionPhase.Quiescing, RegionPhase.Settling):
                region.Log.Sealed();
                LogClosedTick = context.Tick;
                Phase = next;
                region.BeginTick(context.Now);
                break;
            case (RegionPhase.Settling or RegionPhase.Closed, RegionPhase.Open):
                // A new entry tells the replica that the region stays. It would otherwise expect to be promoted.
                region.Log.Saved(region.Durability.DatabaseNumber);
                NeedsFinalCheckpoint = false;
                break;
            case (RegionPhase.Quiescing, RegionPhase.Open) or (RegionPhase.Settling, RegionPhase.Closed):
            case var _ when next == Phase:
                break;
            default:
                throw new InvalidOperationException($"Region {region.Id} cannot go from {Phase} to {next}.");
        }

        Phase = next;
    }
}
