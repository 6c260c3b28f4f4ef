using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.State;

/// <summary>Tracks a region's checkpoints, and decides from them, the replica and the journal which log entries are durable (rules T0, R1).</summary>
internal sealed class RegionDurability(OwnedRegion region, ServerWorld world)
{
    /// <summary>For three seconds after a replica is lost the checkpoint keeps requiring the journal: the next replica then counts without a save.</summary>
    private const uint ReplicaGraceTicks = 3 * ProtocolLimits.TickRate;

    private readonly RegionLog _log = region.Log;
    private uint _replicatedTick;

    /// <summary>
    /// The log number up to which everything survives the loss of any one process, and of all. An entry must be in a replica that could be promoted, and on
    /// a disk that recovery reads: in this server's journal if the checkpoint names it, else in the database.
    /// </summary>
    public ulong DurableNumber =>
        IsDurableWithoutDatabase ? LoggedNumber
        : MayBePromoted ? Math.Min(LoggedNumber, DatabaseNumber)
        : Math.Min(JournaledNumber, DatabaseNumber);

    /// <summary>The log number up to which the replica has everything, and the journal too if it is in use.</summary>
    public ulong LoggedNumber => Math.Min(_log.Acknowledged, JournaledNumber);

    /// <summary>The log number up to which the database has everything.</summary>
    public ulong DatabaseNumber { get; private set; }

    /// <summary>Whether replica and journal make a write durable before it is saved.</summary>
    public bool IsDurableWithoutDatabase => HasInSyncReplica && (!world.UsesJournal || (_log.JournalCounts && IsJournalNamed));

    /// <summary>Whether the map records the present replica as in sync.</summary>
    public bool HasInSyncReplica => region.View.BackupSynced && _log.Backup == region.View.BackupIncarnation;

    /// <summary>The replica is recorded as in sync, or that may be on its way to the map: neither acknowledgements nor checkpoints may overtake it.</summary>
    public bool MayBePromoted => HasInSyncReplica || _log.IsSynced;

    /// <summary>The log is closed, and the next checkpoint is a final one: complete without a journal.</summary>
    public bool IsFinal => region.Lifecycle.IsLogClosed && (region.Lifecycle.NeedsFinalCheckpoint || !HasInSyncReplica);

    /// <summary>The journals that the next checkpoint should name.</summary>
    public (JournalUse Use, Heir? Heir) WantedJournals =>
        !_log.JournalCounts || IsFinal ? (JournalUse.None, null)
        : HasInSyncReplica ? (JournalUse.Needed, _log.Replica)
        : IsJournalNamed && (SavedJournals is null || IsDatabaseSlow || world.Tick - _replicatedTick < ReplicaGraceTicks) ? (JournalUse.Needed, null)
        : (JournalUse.Helps, null);

    /// <summary>The journals that the last committed checkpoint names; null before the first one of this epoch.</summary>
    public (JournalUse Use, Heir? Heir)? SavedJournals { get; private set; }

    public bool AreJournalsUnsaved => SavedJournals != WantedJournals;

    /// <summary>The previous epoch's checkpoint names this process as its heir.</summary>
    public bool IsHeir { get; set; }

    /// <summary>Whether recovery is sure to read the journal that the present replica writes if it is promoted.</summary>
    public bool IsReplicaNamed => SavedJournals?.Heir is { } heir && heir == _log.Replica && (PendingSave is null || PendingSave.Heir == heir);

    /// <summary>The open transfers in the last committed checkpoint; null before the first one.</summary>
    public byte[]? SavedTransfers { get; private set; }

    /// <summary>A checkpoint that waits for replica and journal, is in flight, or has failed.</summary>
    public SaveRegion? PendingSave { get; private set; }

    /// <summary>The pending save was sent at least once. It may be committed, so it is repeated unchanged until that is known.</summary>
    public bool WasSaveSent { get; private set; }

    public bool IsSaveInFlight { get; private set; }

    /// <summary>An arrival waits for its row.</summary>
    public bool IsSaveRequested { get; private set; }

    /// <summary>When the last checkpoint was taken.</summary>
    public uint CheckpointTick { get; private set; }

    /// <summary>The earliest tick at which a failed save is retried.</summary>
    public uint RetryTick { get; private set; }

    public uint SentTick { get; private set; }

    /// <summary>The last save failed or takes long.</summary>
    public bool IsDatabaseSlow { get; set; }

    /// <summary>The log is closed and the database answers.</summary>
    public bool PrefersDatabase => region.Lifecycle.IsLogClosed && !IsDatabaseSlow;

    /// <summary>
    /// Whether a bypassed journal stays bypassed when its disk answers. Going back to it costs another checkpoint and another flush: that would delay a
    /// handover, and a disk that always answers just after the bypass would keep every checkpoint from being sent.
    /// </summary>
    public bool KeepsJournalBypassed => PrefersDatabase || (PendingSave is { Journal: JournalUse.None } && !WasSaveSent && !IsDatabaseSlow);

    /// <summary>Whether recovery is sure to read this server's journal, whatever becomes of the pending save.</summary>
    private bool IsJournalNamed =>
        (SavedJournals is { } saved ? saved.Use == JournalUse.Needed : IsHeir) && PendingSave is null or { Journal: JournalUse.Needed };

    private ulong JournaledNumber => _log.JournalCounts ? _log.Journaled : ulong.MaxValue;

    public void BeginTick()
    {
        if (HasInSyncReplica || SavedJournals is null)
            _replicatedTick = world.Tick;
    }

    public void RequestSave() => IsSaveRequested = true;

    /// <summary>A checkpoint was taken; null if it equals the one in the database.</summary>
    public void Prepared(SaveRegion? save)
    {
        (PendingSave, WasSaveSent, IsSaveRequested, CheckpointTick) = (save, false, false, world.Tick);
        if (save is null)
            DatabaseNumber = _log.Number;
    }

    public void Sent() => (IsSaveInFlight, WasSaveSent, SentTick) = (true, true, world.Tick);

    public void Failed(uint retryTicks) => (IsSaveInFlight, IsDatabaseSlow, RetryTick) = (false, true, world.Tick + retryTicks);

    /// <summary>The pending save was never sent, or was fenced.</summary>
    public void Discard() => (PendingSave, IsSaveInFlight) = (null, false);

    public void Committed(SaveRegion save)
    {
        Discard();
        DatabaseNumber = Math.Max(DatabaseNumber, save.Number);
        (SavedJournals, SavedTransfers, IsDatabaseSlow) = ((save.Journal, save.Heir), save.Transfers, false);
        if (save.Chunks.Count + save.Lumps.Count == 0)
            return;

        region.Unsaved.Saved(save.Number);
        if (!region.Lifecycle.IsLogClosed)
            _log.Saved(save.Number);
    }
}
