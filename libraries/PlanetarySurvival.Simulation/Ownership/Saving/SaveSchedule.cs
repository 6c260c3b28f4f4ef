using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulation.Ownership;

/// <summary>
/// When each region is written to the database: every few seconds, and at once when something waits for it. A save holds one
/// region's state at one log number, and leaves only when that number is durable (rule T4). One is under way per region.
/// </summary>
internal sealed class SaveSchedule(TickContext context, OwnedRegions regions, TerrainLedger terrain, PlayerRoster players)
{
    /// <summary>While replica and journal make writes durable, the database only has to be recent.</summary>
    private const uint TicksPerSave = 5 * ProtocolLimits.TickRate;

    /// <summary>Otherwise the database makes them durable: four times a second.</summary>
    private const uint TicksPerSaveAlone = ProtocolLimits.TickRate / 4;

    /// <summary>Edits and item drops wait no longer than a second, which limits what a forfeit loses.</summary>
    private const uint TicksPerSaveOfEdits = ProtocolLimits.TickRate;

    /// <summary>So many edited chunks are written at once, so that no tick encodes far more.</summary>
    private const int UnsavedChunksMax = 64;

    /// <summary>After a failure: half a second.</summary>
    private const uint TicksPerRetry = ProtocolLimits.TickRate / 2;

    /// <summary>A database that needs longer than half a second is not waited for where play can go on without it.</summary>
    private const uint SilentTicks = ProtocolLimits.TickRate / 2;

    /// <summary>A disk that answers just within a second would otherwise hold each of two checkpoints back for two flushes.</summary>
    private const uint JournalWaitTicksMax = ProtocolLimits.TickRate;

    /// <summary>For waits that follow each other, such as the flushes of a handover, in which players stand still.</summary>
    private const uint ShortJournalWaitTicksMax = ProtocolLimits.TickRate / 2;

    /// <summary>A failover or the drain of a server without the database takes less. After this, the neighbour is closed or cut off for good.</summary>
    private const uint HeldTicksMax = 15 * ProtocolLimits.TickRate;

    private uint _diskAnsweredTick;
    private uint _lastFlushTicks;
    private (uint Tick, int Count) _lateAnswers;

    /// <summary>
    /// Whether the disk's last three answers were all too late, and the database can take its place. Otherwise each region would wait
    /// another second for it, and a player who crosses between them might never be acknowledged.
    /// </summary>
    public bool AvoidsDisk(OwnedRegion region) => _lateAnswers.Count >= 3 && !region.Durability.IsDatabaseSlow;

    public void DiskAnswered()
    {
        // One flush answers for several regions.
        if (_lateAnswers.Tick != context.Tick)
        {
            _lastFlushTicks = context.Tick - _diskAnsweredTick;
            _lateAnswers = (context.Tick, _lastFlushTicks >= JournalWaitTicksMax ? _lateAnswers.Count + 1 : 0);
        }

        _diskAnsweredTick = context.Tick;
    }

    public void Step()
    {
        // All regions share the disk. If each waited its own second, a player who crosses several would wait for all of them in turn.
        if (!regions.Due.Exists(AwaitsJournal))
            _diskAnsweredTick = context.Tick;
        foreach (var region in regions.Due)
        {
            // An unconfirmed handover may yet be undone, so nothing of it becomes durable (rule L8).
            if (region.Lease.HasEnded || region.View.IsProvisional)
                continue;

            var saves = region.Durability;
            if (IsDiskStalled(region) || AvoidsDisk(region) || IsHandOverLate(region) ? AwaitsJournal(region) : IsHeldBackByJournal(region))
                region.Log.BypassJournal();
            if (saves.PendingSave is { } pending ? IsOutdated(region, pending) : region.IsAuthoritative && IsDue(region))
                Prepare(region);
            if (saves is { PendingSave: { } save, SaveInFlight: null } && context.Tick >= saves.RetryTick && (saves.WasSaveSent || MayStart(region, save)))
                Start(region, save);
            saves.IsDatabaseSlow |= saves.SaveInFlight is not null && context.Tick - saves.SentTick > SilentTicks;
        }
    }

    /// <summary>Takes a checkpoint of the region as it is now. It replaces the pending one.</summary>
    /// <param name="region">The region.</param>
    /// <param name="round">The round of the neighbour that it is taken for; 0 if none.</param>
    public void Prepare(OwnedRegion region, ulong round = 0)
    {
        var supersedes = region.Durability.PendingSave is not null;
        region.Durability.Discard();
        var save = Checkpoints.Take(region, context, terrain, allPlayers: supersedes);
        region.Durability.Prepared(save);
        var dependencies = region.Dependencies;
        dependencies.MustAsk = save is { Needs.Count: > 0 };
        dependencies.Round = Math.Max(round, dependencies.Round + (dependencies.MustAsk ? 1u : 0));
    }

