using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>Builds a checkpoint: the rows that differ from the last committed one. With the other rows they are a complete state.</summary>
internal static class Checkpoints
{
    /// <summary>
    /// The region as it is now; null if the database has that. With <paramref name="allPlayers"/>, it includes the players that have not
    /// changed since the last checkpoint was taken, because that may never be committed.
    /// </summary>
    public static SaveRegion? Take(OwnedRegion region, TickContext context, TerrainLedger terrain, bool allPlayers)
    {
        var (durability, unsaved, isRewrite) = (region.Durability, region.Unsaved, region.Dependencies.NeedsRewrite);
        ReplicaProtocol.LogStates(region);
        var rows = PlayerRows(region, context, allPlayers || isRewrite);
        if (isRewrite)
            AddEverything(region, terrain, rows);

        AddMovedTimers(region);
        var transfers = OpenTransfers.Of(region);
        if (rows.Count + unsaved.Needs.Count == 0 && !unsaved.Any && !allPlayers && !durability.AreJournalsUnsaved && !region.Dependencies.IsAwaited &&
            durability.SavedTransfers?.AsSpan().SequenceEqual(transfers) == true)
            return null;

        // Every save gets a log number of its own. The database then refuses an earlier save that lands after its time-out, and the replica's answer for
        // this number confirms that it no longer takes itself for the heir, if this save drops it.
        var number = region.Lifecycle.IsLogClosed ? region.Log.Sealed() : region.Log.Saved(durability.DatabaseNumber);
        var (use, heir) = durability.WantedJournals;
        return new SaveRegion(region.Id, region.Epoch, number, rows)
        {
            Journal = use,
            Heir = heir,
            Chunks = unsaved.Chunks.Count == 0 ? [] : [.. unsaved.Chunks.Keys.Select(chunk => Row(terrain, chunk))],
            Entities = unsaved.Entities.Count == 0 ? [] : [.. unsaved.Entities.Keys.Select(entity => Row(region, entity))],
            Transfers = transfers,
            Bases = isRewrite ? [] : [.. unsaved.Bases.Values],
            Needs = unsaved.Needs.Count == 0 ? [] : [.. unsaved.Needs.Values.Select(need => need.Position)],
            Gaps = unsaved.Gaps.Count == 0 ? [] : [.. unsaved.Gaps.Values],
            IsRewrite = isRewrite,
        };
    }

    private static List<PlayerSave> PlayerRows(OwnedRegion region, TickContext context, bool all)
    {
        var isClosing = context.StopPhase == StopPhase.Closing;
        PlayerRecord[] inTransit = region.Transfers.Outgoing.Count > 0 ? [.. region.Transfers.PlayersInTransit()] : [];
        var rows = new List<PlayerSave>(region.Players.Count + inTransit.Length);
        foreach (var record in inTransit)
            rows.Add(Row(record, online: !isClosing));
        foreach (var player in region.Players)
        {
            var isOffline = isClosing || player.IsLeaving(context.Tick);
            if (all || player.Unsaved || isOffline)
                rows.Add(Row(player.Record(), online: !isOffline));
            player.Unsaved = false;
        }

        return rows;
    }

    // A player that has come back has a higher epoch, so the database calls the old row stale. If the player is here, that would disconnect it.
    private static void AddEverything(OwnedRegion region, TerrainLedger terrain, List<PlayerSave> rows)
    {
        var former = region.FormerPlayers.All.Select(player => Row(player.Last, online: false));
        rows.AddRange([.. former.ExceptBy(rows.Select(row => row.Player), row => row.Player)]);
        foreach (var chunk in terrain.Of(region.Id).Concat(region.Paging.SavedTicks.Keys).Where(chunk => !region.Paging.PagedOut.Contains(chunk)))
            region.Unsaved.Chunks.TryAdd(chunk, region.Log.Number);
        for (var row = 0; row < region.Entities.Count; row++)
            region.Unsaved.Entities.TryAdd(region.Entities[row].Body.Id, region.Log.Number);
    }

    // Otherwise a split would part a timer from its entity.
    private static void AddMovedTimers(OwnedRegion region)
    {
        foreach (var id in region.Bodiless.Timers.Count > 0 ? region.Unsaved.Entities.Keys.ToArray() : [])
        {
            foreach (var timer in region.Bodiless.Timers.AttachedTo(id))
            {
                if (timer.SavedCell != CellOf(region, timer))
                    region.Unsaved.Entities[timer.Id] = region.Log.Number;
            }
        }
    }

    private static RegionId CellOf(OwnedRegion region, GameTimer timer) => region.Id.PartAt(
        timer.Carrier is { } id && region.Entities.TryGet(id, out var carrier) ? carrier.Body.Place : timer.Place, RegionId.LevelMax);

    public static PlayerSave Row(in PlayerRecord player, bool online)
    {
        var place = WorldPosition.From(player.Region.Origin, player.Body.Position);
        return new(player.Id, player.Epoch, player.Session, player.Region.PartAt(place, RegionId.LevelMax), place, player.Inventory, player.Progress, online)
        {
            Extension = player.Extension,
            Flight = Flight.Of(player.Body),
        };
    }

    private static ChunkEdits Row(TerrainLedger terrain, ChunkId chunk)
    {
        var stamp = terrain.StampOf(chunk);
        return new ChunkEdits(chunk, stamp, stamp == 0 ? null : terrain.Encode(chunk).ToArray());
    }

    private static EntitySave Row(OwnedRegion region, BodyId id)
    {
        if (!region.Entities.TryGet(id, out var entity))
            return new EntitySave(id.Value, null, default);

        var cell = region.Bodiless.Timers.Find(id) is { } timer
            ? timer.SavedCell = CellOf(region, timer)
            : region.Id.PartAt(entity.Body.Place, RegionId.LevelMax);
        return new EntitySave(id.Value, entity.ToBytes(), cell) { DroppedBy = entity.DroppedBy };
    }
}
