using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// Releases regions on purpose: it closes the log, and releases the lease once everything is durable elsewhere. Before a split or merge, a
/// region has no open transfer and a complete checkpoint. Most migrations use <see cref="MigrationSource"/> instead.
/// </summary>
internal sealed class RegionHandOver(TickContext context, OwnedRegions regions, SaveSchedule saves, DatabaseWatch database)
{
    /// <summary>A region that cannot be settled within a second and a half, since a neighbour or the database does not answer, plays on.</summary>
    private const uint SettleTicksMax = 3 * ProtocolLimits.TickRate / 2;

    /// <summary>Then it is tried again after ten seconds.</summary>
    private const uint SettleAgainTicks = 10 * ProtocolLimits.TickRate;

    private readonly List<OwnedRegion> _group = new(8);

    public void Step()
    {
        foreach (var region in regions.Due)
        {
            if (region.Lease.HasEnded)
                continue;

            if (context.StopPhase == StopPhase.Closing)
                Close(region);
            else if (region.View.IsSplitting)
                Settle(region.Id, isWhole: true);
            else if (region.View.IsMerging && region.Id == region.Id.Parent.Child(0))
                Settle(region.Id.Parent, isWhole: false);
            else if (!region.View.IsMerging)
                Move(region);
        }
    }

    private void Move(OwnedRegion region)
    {
        var (lifecycle, durability) = (region.Lifecycle, region.Durability);
        var moves = MayMove(region);
        if (lifecycle.IsLoaded)
            lifecycle.Enter(lifecycle.IsLogClosed && moves ? RegionPhase.Closed : RegionPhase.Open);
        if (MigrationSource.Applies(region, context))
            return;

        if (!lifecycle.IsLogClosed && moves && region.IsAuthoritative && !IsReplicaBeingNamed(region))
            Seal(region);
        if (!lifecycle.IsLogClosed)
            return;

        if (context.StopPhase == StopPhase.Draining)
            MakeFinal(region);
        var isSaved = durability.IsFinal || context.StopPhase == StopPhase.Draining ? IsInDatabase(region) : !durability.AreJournalsUnsaved;
        var isReplicated = durability.HasInSyncReplica && durability.LoggedNumber >= region.Log.Number &&
            region.Log.Replica?.ToldNamed == durability.IsReplicaNamed;
        if (!isSaved && durability.PendingSave is null)
            saves.Prepare(region);
        else if (durability.HasInSyncReplica ? isReplicated && (isSaved || durability.IsDatabaseSlow) : isSaved)
            Release(region, context, isSettled: false);
    }

    /// <summary>Not to a successor that the checkpoint does not name while the database is slow: it could acknowledge nothing.</summary>
    public bool MayMove(OwnedRegion region) => region.View.Moving &&
        !(region is { Durability: { IsDatabaseSlow: true, HasInSyncReplica: true, IsReplicaNamed: false }, Lifecycle.NeedsFinalCheckpoint: false } &&
            region.Log.JournalCounts && !database.IsLostAlone);

    /// <summary>The replica must learn that it is the heir before it acknowledges the seal, so that it does not exit with the region on its way.</summary>
    public static bool IsReplicaBeingNamed(OwnedRegion region) =>
        region.Durability is { HasInSyncReplica: true, AreJournalsUnsaved: true, IsDatabaseSlow: false };

    /// <summary>
    /// Only after an ordinary checkpoint has shown that the database answers. While a final one is in doubt, neither this owner nor its replica could
    /// acknowledge anything.
    /// </summary>
    private static void MakeFinal(OwnedRegion region) => region.Lifecycle.NeedsFinalCheckpoint |= IsInDatabase(region);

    /// <summary>Whether the server may exit without leaving anything in a journal alone. A promoted replica waits for its lease first.</summary>
    public bool IsClosed => context.StopPhase == StopPhase.Closing && regions.TrueForAll(
        region => region.Lease.HasEnded || region is { Lifecycle.IsLoaded: false, IsBeingPromoted: false } ||
            (region.Durability.IsFinal && IsInDatabase(region)));

    private void Close(OwnedRegion region)
    {
        // A region that was never loaded or granted has no state of its own: its checkpoint must keep naming the journals of its former owners.
        if (!region.Lifecycle.IsLoaded || !region.Lease.WasGranted)
            return;

        if (!region.Lifecycle.IsLogClosed)
            Seal(region);
        region.Lifecycle.Enter(RegionPhase.Closed);
        region.Lifecycle.NeedsFinalCheckpoint = true;
        if (region.Durability.PendingSave is null && !IsInDatabase(region))
            saves.Prepare(region);
    }