    /// <summary>Before the region takes something from a neighbour's round: no checkpoint of that round may contain it (rule C1).</summary>
    public void Join(OwnedRegion region, ulong round)
    {
        if (round <= region.Dependencies.Round)
            return;

        if (region.Dependencies.IsAwaitedBeyondPending)
            Prepare(region, round);
        region.Dependencies.Round = round;
    }

    public void Saved(SaveResult result, ClientSessions sessions)
    {
        if (regions.Of(result.Region) is not { } region || region.Epoch != result.Epoch || region.Durability.SaveInFlight is not { } save)
            return;

        switch (result.Outcome)
        {
            case SaveOutcome.Committed when save.IsRewrite || !region.Dependencies.NeedsRewrite:
                Committed(region, save, result, sessions);
                break;

            case SaveOutcome.Fenced:
                region.Durability.Refused();
                region.Durability.Discard();
                region.Lease.End();
                break;

            case SaveOutcome.Failed:
                region.Durability.Failed(TicksPerRetry);
                break;

            case SaveOutcome.Held:
                Held(region, result.Missing);
                break;

            // A save that was committed just before the database went back counts for nothing either.
            default:
                region.Durability.Refused();
                if (result.Missing is [var lost, ..])
                    Rewrite(region, lost);
                break;
        }
    }

    /// <summary>The database has lost a checkpoint of the region (rule C2).</summary>
    public void Rewrite(OwnedRegion region, in LogPosition lost)
    {
        if (region.Dependencies.NeedsRewrite)
            return;

        context.Output.Requests.Add(new CheckpointLost(region.Id, lost, region.Paging.PagedOut.Count));
        region.Dependencies.NeedsRewrite = true;
        region.Durability.ForgetCheckpoints();
        Prepare(region);
    }

    private void Committed(OwnedRegion region, SaveRegion save, SaveResult result, ClientSessions sessions)
    {
        var isNewest = ReferenceEquals(save, region.Durability.PendingSave);
        region.Durability.Committed(save);
        region.Paging.NoteSaved(save.Chunks, context.Tick);
        region.FormerPlayers.ForgetOld(context.Tick);
        region.Dependencies.NeedsRewrite = false;
        foreach (var row in isNewest ? save.Players : [])
            RemoveIfGone(region, row, result.Stale.Contains(row.Player), sessions);
    }

    private void Held(OwnedRegion region, IReadOnlyList<LogPosition> missing)
    {
        region.Durability.Held(SilentTicks);

        // Players stand still during a handover, which therefore waits no longer for a neighbour than for its own disk.
        region.Durability.IsDatabaseSlow |=
            region.Lifecycle.IsLogClosed && context.Tick - region.Lifecycle.LogClosedTick > ShortJournalWaitTicksMax;
        var waited = context.Tick - region.Durability.HeldSinceTick;
        region.Dependencies.MustAsk |= waited > SilentTicks;
        if (waited <= HeldTicksMax)
            return;

        var dropped = missing.Where(need => region.Unsaved.Needs.TryGetValue(need.Region, out var own) && own.Position == need).ToList();
        foreach (var need in dropped)
        {
            region.Unsaved.Needs.Remove(need.Region);
            region.Unsaved.Gaps[need.Region] = need;
            context.Output.Requests.Add(new DependencyDropped(region.Id, need));
        }

        if (dropped.Count > 0)
            Prepare(region);
    }

    /// <summary>
    /// A player leaves the world only when its row is exactly its present state (rule J1). A stale row means that the account was deleted, or that the player
    /// went on elsewhere after a forfeit.
    /// </summary>
    private void RemoveIfGone(OwnedRegion region, in PlayerSave row, bool isStale, ClientSessions sessions)
    {
        if (region.Lifecycle.IsLogClosed || players.Find(row.Player) is not { } player || player.Region != region || player.Epoch != row.Epoch)
            return;

        if (isStale ? player.IsFrozen : !player.IsLeaving(context.Tick) || row != Checkpoints.Row(player.Record(), online: false))
            return;

        if (!isStale)
            region.Remember(new FormerPlayer(player.Record(), WasTransferred: false));
        sessions.Drop(player, DenyReason.Elsewhere);
    }

    /// <summary>
    /// A save that was sent is repeated unchanged, unless it is held. That may last, and the neighbour that it waits for may itself wait for a newer one,
    /// whose request was lost.
    /// </summary>
    private bool IsOutdated(OwnedRegion region, SaveRegion save)
    {
        var saves = region.Durability;
        var isHeld = saves is { HeldSinceTick: not null, SaveInFlight: null, WasSaveSent: true };
        return ((isHeld || !saves.WasSaveSent) && (save.Journal, save.Heir) != saves.WantedJournals) ||
            (isHeld && region.Dependencies.IsAwaitedBeyondPending && context.Tick - saves.CheckpointTick >= TicksPerSaveOfEdits);
    }

