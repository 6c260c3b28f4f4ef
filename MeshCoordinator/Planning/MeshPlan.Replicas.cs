using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>How a region gets another replica without ever depending on one machine (rule T8).</summary>
internal sealed partial class MeshPlan
{
    /// <summary>Commits the changes that owners have prepared, and cancels those that cannot be finished.</summary>
    public void FinishReplicaChanges()
    {
        foreach (var change in reports.Changes.All)
        {
            var region = (change.IsProposed ? _committed : _state).Regions.GetValueOrDefault(change.Region);
            if (region?.Epoch != change.Epoch || region.Backup == change.Next || !(change.IsProposed || IsPossible(change, region)))
                _replicas = _replicas.Without(change);
            else if (change.IsProposed || reports.Held(region)?.PreparedChange == change.Id)
                Finish(change, region);
        }
    }

    private bool IsPossible(ReplicaChange change, RegionRecord region) =>
        region is { OwnerGone: false, BackupSynced: true, IsAsked: false } && ShareOf(region.Owner) is not null &&
        (change.Next is { } next ? ShareOf(next) is { IsReady: true } && reports.AreConnected(region.Owner, next)
            : change.Reason == PlanReason.Quiet ? !IsNeeded(region.Id)
            : IsExiting(region.Backup) && BestBackup(region) is null);

    // A swap whose proposal failed is proposed again, even if it would change nothing now: only a success shows that the first one is over.
    private void Finish(ReplicaChange change, RegionRecord region)
    {
        if (_changes.Count + 2 > MeshLimits.CommandsPerEntryMax / 2)
            return;

        MeshCommand[] commands = change.Next is { Incarnation: var next }
            ? [new MeshCommand.SetBackup(region.Id, region.Epoch, next), new MeshCommand.SetSynced(region.Id, region.Epoch, next, Synced: true)]
            : [change.Reason == PlanReason.Quiet ? new MeshCommand.Retire(region.Id, region.Epoch) : new MeshCommand.SetBackup(region.Id, region.Epoch, null)];
        _replicas = _replicas.With(change with { IsProposed = true });
        _changes.AddRange(commands.Select(command => new PlannedChange(command, change.Reason)));
        if (_state.Regions.GetValueOrDefault(region.Id) is not { } before)
            return;

        _state = _state.Apply(commands);
        Count(before, -1);
        Count(_state.Regions[region.Id], 1);
    }

    /// <summary>Names another replica or none. One that is in sync stays until the owner is ready to do without it.</summary>
    private void ChangeReplica(RegionRecord region, ServerShare? next, PlanReason reason)
    {
        if (IsChanging(region))
            return;

        if (CanPrepare(region))
        {
            var id = (ulong)now.Ticks + 1;
            _replicas = _replicas.With(new(region.Id, region.Epoch, id, region.Owner.Incarnation, next?.Server.Holder, reason));
            next?.StandbyLoad += Balance.Weight(reports.PlayersIn(region.Id));
        }
        else if (next is null && reason == PlanReason.Quiet)
        {
            Do(new MeshCommand.Retire(region.Id, region.Epoch), region.Id, reason);
        }
        else
        {
            Do(new MeshCommand.SetBackup(region.Id, region.Epoch, next?.Server.Incarnation), region.Id, reason);
        }
    }

    private bool IsChanging(RegionRecord region) => _replicas.Of(region.Id) is not null;

    // A replica that is silent or unreachable holds acknowledgements up, so it is dropped at once.
    private bool CanPrepare(RegionRecord region) =>
        region is { BackupSynced: true, Backup: { } replica } && ShareOf(replica) is not null && reports.AreConnected(region.Owner, replica) &&
        reports.Of(region.Owner.Incarnation) is not null;

    private bool IsExiting(Holder? server) => server is { } holder && reports.Of(holder.Incarnation) is { Draining: true };

    /// <summary>Whether a server would fail together with a region's owner, although a ready one in another zone would not.</summary>
    private bool IsInSameZone(RegionRecord region, ServerShare server) =>
        ShareOf(region.Owner) is { Zone.Length: > 0 } owner && server.Zone == owner.Zone && BestBackup(region)?.Zone is { } zone && zone != owner.Zone;
}
