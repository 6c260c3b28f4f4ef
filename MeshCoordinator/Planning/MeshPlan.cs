using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>One round of planning: a working copy of the state that each planned command is applied to at once.</summary>
internal sealed partial class MeshPlan(MeshState state, MeshReports reports, PlanRules rules, TimeSpan now)
{
    private readonly List<PlannedChange> _changes = [];

    // In the order of their names.
    private readonly Dictionary<IncarnationId, ServerShare> _shares = [];
    private readonly MeshState _committed = state;
    private readonly HealingMeasures _measures = reports.Measures;
    private MeshState _state = state;
    private ReplicaChanges _replicas = reports.Changes;

    /// <summary>What was planned so far.</summary>
    public PlannedRound Result => new(_changes, _replicas);

    /// <summary>The silent become suspect, the talkative are trusted again, those that want to go drain, and the long dead are forgotten.</summary>
    public void JudgeServers()
    {
        foreach (var (_, server) in _state.Servers)
        {
            var report = reports.Of(server.Incarnation);
            var drained = _state.Drained.Contains(server.Name) || reports.Surplus.Contains(server.Name) ||
                reports.Database.HasLostAlone(server.Incarnation, now);
            switch (server.State)
            {
                case ServerState.Dead:
                    if (SilenceOf(server.Incarnation) > PlanRules.ForgetDeadAfter)
                        Do(new MeshCommand.Forget(server.Incarnation, default), PlanReason.Gone);
                    break;
                case var _ when server.Leaving:
                    Do(new MeshCommand.Forget(server.Incarnation, report?.Counters ?? default), PlanReason.Gone);
                    break;
                case ServerState.Ready or ServerState.Draining when IsMissed(server.Incarnation):
                    Do(new MeshCommand.SetState(server.Incarnation, ServerState.Suspect), PlanReason.Silence);
                    break;
                case ServerState.Ready or ServerState.Draining when reports.Witnesses.Miss(server, now):
                    Do(new MeshCommand.SetState(server.Incarnation, ServerState.Suspect), PlanReason.Vanished);
                    break;
                case ServerState.Suspect when now - report?.At < Witnesses.SilenceMin && !reports.Faults.IsDown(server.Incarnation):
                    var next = drained || report!.Draining ? ServerState.Draining : ServerState.Ready;
                    Do(new MeshCommand.SetState(server.Incarnation, next), PlanReason.HeardAgain);
                    break;
                case ServerState.Ready when drained || report is { Draining: true }:
                    Do(new MeshCommand.SetState(server.Incarnation, ServerState.Draining), PlanReason.Drain);
                    break;
                case ServerState.Draining when !drained && report is { Draining: false }:
                    Do(new MeshCommand.SetState(server.Incarnation, ServerState.Ready), PlanReason.DrainOver);
                    break;
            }
        }

        // A leaving server that fell silent before it released everything is a suspect like any other.
        foreach (var (_, server) in _state.Servers)
        {
            if (server is { Leaving: true, IsLive: true } && IsMissed(server.Incarnation))
                Do(new MeshCommand.SetState(server.Incarnation, ServerState.Suspect), PlanReason.Silence);
        }
    }

    /// <summary>Adds up what each live server has. Commands that follow keep the sums.</summary>
    public void CountShares()
    {
        foreach (var (id, server) in _state.Servers.Values.Where(server => server.IsLive).Select(server => (server.Incarnation, server)))
        {
            var until = _measures.Exclusions.GetValueOrDefault(server.Name)?.Until;
            _shares.Add(id, new ServerShare(server, reports.Of(id)?.Zone ?? "", reports.StrainOf(id))
            {
                IsExcluded = until > now,
                IsOnProbation = until <= now,
                IsSetAside = _measures.SetAside.Contains(server.Name),
            });
        }

        var load = 0.0;
        foreach (var (_, region) in _state.Regions)
            load += Count(region, 1);

        var size = _shares.Values.Where(share => share.IsReady).Sum(Size);
        foreach (var share in _shares.Values.Where(share => share.IsReady))
            share.FairLoad = Math.Max(Balance.EmptyRegion, load * Size(share) / size);

        static double Size(ServerShare share) => share.Server.PlayersMax is > 0 and var players ? players : PlanRules.PlayersPerServer;
    }

