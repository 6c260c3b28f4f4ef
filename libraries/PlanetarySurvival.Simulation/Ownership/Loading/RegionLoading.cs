using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// Loads the terrain edits and entities of a region that opens, from this server's replica or else from the database. The region does not
/// run before it has them. The tick goes on meanwhile.
/// </summary>
internal sealed class RegionLoading(
    TickContext context, OwnedRegions regions, TerrainLedger terrain, TerrainPaging paging, DatabaseWatch database)
{
    /// <summary>The database is asked again after half a second.</summary>
    private const uint TicksPerRetry = ProtocolLimits.TickRate / 2;

    /// <summary>Unreadable rows are read again after ten seconds, since an operator may have repaired them.</summary>
    private const uint TicksPerRetryOfUnreadable = 10 * ProtocolLimits.TickRate;

    /// <summary>The loads that were refused because of stored data that cannot be read.</summary>
    public int Refusals { get; private set; }

    /// <summary>Opens a region from a replica or a replayed journal. False if that holds something that cannot be placed: the region stays closed.</summary>
    public bool TryBegin(OwnedRegion region, Replica replica)
    {
        Invariant.AtMost(replica.Epoch + 1, region.Epoch, "a region continues from an earlier epoch");
        if (TrySplit(region, replica.Entities.Values))
            return false;

        try
        {
            TakeAll(region, replica.Entities);
        }
        catch (InvalidDataException exception)
        {
            KeepClosed(region, exception);
            return false;
        }

        region.Opening.LoadAtTick = null;
        region.Opening.LoadingTerrain = new TerrainLoad(terrain, region.Id, replica);
        region.Opening.LoadingReplica = replica;
        region.Paging.PagedOut.AddRange(replica.PagedOut.Groups);

        // The log begins anew with the epoch, and so do its numbers.
        foreach (var chunk in replica.Unsaved.Chunks.Keys)
            region.Unsaved.Chunks[chunk] = 0;
        foreach (var entity in replica.Unsaved.Entities.Keys)
            region.Unsaved.Entities[entity] = 0;
        region.Unsaved.Inherit(region.Id, replica.Unsaved);
        foreach (var player in replica.FormerPlayers.All)
            region.FormerPlayers.Add(player, context.Tick);
        return true;
    }

    public void Step() => Step(TerrainLoad.BytesPerTick);

    /// <param name="bytesLeft">Terrain edits that may be taken in for regions without players. The others have their own share.</param>
    public void Step(int bytesLeft)
    {
        var bytesForPlayers = TerrainLoad.BytesWhilePlayersWait;
        foreach (var region in regions.Due)
        {
            if (region is { IsAuthoritative: true, Opening.PreviousOwner: { } former })
                TellTakenOver(region, former);
            if (region is not { Lifecycle: { IsLoaded: false, HeldFor: null }, Opening.HeldReplica: null } || region.Lease.HasEnded)
                continue;

            if (database.IsLostAlone && region is { View: { Open: true, Cold: true }, Opening.LoadingReplica: null })
            {
                Release(region, isOverfull: false);
                continue;
            }

            // While a former owner may still hold a lease, the checkpoint and the journals may lack writes that it acknowledges (rule R1).
            if (region.Opening.LoadAtTick <= context.Tick && region.View.Open)
            {
                region.Opening.LoadAtTick = null;
                context.Output.Requests.Add(new LoadRegion(region.Id, region.Epoch) { ChunksMax = paging.ChunksPerLoadMax });
            }

            ref var bytes = ref region.Players.Count > 0 ? ref bytesForPlayers : ref bytesLeft;
            if (region.Opening.LoadingTerrain is not { } loading || !loading.Step(ref bytes))
                continue;

            if (loading.Malformed is { } chunk)
                KeepClosed(region, StoredRows.Unreadable(chunk));
            else
                Complete(region);
        }
    }

    /// <summary>The database answered.</summary>
    public void Loaded(OwnedRegion region, RegionLoad load)
    {
        switch (load.Outcome)
        {
            case SaveOutcome.Committed:
                TakeRows(region, load);
                break;

            case SaveOutcome.Fenced:
                region.Lease.End();
                break;

            case SaveOutcome.Failed:
                Fail(region, load.Closure);
                break;
        }
    }

    private void TakeRows(OwnedRegion region, RegionLoad load)
    {
        try
        {
            EntityRecord[] entities = [.. load.Entities.Select(StoredRows.ReadEntity)];
            if (TrySplit(region, entities))
                return;

            foreach (var entity in entities)
                Take(region, entity);
            foreach (var (source, note) in load.Notes)
            {
                if (!OpenTransfers.TryRestore(note.Transfers, region, context.Tick))
                    throw StoredRows.UnreadableTransfers(source);
            }

            foreach (var (entity, _) in entities.Zip(load.Entities).Where(both => both.First.WakeTime != both.Second.WakeTime))
                region.Unsaved.Entities[entity.Body.Id] = 0;
        }
        catch (InvalidDataException exception)
        {
            KeepClosed(region, exception);
            return;
        }

        region.Opening.LoadingTerrain = new TerrainLoad(terrain, region.Id, load.Chunks);
        region.Paging.PagedOut.AddRange(load.PagedOut.Groups);
        region.Transfers.AdoptLeavingDrops();
        if (load.IsNew)
            Seed(region, load.MadeParts);
    }

    /// <summary>The database may be from a time when the region was split, and its parts may hold more together than it can.</summary>
    private bool TrySplit(OwnedRegion region, IReadOnlyCollection<EntityRecord> entities)
    {
        if (!RegionEntities.AreTooMany(entities) || region.Id.Level == RegionId.LevelMax)
            return false;

        Release(region, isOverfull: true);
        return true;
    }

    private void Release(OwnedRegion region, bool isOverfull)
    {
        region.Lease.End();
        context.Output.Requests.Add(new ReleaseRegion(region.Id, region.Epoch) { IsOverfull = isOverfull });
    }

    private static void Complete(OwnedRegion region)
    {
        region.Opening.LoadingTerrain = null;
        region.Opening.LoadingReplica = null;
        region.Lifecycle.Enter(RegionPhase.Open);
    }

    private void Fail(OwnedRegion region, RegionClosure? closure)
    {
        if (closure is not null)
            region.Lifecycle.Refuse(closure);
        region.Opening.LoadAtTick =
            context.Tick + (closure?.Reason == ClosureReason.UnreadableData ? TicksPerRetryOfUnreadable : TicksPerRetry);
    }

    // Nothing of a failed load was saved, replicated or shown.
    private void KeepClosed(OwnedRegion region, InvalidDataException cause)
    {
        Refusals++;
        region.DiscardEntities();
        region.Transfers.Clear();
        region.Paging.PagedOut.Clear();
        region.Opening.LoadingTerrain = null;
        Fail(region, new RegionClosure(ClosureReason.UnreadableData, cause.Message));
    }

    // It acts since the tick before this one, or since a handover after that.
    private void TellTakenOver(OwnedRegion region, in Inheritance former)
    {
        region.Opening.PreviousOwner = null;
        var acting = Math.Max(context.Tick - 1, former.GivenTick);
        context.Output.Requests.Add(new RegionTakenOver(
            region.Id, region.Epoch, former.Server, region.Players.Count, acting - former.GivenTick, acting - former.HeardTick));
    }

    private void Seed(OwnedRegion region, IReadOnlyList<RegionId> madeParts)
    {
        foreach (var entity in SpawnDrops.In(region.Id, context.Planet).Where(drop => !madeParts.Any(part => part.Contains(drop.Body.Place))))
            region.Entities.Add(entity);
    }

    // In the order of their ids.
    private static void TakeAll(OwnedRegion region, Dictionary<BodyId, EntityRecord> entities)
    {
        var (ids, free, structures) = (new List<ulong>(entities.Count), 0, 0);
        foreach (var id in entities.Keys)
        {
            ref readonly var entity = ref CollectionsMarshal.GetValueRefOrNullRef(entities, id);
            ids.Add(id.Value);
            free += entity.IsDrop ? 1 : 0;
            structures += entity.Structure is null ? 0 : 1;
        }

        ids.Sort();
        region.Entities.Reserve(free, structures);
        foreach (var id in ids)
            Take(region, CollectionsMarshal.GetValueRefOrNullRef(entities, new BodyId(id)));
    }

    private static void Take(OwnedRegion region, in EntityRecord entity)
    {
        if (region.Entities.Restore(entity) is not BodyRefusal.None and var refusal)
            throw new InvalidDataException($"Item drop or structure {(long)entity.Body.Id.Value} (table region_lumps) cannot be placed: {refusal}.");
    }
}
