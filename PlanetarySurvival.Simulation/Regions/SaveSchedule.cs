using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Sessions;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.Regions;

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

    /// <summary>Players stand still while a log is closed, and a handover may need several flushes in turn.</summary>
    private const uint ClosedJournalWaitTicksMax = ProtocolLimits.TickRate / 2;

    private uint _diskAnsweredTick;

    public void DiskAnswered() => _diskAnsweredTick = world.Tick;

    public void Step()
    {
        // All regions share the disk. If each waited its own second, a player who crosses several would wait for all of them in turn.
        if (!world.Regions.Exists(AwaitsJournal))
            _diskAnsweredTick = world.Tick;
        var isDiskStalled = world.Tick - _diskAnsweredTick > JournalWaitTicksMax;
        foreach (var region in world.Regions)
        {
            if (region.Lease.HasEnded)
                continue;

            var saves = region.Durability;
            if (isDiskStalled || IsHandOverLate(region) ? AwaitsJournal(region) : IsHeldBackByJournal(region))
                region.Log.BypassJournal();
            if (saves is { PendingSave: { } unsent, WasSaveSent: false } && (unsent.Journal, unsent.Heir) != saves.WantedJournals)
                PrepareAgain(region);
            else if (saves.PendingSave is null && region.IsAuthoritative && IsDue(region))
                Prepare(region);
            if (saves is { PendingSave: { } save, IsSaveInFlight: false } && world.Tick >= saves.RetryTick && (saves.WasSaveSent || MayStart(region, save)))
                Start(region, save);
            saves.IsDatabaseSlow |= saves.IsSaveInFlight && world.Tick - saves.SentTick > SilentTicks;
        }
    }

    /// <summary>Takes a checkpoint of the region as it is now: with the rows before it, a complete state.</summary>
    public void Prepare(OwnedRegion region)
    {
        var isClosing = world.StopPhase == StopPhase.Closing;
        BackupProtocol.LogStates(region);
        var rows = new List<PlayerSave>(region.Players.Count);
        if (region.Transfers.Outgoing.Count > 0)
            rows.AddRange(region.Transfers.PlayersInTransit().Select(record => Row(record, online: !isClosing)));
        foreach (var player in region.Players)
        {
            var isOffline = isClosing || player.IsLeaving(world.Tick);
            if (player.Unsaved || isOffline)
                rows.Add(Row(player.Record(), online: !isOffline));
            player.Unsaved = false;
        }

        var transfers = OpenTransfers.Of(region);
        if (rows.Count == 0 && !region.Unsaved.Any && !region.Durability.AreJournalsUnsaved &&
            region.Durability.SavedTransfers?.AsSpan().SequenceEqual(transfers) == true)
        {
            region.Durability.Prepared(null);
            return;
        }

        // Every save gets a log number of its own. The database then refuses an earlier save that lands after its time-out, and the replica's answer for
        // this number confirms that it no longer takes itself for the heir, if this save drops it.
        var number = region.Lifecycle.IsLogClosed ? region.Log.Sealed() : region.Log.Saved(region.Durability.DatabaseNumber);
        var (use, heir) = region.Durability.WantedJournals;
        region.Durability.Prepared(new SaveRegion(region.Id, region.Epoch, number, rows)
        {
            Journal = use,
            Heir = heir,
            Chunks = [.. region.Unsaved.Chunks.Keys.Select(Row)],
            Lumps = [.. region.Unsaved.Lumps.Keys.Select(lump => Row(region, lump))],
            Transfers = transfers,
        });
    }

    public void Saved(SaveResult result, ClientSessions sessions)
    {
        if (world.Region(result.Region) is not { } region || region.Epoch != result.Epoch || region.Durability.PendingSave is not { } save)
            return;

        switch (result.Outcome)
        {
            case SaveOutcome.Committed:
                region.Durability.Committed(save);
                foreach (var row in save.Players)
                    RemoveIfGone(region, row, result.Stale.Contains(row.Player), sessions);
                break;

            case SaveOutcome.Fenced:
                region.Durability.Discard();
                region.Lease.End();
                break;

            case SaveOutcome.Failed:
                region.Durability.Failed(TicksPerRetry);
                break;
        }
    }

    /// <summary>
    /// A player leaves the world only when its row is exactly its present state (rule J1). A stale row means that the account was deleted, or that the player
    /// went on elsewhere after a forfeit.
    /// </summary>
    private void RemoveIfGone(OwnedRegion region, in PlayerSave row, bool isStale, ClientSessions sessions)
    {
        if (region.Lifecycle.IsLogClosed || !world.Players.TryGetValue(row.Player, out var player) || player.Region != region || player.Epoch != row.Epoch)
            return;

        if (isStale ? !player.IsFrozen : player.IsLeaving(world.Tick) && row == Row(player.Record(), online: false))
            sessions.Drop(player, DenyReason.Elsewhere);
    }

    /// <summary>The save was not sent yet, and names other journals than it should by now.</summary>
    private void PrepareAgain(OwnedRegion region)
    {
        region.Durability.Discard();
        foreach (var player in region.Players)
            player.Unsaved = true;
        Prepare(region);
    }

    /// <summary>A checkpoint is never ahead of a replica that could be promoted, nor of a journal that it names: players could not resume from that.</summary>
    private static bool MayStart(OwnedRegion region, SaveRegion save) =>
        (!region.Durability.MayBePromoted || region.Log.Acknowledged >= save.Number) &&
        (save.Journal == JournalUse.None || region.Log.Journaled >= save.Number);

    private static bool AwaitsJournal(OwnedRegion region) => !region.Lease.HasEnded && region.Log.IsJournaled && region.Log.Journaled < region.Log.Number;

    private bool IsHandOverLate(OwnedRegion region) =>
        region.Durability.PrefersDatabase && world.Tick - region.Lifecycle.LogClosedTick > ClosedJournalWaitTicksMax;

    /// <summary>Acknowledgements wait for a checkpoint, which has waited too long for the journal.</summary>
    private bool IsHeldBackByJournal(OwnedRegion region) =>
        region.Durability is { PendingSave: { Journal: not JournalUse.None } save, WasSaveSent: false, IsDurableWithoutDatabase: false } &&
        region.Log.Journaled < save.Number && world.Tick - region.Durability.CheckpointTick > JournalWaitTicksMax;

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
        region.Durability.IsSaveRequested || region.Unsaved.Chunks.Count >= UnsavedChunksMax || region.Durability.AreJournalsUnsaved ||
        HasLeavingPlayer(region) || (region.Unsaved.Any && world.Tick - region.Durability.CheckpointTick >= TicksPerSaveOfGround) ||
        (region.Durability.IsDurableWithoutDatabase ? world.Tick - region.Durability.CheckpointTick >= TicksPerSave
            : region.Durability.DatabaseNumber < region.Log.Number && world.Tick - region.Durability.CheckpointTick >= TicksPerSaveAlone);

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
        region.Durability.Sent();
        world.Output.Requests.Add(save);
    }
}