    /// <summary>Regions whose owner has released them, died, been replaced or fallen silent get the next epoch.</summary>
    public void ReplaceOwners()
    {
        foreach (var (_, region) in _state.Regions)
        {
            if (IsFull)
                return;

            if (!region.OwnerGone && _shares.ContainsKey(region.Owner.Incarnation))
                continue;

            if (region.Settled && TryReshape(region))
                continue;

            if (region is { Intent: RegionIntent.Retire, OwnerGone: true, Reservation: null } && !IsNeeded(region.Id))
            {
                Do(new MeshCommand.Deactivate(region.Id, region.Epoch), region.Id, PlanReason.Quiet);
                continue;
            }

            if (!IsBackupAwaited(region) && Successor(region) is { } successor && (region.OwnerGone || MayReplaceSilent(region, successor)))
                Do(region.TakeOverBy(successor.Server.Incarnation), region.Id, PlanReason.OwnerGone);
        }
    }

    /// <summary>What the owners say of their backups, as far as it is news.</summary>
    public void RecordSyncedBackups()
    {
        foreach (var (_, region) in _state.Regions)
        {
            if (!region.Open || region.Backup is not { } backup || reports.Held(region) is not { } held)
                continue;

            var synced = held.SyncedBackup == backup.Incarnation;
            if (reports.KnowsReplica(region, _committed.Revision) && synced != region.BackupSynced)
                Do(new MeshCommand.SetSynced(region.Id, region.Epoch, backup.Incarnation, synced), region.Id, PlanReason.BackupNews);
        }
    }

    /// <summary>Every region with a live owner gets a backup on another ready server that the owner reaches, or none if there is no such server.</summary>
    public void NameBackups()
    {
        foreach (var (_, region) in _state.Regions)
        {
            if (IsFull)
                return;

            if (region.Intent == RegionIntent.Retire || region.OwnerGone || !_shares.ContainsKey(region.Owner.Incarnation))
                continue;

            var current = region.Backup is { } backup && reports.AreConnected(region.Owner, backup) ? ShareOf(backup) : null;
            if (current is { IsReady: true } || (current is { Server.Leaving: false } && (IsHandedOver(region) || MustFinishMove(region))))
                continue;

            if (current is null && _replicas.Of(region.Id) is { IsProposed: false } change)
                _replicas = _replicas.Without(change);
            if ((BestBackup(region) ?? (current is null ? ExcludedBackup(region) : null)) is { } better)
                ChangeReplica(region, better, PlanReason.BackupMissing);
            else if (current is null ? region.Backup is not null : IsExiting(region.Backup) && !IsExiting(region.Owner) && CanPrepare(region))
                ChangeReplica(region, null, PlanReason.BackupMissing);
        }
    }

    // The silent owner may still be acting, so it is replaced only by a server that can go on: without the database, that is the heir.
    private bool MayReplaceSilent(RegionRecord region, ServerShare successor)
    {
        var hasDatabase = reports.FencesWritable && !reports.IsDatabaseInDoubt;
        return !IsAboutToExit(successor) && (region.OpensEarlyFor(successor.Server.Incarnation)
            ? hasDatabase || reports.Witnesses.HasHeirWaiting(region)
            : hasDatabase && !reports.Witnesses.IsOnlySuspected(_state.Find(region.Owner.Incarnation), now));
    }

    // The former owner that drains is all that the new one has to lean on until it acts: only then does somebody else become the backup.
    private bool IsHandedOver(RegionRecord region) => region.BackupSynced && (!region.Open || reports.Held(region) is null);

    // The owner may be releasing already. With another replica, the region would then wait for the target's reserved lease (rule L8).
    private bool MustFinishMove(RegionRecord region) => region.Intent == RegionIntent.Move && !CanPrepare(region);