    /// <summary>
    /// The next step of a split, or of a merge of eight parts. The parts close their logs in one tick, and are released in one.
    /// </summary>
    private void Settle(RegionId id, bool isWhole)
    {
        _group.Clear();
        foreach (var region in regions)
        {
            if (region is { Lease.HasEnded: false, Lifecycle.IsLoaded: true } &&
                (isWhole ? region.Id == id : region.Id.Parent == id && region.View.IsMerging))
                _group.Add(region);
        }

        if (_group.Count != (isWhole ? 1 : 8) || context.Tick < _group[0].Lifecycle.QuiesceAgainTick)
            return;

        var first = _group[0].Lifecycle;
        if (!isWhole && !first.IsLogClosed && !FitsOneRegion())
            GiveUp();
        else if (!first.IsQuiescing || _group.Exists(part => part.Lifecycle.Phase != first.Phase))
            Begin();
        else if (context.Tick - first.QuiescingSinceTick > SettleTicksMax)
            GiveUp();
        else if (first.IsLogClosed)
            Finish();
        else if (_group.TrueForAll(CanBeSealed))
            _group.ForEach(SealWhole);
    }

    // The log of one may be closed for a migration that the map has called off.
    private void Begin()
    {
        foreach (var region in _group)
        {
            region.Lifecycle.Enter(RegionPhase.Open);
            region.Lifecycle.Enter(RegionPhase.Quiescing);
        }
    }

    private void GiveUp()
    {
        foreach (var region in _group)
        {
            region.Lifecycle.Enter(RegionPhase.Open);
            region.Lifecycle.QuiesceAgainTick = context.Tick + SettleAgainTicks;
        }
    }

    private bool FitsOneRegion() =>
        _group.Sum(part => part.Entities.DropCount) <= RegionEntities.CountMax && _group.Sum(part => part.Entities.StructureCount) <= RegionEntities.CountMax &&
        _group.Sum(part => part.Entities.GameWeight) <= RegionEntities.CountMax;

    /// <summary>Whoever has the parts later could not answer for a transfer that names this region.</summary>
    private static bool CanBeSealed(OwnedRegion region) =>
        region is { IsAuthoritative: true, Transfers: { Outgoing.Count: 0, QueuedDrops.Count: 0, Closing.Count: 0, OpenRemoteActions: 0 } } &&
        region.Durability is { HasInSyncReplica: true, PendingSave: null, IsDatabaseSlow: false };

    private void SealWhole(OwnedRegion region)
    {
        Seal(region, RegionPhase.Settling);

        // The row of an entity says in which part it lies, as it is at this moment.
        for (var row = 0; row < region.Entities.Count; row++)
            region.Unsaved.Entities.TryAdd(region.Entities[row].Body.Id, region.Log.Number);
        saves.Prepare(region);
    }

    private void Finish()
    {
        foreach (var region in _group)
        {
            MakeFinal(region);
            if (region.Durability.PendingSave is null && !IsInDatabase(region))
                saves.Prepare(region);
        }

        if (!_group.TrueForAll(region => IsInDatabase(region) && region.Durability.LoggedNumber >= region.Log.Number))
            return;

        foreach (var region in _group)
            Release(region, context, isSettled: true);
    }

    private static bool IsInDatabase(OwnedRegion region) =>
        region.Durability is { PendingSave: null, AreJournalsUnsaved: false } && region.Durability.DatabaseNumber >= region.Log.Number;

    public static void Release(OwnedRegion region, TickContext context, bool isSettled)
    {
        Invariant.Holds(region.Lifecycle.IsLogClosed, "a running region is released only after its last log entry (L4)");
        region.Lease.End();
        context.Output.Requests.Add(new ReleaseRegion(region.Id, region.Epoch, isSettled));
        if (!isSettled)
        {
            context.Output.Requests.Add(new RegionHandedOver(
                region.Id, region.Epoch, region.View.Replica, region.Players.Count, context.Tick - region.Lifecycle.LogClosedTick));
        }
    }

    public static void Seal(OwnedRegion region, RegionPhase phase = RegionPhase.Closed)
    {
        ReplicaProtocol.LogStates(region, evenWithoutAnswers: true);
        region.Entities.LogAllMotion();
        region.Lifecycle.Enter(phase);
    }
}
