using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.State;

/// <summary>The phases of an owned region: it loads, runs, may quiesce for a split or merge, and closes its log before it is released.</summary>
internal sealed class RegionLifecycle(OwnedRegion region, ServerWorld world)
{
    /// <summary>A migration waits this long for the actions across the region's borders.</summary>
    public const uint WindDownTicksMax = ProtocolLimits.TickRate;

    private RegionClosure? _refusal;

    public uint AssignedTick { get; } = world.Tick;

    /// <summary>The previous owner, until the takeover has been reported.</summary>
    public Inheritance? PreviousOwner { get; set; }

    /// <summary>The earliest tick of the next load from the database; null while one is in flight or none is needed.</summary>
    public uint? LoadAtTick { get; set; }

    /// <summary>Loaded terrain edits that are still being applied.</summary>
    public GroundArrival? LoadingTerrain { get; private set; }

    /// <summary>The replica that the region is loading from. If the region is lost meanwhile, this is still its only state here.</summary>
    public Replica? LoadingReplica { get; private set; }

    /// <summary>Why it is isolated, or why the last load was refused; null once the region is loaded.</summary>
    public RegionClosure? Closure => HeldFor is { IsSuspect: false } ? new(ClosureReason.Isolated, HeldFor.Detail) : _refusal;

    /// <summary>Why the region neither loads nor runs (rule F3); null if it may.</summary>
    public Isolation? HeldFor { get; set; }

    /// <summary>The replica that it will load from when it is no longer held, and has its turn.</summary>
    public Replica? HeldReplica { get; set; }

    /// <summary>For how many ticks under a lease its suspects may still wait for this server's regions to get replicas.</summary>
    public int ProbationTicks { get; set; } = ProtocolLimits.TickRate;

    /// <summary>Whether it is about to close its log, and takes no new actions across its borders.</summary>
    public bool IsWindingDown => IsQuiescing || IsLogClosed ||
        (region.View.Moving && world.Tick - SuccessorReady?.SinceTick < WindDownTicksMax);

    public bool IsLoaded { get; private set; }

    /// <summary>Whether it will open from a replica shortly, without the database.</summary>
    public bool IsBeingPromoted => Closure is null && (LoadingReplica ?? HeldReplica) is not null;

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

    public void BeginLoad(GroundArrival terrain, Replica? replica = null) => (LoadingTerrain, LoadingReplica) = (terrain, replica ?? LoadingReplica);

    public void FailLoad(RegionClosure? closure, uint retryTicks) =>
        (_refusal, LoadAtTick) = (closure ?? _refusal, world.Tick + retryTicks);

    public void DiscardTerrain() => LoadingTerrain = null;

    public void CompleteLoad() => (IsLoaded, LoadingTerrain, LoadingReplica, _refusal) = (true, null, null, null);

    public void BeginQuiescing() => (IsQuiescing, QuiescingSinceTick) = (true, world.Tick);

    public void EndQuiescing() => IsQuiescing = false;

    public void PostponeQuiescing(uint ticks) => (IsQuiescing, QuiesceAgainTick) = (false, world.Tick + ticks);

    public void CloseLog()
    {
        region.Log.Sealed();
        (IsLogClosed, LogClosedTick) = (true, world.Tick);
        region.BeginTick(world.Now);
    }

    /// <summary>The region stays. A new entry tells the replica so, which would otherwise expect to be promoted.</summary>
    public void ReopenLog()
    {
        if (IsLogClosed)
            region.Log.Saved(region.Durability.DatabaseNumber);
        IsLogClosed = NeedsFinalCheckpoint = false;
    }
}

/// <summary>
/// A region's previous owner, the tick at which the map reassigned the region, the tick of that owner's last log frame, and whether it gave the region up
/// for a migration.
/// </summary>
internal readonly record struct Inheritance(string Server, uint GivenTick, uint? HeardTick, bool HasReleased);