    /// <summary>
    /// Whether the server that holds everything acknowledged is only silent: the in-sync replica, or an owner that was just promoted. Any other server would
    /// need the former owner's journal.
    /// </summary>
    private bool IsBackupAwaited(RegionRecord region)
    {
        var isPromoted = region is { Cold: false, OwnerGone: false } && reports.Held(region) is null;
        return (region.BackupSynced ? region.Backup : isPromoted ? region.Owner : null) is { } holder &&
            _state.Find(holder.Incarnation) is { State: ServerState.Suspect } && SilenceOf(holder.Incarnation) < PlanRules.BackupBackWithin;
    }

    /// <summary>
    /// A stopping server with no regions and no ready peer exits without waiting for another map. A failover to it would only fence out the silent owner,
    /// which may still write its final checkpoints.
    /// </summary>
    private bool IsAboutToExit(ServerShare share) =>
        share.Regions == 0 && reports.Of(share.Server.Incarnation) is { Draining: true } && !_shares.Values.Any(other => other.IsReady);

    private ServerShare? Successor(RegionRecord region)
    {
        // Only a synced backup has what was acknowledged; it is taken even from a server that drains.
        if (region.BackupSynced && ShareOf(region.Backup) is { Server.Leaving: false } synced)
            return synced;

        // Released, and then the backup was lost: the owner still holds what it gave up, and nobody else does. A cold region may never have loaded.
        if (region.OwnerGone && ShareOf(region.Owner) is { Server.Leaving: false } former &&
            !(region.Cold && reports.Database.HasLostAlone(region.Owner.Incarnation, now)))
            return former;

        return BestOwner(region.Id, region.Owner.Incarnation) ?? BestOwner(region.Id, except: default);
    }

    private TimeSpan SilenceOf(IncarnationId server) => reports.HasMet(server) ? reports.SilenceOf(server, now) : TimeSpan.Zero;

    private bool IsMissed(IncarnationId server) => reports.HasMet(server) && reports.IsMissed(server, now);

    private ServerShare? ShareOf(Holder? holder) => holder is { } server ? _shares.GetValueOrDefault(server.Incarnation) : null;

    private bool IsFull => _changes.Count >= MeshLimits.CommandsPerEntryMax;

    private bool Do(MeshCommand command, PlanReason reason)
    {
        if (IsFull)
            return false;

        var next = _state.Apply(command);
        if (ReferenceEquals(next, _state))
            return false;

        _state = next;
        _changes.Add(new PlannedChange(command, reason));
        return true;
    }

    private void Do(MeshCommand command, RegionId region, PlanReason reason)
    {
        // An owner that is not heard may have crashed, and a stalled one may hang, though neither is a suspect yet. Only the in-sync
        // replica could then open the region without the journal.
        var before = _state.Regions.GetValueOrDefault(region);
        if (command is MeshCommand.SetBackup && before is { BackupSynced: true, Backup: { } replica } &&
            (!reports.IsRecent(before.Owner.Incarnation, now) || reports.Of(before.Owner.Incarnation)!.IsStalled ||
                MayHaveVanishedWith(before.Owner, replica)))
            return;

        if (!Do(command, reason))
            return;

        if (before is not null)
            Count(before, -1);
        if (_state.Regions.TryGetValue(region, out var after))
            Count(after, 1);
    }

    // An early suspicion comes while the last heartbeat of a server that vanished at the same moment still looks recent.
    private bool MayHaveVanishedWith(Holder owner, Holder replica) => _state.Find(replica.Incarnation) is { State: ServerState.Suspect } &&
        reports.Of(owner.Incarnation)?.At - reports.Of(replica.Incarnation)?.At < Witnesses.SilenceMin;

    private double Count(RegionRecord region, int sign)
    {
        var weight = Balance.Weight(reports.PlayersIn(region.Id));
        if (ShareOf(region.Owner) is { } owner)
        {
            owner.Regions += sign;
            owner.Crowds += PlanRules.IsCrowd(reports.PlayersIn(region.Id)) ? sign : 0;
            owner.Load += sign * weight;
        }

        if (ShareOf(region.Backup) is { } backup)
            backup.StandbyLoad += sign * weight;

        return weight;
    }
}
