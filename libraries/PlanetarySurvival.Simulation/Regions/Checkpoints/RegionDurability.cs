namespace PlanetarySurvival.Simulation.Regions;

/// <summary>Tracks a region's checkpoints, and decides from them, the replica and the journal which log entries are durable (rules T0, R1).</summary>
internal sealed class RegionDurability(OwnedRegion region, TickContext context)
{
    /// <summary>For a minute, a region can write again what it has saved and no longer holds (rule C2).</summary>
    public const uint RecentTicks = 60 * ProtocolLimits.TickRate;

    /// <summary>For three seconds after a replica is lost the checkpoint keeps requiring the journal: the next replica then counts without a save.</summary>
    private const uint ReplicaGraceTicks = 3 * ProtocolLimits.TickRate;

    private readonly RegionLog _log = region.Log;
    private uint _replicatedTick;
    private uint? _pendingHeldTick;
    private bool _isSupersededInDoubt;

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
    public bool IsDurableWithoutDatabase => HasInSyncReplica && _log.JournalCounts && IsJournalNamed;

    /// <summary>Whether the map records the present replica as in sync.</summary>
    public bool HasInSyncReplica => region.View.IsReplicaSynced && _log.ReplicaIncarnation == region.View.ReplicaIncarnation;

    /// <summary>The replica is recorded as in sync, or that may be on its way to the map: neither acknowledgements nor checkpoints may overtake it.</summary>
    public bool MayBePromoted => HasInSyncReplica || _log.Replica is { IsSynced: true } || _log.NextReplica is { IsSynced: true };

    /// <summary>The log is closed, and the next checkpoint is a final one: complete without a journal.</summary>
    public bool IsFinal => region.Lifecycle.IsLogClosed && (region.Lifecycle.NeedsFinalCheckpoint || !HasInSyncReplica);

    /// <summary>The journals that the next checkpoint should name.</summary>
    public (JournalUse Use, Heir? Heir) WantedJournals =>
        !_log.JournalCounts || IsFinal ? (JournalUse.None, null)
        : region.ReplicaChange is { Next: null } && !IsDatabaseSlow ? (JournalUse.Helps, null)
        : HasInSyncReplica ? (JournalUse.Needed, _log.Replica?.Replica)
        : IsJournalNamed && (SavedJournals is null || IsDatabaseSlow || context.Tick - _replicatedTick < ReplicaGraceTicks) ? (JournalUse.Needed, null)
        : (JournalUse.Helps, null);

    /// <summary>The journals that the last committed checkpoint names; null before the first one of this epoch.</summary>
    public (JournalUse Use, Heir? Heir)? SavedJournals { get; private set; }

    public bool AreJournalsUnsaved => SavedJournals != WantedJournals || _isSupersededInDoubt;

    /// <summary>Whether the region can lose its replica, and then its owner's disk, without a forfeit.</summary>
    public bool NeedsNoJournal => SavedJournals is { Use: not JournalUse.Needed } && PendingSave?.Journal != JournalUse.Needed && !_isSupersededInDoubt;

    /// <summary>The previous epoch's checkpoint names this process as its heir.</summary>
    public bool IsHeir { get; set; }

    /// <summary>Whether recovery is sure to read the journal that the present replica writes if it is promoted.</summary>
    public bool IsReplicaNamed => SavedJournals?.Heir is { } heir && heir == _log.Replica?.Replica && (PendingSave is null || PendingSave.Heir == heir);

    /// <summary>The open transfers in the last committed checkpoint; null before the first one.</summary>
    public byte[]? SavedTransfers { get; private set; }

    /// <summary>A checkpoint that waits for replica and journal, is in flight, is held, or has failed.</summary>
    public SaveRegion? PendingSave { get; private set; }

    /// <summary>The pending save was sent at least once. It may be committed, so it is repeated unchanged until that is known.</summary>
    public bool WasSaveSent { get; private set; }

    /// <summary>The save that the database has not answered yet: the pending one, or one that it has superseded.</summary>
    public SaveRegion? SaveInFlight { get; private set; }

    /// <summary>Since when the database holds this region's checkpoints back for those of neighbours (rule C1); null if it does not.</summary>
    public uint? HeldSinceTick { get; private set; }

    /// <summary>An arrival waits for its row.</summary>
    public bool IsSaveRequested { get; private set; }

    /// <summary>When the last checkpoint was taken.</summary>
    public uint CheckpointTick { get; private set; }

    /// <summary>Since when a checkpoint has waited to be sent, counting the unsent ones that it has replaced; null if none waits.</summary>
    public uint? UnsentSinceTick { get; private set; }

    /// <summary>The earliest tick at which a failed save is retried.</summary>
    public uint RetryTick { get; private set; }

    public uint SentTick { get; private set; }

    /// <summary>The last save failed, takes long, or has been held for long.</summary>
    public bool IsDatabaseSlow { get; set; }

