using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Backups;
using PlanetarySurvival.GameServer.Bodies;
using PlanetarySurvival.GameServer.Players;
using PlanetarySurvival.GameServer.Regions;
using PlanetarySurvival.GameServer.Simulation;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.GameServer.Transfers;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// When each region is written to the database: every few seconds, and at once when something waits for it. A save holds one
/// region's state at one log number, and leaves only when that number is safe (rule T4). One is under way per region.
/// </summary>
internal sealed class SaveSchedule(ServerWorld world)
{
    /// <summary>While replica and journal make writes durable, the database only has to be recent.</summary>
    private const uint TicksPerSave = 5 * ProtocolLimits.TickRate;

    /// <summary>Otherwise the database makes them durable: four times a second.</summary>
    private const uint TicksPerSaveAlone = ProtocolLimits.TickRate / 4;

    /// <summary>Edits and item drops wait no longer than a second, which limits what a forfeit loses.</summary>
    private const uint TicksPerSaveOfGround = ProtocolLimits.TickRate;

    /// <summary>So many edited chunks are written at once, so that no tick encodes far more.</summary>
    private const int UnsavedChunksMax = 64;

    /// <summary>After a failure: half a second.</summary>
    private const uint TicksPerRetry = ProtocolLimits.TickRate / 2;

    /// <summary>A database that needs longer than half a second is not waited for where play can go on without it.</summary>
    private const uint SilentTicks = ProtocolLimits.TickRate / 2;

    /// <summary>A disk that answers just within a second would otherwise hold each of two checkpoints back for two flushes.</summary>
    private const uint JournalWaitTicksMax = ProtocolLimits.TickRate;

    public void Step()
    {
        foreach (var region in world.Regions)
        {
            if (region.IsOver)
                continue;

            if (IsHeldBackByJournal(region))
                region.Log.BypassJournal();
            if (region is { PendingSave: { } unsent, SaveSent: false } && (unsent.Journal, unsent.Heir) != region.Note)
                PrepareAgain(region);
            else if (region.PendingSave is null && region.Acting && IsDue(region))
                Prepare(region);
            if (region.PendingSave is { } save && !region.SaveUnderWay && world.Tick >= region.SaveAgainTick && (region.SaveSent || MayStart(region, save)))
                Start(region, save);
            region.IsDatabaseSilent |= region.SaveUnderWay && world.Tick - region.SaveStartedTick > SilentTicks;
        }
    }

    /// <summary>Takes a checkpoint of the region as it is now: with the rows before it, a complete state.</summary>
    public void Prepare(OwnedRegion region)
    {
        var isClosing = world.StopPhase == StopPhase.Closing;
        BackupProtocol.LogStates(region);
        var rows = new List<PlayerSave>(region.Players.Count);
        if (region.Outgoing.Count > 0)
            rows.AddRange(region.RecordsInTransit().Select(record => Row(record, online: !isClosing)));
        foreach (var player in region.Players)
        {
            var isOffline = isClosing || player.IsLeaving(world.Tick);
            if (player.Unsaved || isOffline)
                rows.Add(Row(player.Record(), online: !isOffline));
            player.Unsaved = false;
        }

        region.SaveSoon = false;
        region.SavedTick = world.Tick;
        var transfers = OpenTransfers.Of(region);
        if (rows.Count == 0 && !region.Unsaved.Any && !region.IsNoteDue && region.SavedTransfers?.AsSpan().SequenceEqual(transfers) == true)
        {
            region.DatabaseNumber = region.Log.Number;
            return;
        }

        // Every save gets a log number of its own. The database then refuses an earlier save that lands after its time-out, and the replica's answer for
        // this number confirms that it no longer takes itself for the heir, if this save drops it.
        var number = region.Sealed ? region.Log.Sealed() : region.Log.Saved(region.DatabaseNumber);
        var (use, heir) = region.Note;
        region.SaveSent = false;
        region.PendingSave = new SaveRegion(region.Id, region.Epoch, number, rows)
        {
            Journal = use,
            Heir = heir,
            Chunks = [.. region.Unsaved.Chunks.Keys.Select(Row)],
            Lumps = [.. region.Unsaved.Lumps.Keys.Select(lump => Row(region, lump))],
            Transfers = transfers,
        };
    }

    public void Saved(SaveResult result, Connections.ClientSessions sessions)
    {
        if (world.Region(result.Region) is not { } region || region.Epoch != result.Epoch || region.PendingSave is not { } save)
            return;

        region.SaveUnderWay = false;
        switch (result.Outcome)
        {
            case SaveOutcome.Committed:
                Committed(region, save);
                foreach (var row in save.Players)
                    RemoveIfGone(region, row, result.Stale.Contains(row.Player), sessions);
                break;

            case SaveOutcome.Fenced:
                region.PendingSave = null;
                region.End();
                break;

            case SaveOutcome.Failed:
                // Kept, and tried again in a while.
                region.SaveAgainTick = world.Tick + TicksPerRetry;
                region.IsDatabaseSilent = true;
                break;
        }
    }