    /// <summary>A checkpoint is never ahead of a replica that could be promoted, nor of a journal that it names: players could not resume from that.</summary>
    private static bool MayStart(OwnedRegion region, SaveRegion save) =>
        (!region.Durability.MayBePromoted || region.Log.Acknowledged >= save.Number) &&
        (save.Journal == JournalUse.None || region.Log.Journaled >= save.Number);

    private static bool AwaitsJournal(OwnedRegion region) => !region.Lease.HasEnded && region.Log.IsJournaled && region.Log.Journaled < region.Log.Number;

    /// <summary>
    /// A player who crosses a border waits for several flushes in a row. After a long one, the next therefore gets only half a second,
    /// while the database can take the journal's place.
    /// </summary>
    private bool IsDiskStalled(OwnedRegion region) => context.Tick - _diskAnsweredTick >
        (_lastFlushTicks > ShortJournalWaitTicksMax && !region.Durability.IsDatabaseSlow ? ShortJournalWaitTicksMax : JournalWaitTicksMax);

    private bool IsHandOverLate(OwnedRegion region) =>
        region.Durability.PrefersDatabase && context.Tick - region.Lifecycle.LogClosedTick > ShortJournalWaitTicksMax;

    /// <summary>
    /// Acknowledgements wait for a checkpoint, which has waited too long for the journal. A migration and a transfer can each add such a
    /// wait for the same player, so it is short while the database can take the journal's place.
    /// </summary>
    private bool IsHeldBackByJournal(OwnedRegion region) =>
        region.Durability is { PendingSave: { Journal: not JournalUse.None } save, WasSaveSent: false, IsDurableWithoutDatabase: false } &&
        region.Log.Journaled < save.Number &&
        context.Tick - region.Durability.UnsentSinceTick >
            (region.Durability.IsDatabaseSlow ? JournalWaitTicksMax : ShortJournalWaitTicksMax);

    /// <summary>A parcel's recipient may be waiting for it in another region.</summary>
    private bool HasUnsavedParcels(OwnedRegion region) =>
        region.Bodiless.DepositedNumber > region.Durability.DatabaseNumber &&
        context.Tick - region.Durability.CheckpointTick >= TicksPerSaveAlone;

    private bool IsDue(OwnedRegion region) =>
        region.Unsaved.Chunks.Count >= UnsavedChunksMax || region.Durability.AreJournalsUnsaved ||
        (IsPlayerCheckpointAllowed(region) &&
            (region.Durability.IsSaveRequested || HasLeavingPlayer(region) || HasUnsavedParcels(region))) ||
        ((HasUrgentChanges(region) || region.Dependencies.IsAwaited) && context.Tick - region.Durability.CheckpointTick >= TicksPerSaveOfEdits) ||
        (region.Durability.IsDurableWithoutDatabase ? context.Tick - region.Durability.CheckpointTick >= TicksPerSave
            : region.Durability.DatabaseNumber < region.Log.Number && context.Tick - region.Durability.CheckpointTick >= TicksPerSaveAlone);

    /// <summary>
    /// A checkpoint writes every player who has moved, so one for each arrival or logout would be quadratic in a crowd. Nobody's play waits
    /// for these checkpoints while replica and journal make the region durable. They are spaced two ticks for each player, up to a second.
    /// </summary>
    private bool IsPlayerCheckpointAllowed(OwnedRegion region) =>
        !region.Durability.IsDurableWithoutDatabase || region.Lifecycle.IsQuiescing ||
        context.Tick - region.Durability.CheckpointTick >=
            Math.Min(2 * (region.Players.Count - context.Options.PromptCheckpointPlayersMax), ProtocolLimits.TickRate);

    private static bool HasUrgentChanges(OwnedRegion region) => region.Unsaved.Any &&
        (region.Entities.Game.Count == 0 || region.Unsaved.Chunks.Count > 0 || region.Entities.UrgentNumber > region.Durability.DatabaseNumber);

    private bool HasLeavingPlayer(OwnedRegion region)
    {
        foreach (var player in region.Players)
        {
            if (player.IsLeaving(context.Tick))
                return true;
        }

        return false;
    }

    /// <summary>Not subject to the lease's deadline: the transaction itself checks the fence.</summary>
    private void Start(OwnedRegion region, SaveRegion save)
    {
        region.Durability.Sent();
        context.Output.Requests.Add(save);
    }
}