    /// <summary>The log is closed and the database answers.</summary>
    public bool PrefersDatabase => region.Lifecycle.IsLogClosed && !IsDatabaseSlow;

    /// <summary>
    /// Whether a bypassed journal stays bypassed when its disk answers. Going back to it costs another checkpoint and another flush: that would delay a
    /// handover, and a disk that always answers just after the bypass would keep every checkpoint from being sent. One that is held for a
    /// neighbour would be replaced by one that waits for the same neighbour, and for the disk too.
    /// </summary>
    public bool KeepsJournalBypassed => PrefersDatabase || (PendingSave is { Journal: JournalUse.None } && (!IsDatabaseSlow || HeldSinceTick is not null));

    /// <summary>Whether recovery is sure to read this server's journal, whatever becomes of the pending save.</summary>
    private bool IsJournalNamed =>
        (SavedJournals is { } saved ? saved.Use == JournalUse.Needed : IsHeir) && PendingSave is null or { Journal: JournalUse.Needed };

    private ulong JournaledNumber => _log.JournalCounts ? _log.Journaled : ulong.MaxValue;

    public void BeginTick()
    {
        if (HasInSyncReplica || SavedJournals is null)
            _replicatedTick = context.Tick;
    }

    public void RequestSave() => IsSaveRequested = true;

    /// <summary>A checkpoint was taken; null if it equals the one in the database.</summary>
    public void Prepared(SaveRegion? save)
    {
        PendingSave = save;
        WasSaveSent = false;
        IsSaveRequested = false;
        CheckpointTick = context.Tick;
        _pendingHeldTick = null;
        UnsentSinceTick = save is null ? null : UnsentSinceTick ?? context.Tick;
        if (save is null)
            DatabaseNumber = _log.Number;
    }

    public void Sent()
    {
        SaveInFlight = PendingSave;
        WasSaveSent = true;
        SentTick = context.Tick;
        UnsentSinceTick = null;
    }

    public void Failed(uint retryTicks)
    {
        SaveInFlight = null;
        HeldSinceTick = null;
        IsDatabaseSlow = true;
        RetryTick = context.Tick + retryTicks;
    }

    /// <summary>
    /// The save is repeated soon, and less often the longer it has been held. Only a repetition shows that a neighbour has committed it,
    /// so a newer checkpoint starts with short pauses again.
    /// </summary>
    public void Held(uint slowAfterTicks)
    {
        var waited = context.Tick - (HeldSinceTick ??= context.Tick);
        SaveInFlight = null;
        IsDatabaseSlow = waited > slowAfterTicks;
        var pause = WasSaveSent ? context.Tick - (_pendingHeldTick ??= context.Tick) : 0;
        RetryTick = context.Tick + Math.Min(1 + pause / 2, slowAfterTicks / 2);
    }

    /// <summary>Makes way for a newer checkpoint. One that was sent may yet be committed, so only what both say of the journals still counts.</summary>
    public void Discard()
    {
        if (PendingSave is { } sent && WasSaveSent)
        {
            _isSupersededInDoubt = true;
            IsHeir &= sent.Journal == JournalUse.Needed;
            if (SavedJournals is var (use, heir))
                SavedJournals = (use == sent.Journal ? use : JournalUse.Helps, heir == sent.Heir ? heir : null);
        }

        PendingSave = null;
    }

    /// <summary>The database refused the save in flight.</summary>
    public void Refused() => SaveInFlight = null;

    /// <summary>The database has gone back to a state from before the last checkpoint, which may name any journals.</summary>
    public void ForgetCheckpoints()
    {
        IsHeir = false;
        SavedJournals = null;
        SavedTransfers = null;
        DatabaseNumber = 0;
    }

    public void Committed(SaveRegion save)
    {
        Invariant.AtMost(save.Number, _log.Number, "a checkpoint holds only entries that were logged");
        Invariant.AtMost(DatabaseNumber, save.Number, "checkpoints are committed in the order of the log");
        if (ReferenceEquals(PendingSave, save))
            PendingSave = null;
        SaveInFlight = null;
        HeldSinceTick = null;
        _isSupersededInDoubt = false;
        DatabaseNumber = save.Number;
        (SavedJournals, SavedTransfers, IsDatabaseSlow) = ((save.Journal, save.Heir), save.Transfers, false);
        region.Unsaved.Saved(save.Number);
        if (save.Gaps.Count > 0 && save.Gaps.SequenceEqual(region.Unsaved.Gaps.Values))
            region.Unsaved.Gaps.Clear();
        var position = new LogPosition(region.Id, region.Epoch, save.Number);
        if (region.Lifecycle.IsLogClosed)
        {
            region.Unsaved.Depend(region.Id, position, save.Number);
            return;
        }

        _log.Saved(save.Number);
        region.Dependencies.Add(position);
    }
}