    private static void Committed(OwnedRegion region, SaveRegion save)
    {
        region.PendingSave = null;
        region.DatabaseNumber = Math.Max(region.DatabaseNumber, save.Number);
        region.Noted = (save.Journal, save.Heir);
        region.SavedTransfers = save.Transfers;
        region.IsDatabaseSilent = false;
        if (save.Chunks.Count + save.Lumps.Count == 0)
            return;

        region.Unsaved.Saved(save.Number);

        // Nothing comes after the last entry of a region that moves.
        if (!region.Sealed)
            region.Log.Saved(save.Number);
    }

    /// <summary>
    /// A player leaves the world only when its row is exactly its present state (rule J1). A stale row means that the account was deleted, or that the player
    /// went on elsewhere after a forfeit.
    /// </summary>
    private void RemoveIfGone(OwnedRegion region, in PlayerSave row, bool isStale, Connections.ClientSessions sessions)
    {
        if (region.Sealed || !world.Players.TryGetValue(row.Player, out var player) || player.Region != region || player.Epoch != row.Epoch)
            return;

        if (isStale ? !player.IsFrozen : player.IsLeaving(world.Tick) && row == Row(player.Record(), online: false))
        {
            region.Log.PlayerGone(row.Player);
            sessions.Drop(player, DenyReason.Elsewhere);
        }
    }

    /// <summary>The save was not sent yet, and names other journals than it should by now.</summary>
    private void PrepareAgain(OwnedRegion region)
    {
        region.PendingSave = null;
        foreach (var player in region.Players)
            player.Unsaved = true;
        Prepare(region);
    }

    /// <summary>A checkpoint is never ahead of a replica that could be promoted, nor of a journal that it names: players could not resume from that.</summary>
    private static bool MayStart(OwnedRegion region, SaveRegion save) =>
        (!region.MayBePromoted || region.Log.Acknowledged >= save.Number) && (save.Journal == JournalUse.None || region.Log.Journaled >= save.Number);

    /// <summary>Acknowledgements wait for a checkpoint, which has waited too long for the journal.</summary>
    private bool IsHeldBackByJournal(OwnedRegion region) =>
        region is { PendingSave: { Journal: not JournalUse.None } save, SaveSent: false, IsDurableWithoutDatabase: false } &&
        region.Log.Journaled < save.Number && world.Tick - region.SavedTick > JournalWaitTicksMax;

    private static PlayerSave Row(in PlayerRecord player, bool online)
    {
        var place = WorldPosition.From(player.Region.Origin, player.Body.Position);
        return new(player.Id, player.Epoch, player.Session, player.Region.PartAt(place, RegionId.LevelMax), place, player.Inventory, player.Progress, online);
    }

    private ChunkEdits Row(ChunkId chunk)
    {
        var stamp = world.Ground.StampOf(chunk);
        return new ChunkEdits(chunk, stamp, stamp == 0 ? null : world.Ground.Encode(chunk).ToArray());
    }

    private static LumpSave Row(OwnedRegion region, BodyId id)
    {
        if (!region.Bodies.TryGet(id, out var lump))
            return new LumpSave(id.Value, null, default);

        Span<byte> state = stackalloc byte[Lump.SizeMax];
        var writer = new WireWriter(state);
        lump.Write(ref writer);
        return new LumpSave(id.Value, state[..writer.Length].ToArray(), region.Id.PartAt(lump.Body.Place, RegionId.LevelMax));
    }

    private bool IsDue(OwnedRegion region) =>
        region.SaveSoon || region.Unsaved.Chunks.Count >= UnsavedChunksMax || region.IsNoteDue || HasLeavingPlayer(region) ||
        (region.Unsaved.Any && world.Tick - region.SavedTick >= TicksPerSaveOfGround) ||
        (region.IsDurableWithoutDatabase ? world.Tick - region.SavedTick >= TicksPerSave
            : region.DatabaseNumber < region.Log.Number && world.Tick - region.SavedTick >= TicksPerSaveAlone);

    private bool HasLeavingPlayer(OwnedRegion region)
    {
        foreach (var player in region.Players)
        {
            if (player.IsLeaving(world.Tick))
                return true;
        }

        return false;
    }

    /// <summary>Not subject to the lease's deadline: the transaction itself checks the fence.</summary>
    private void Start(OwnedRegion region, SaveRegion save)
    {
        region.SaveUnderWay = region.SaveSent = true;
        region.SaveStartedTick = world.Tick;
        world.Output.Requests.Add(save);
    }
}
