using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>Which regions go to another server.</summary>
internal sealed partial class MeshPlan
{
    /// <summary>
    /// Away from draining servers, and wherever the mesh is better for it by more than it costs. A server takes part in one such move at a time, and a
    /// region that has just moved rests. A new leader balances when it has heard everybody: until then most players are unknown to it.
    /// </summary>
    public void MoveRegions()
    {
        FindMovable();
        TestCostlyRegions();
        foreach (var server in _shares.Values)
        {
            if (server is { IsDraining: true, Movable: { } regions })
                Drain(server, regions);
        }

        SeparateZones();
        var isHeard = _shares.Values.All(share => !share.IsReady || reports.Of(share.Server.Incarnation) is not null);
        if (!isHeard || _state.BalancingPaused || reports.MovedSince(now - PlanRules.Minute) >= rules.MovesPerMinute)
            return;

        foreach (var server in _shares.Values.Where(share => share is { IsReady: true, Moves: 0, Movable: not null }).OrderByDescending(share => share.Load))
        {
            // Another move of this round may have begun with it.
            if (server.Moves == 0)
                Relieve(server, server.Movable!);
        }
    }

    /// <summary>Of many servers only some are looked at in a round, in turns: a round costs the same however many there are.</summary>
    private void FindMovable()
    {
        var turns = (_shares.Count + rules.ServersPerRound - 1) / rules.ServersPerRound;
        foreach (var (index, share) in _shares.Values.Index())
        {
            if (share.IsDraining || index % turns == now.Ticks / PlanRules.Turn.Ticks % turns)
                share.Movable = [];
        }

        foreach (var (_, region) in _state.Regions)
        {
            var owner = ShareOf(region.Owner);
            var change = _replicas.Of(region.Id);
            if (region is { Open: true, Intent: not RegionIntent.Move, OwnerGone: false } && reports.IsHeard(region) && change is null)
            {
                if (region.Intent != RegionIntent.Retire && !_measures.RegionsOnTrial.Contains(region.Id) &&
                    (owner is { IsHealthy: false } || !(IsReshaped(region) || _measures.CostlyRegions.ContainsKey(region.Id))))
                    owner?.Movable?.Add(region);
                continue;
            }

            CountMove(owner);
            CountMove(ShareOf(change?.Next ?? region.Backup));
        }

        static void CountMove(ServerShare? server)
        {
            if (server is not null)
                server.Moves++;
        }
    }

    /// <summary>A costly region goes to its replica once, to show whether the delay follows it or is the machine's (rule F9).</summary>
    private void TestCostlyRegions()
    {
        foreach (var (id, _) in _measures.CostlyRegions.Where(costly => !costly.Value && !_measures.RegionsOnTrial.Contains(costly.Key)))
        {
            // One that has changed its owner in this round is not heard yet.
            if (_state.Regions.GetValueOrDefault(id) is { Open: true, OwnerGone: false, IsAsked: false, BackupSynced: true } region &&
                reports.IsHeard(region) && ShareOf(region.Owner) is { } owner && ShareOf(region.Backup) is { IsReady: true } replica)
                Move(region, owner, replica, PlanReason.Costly);
        }
    }

    // Those with few players first, while the backups of the others are brought up to date.
    private void Drain(ServerShare server, List<RegionRecord> regions)
    {
        var reason = server.IsExcluded ? PlanReason.Excluded : server.IsHealthy ? PlanReason.Costly : PlanReason.Drain;
        foreach (var region in regions.OrderBy(region => reports.PlayersIn(region.Id)))
        {
            if (server.Moves < PlanRules.DrainingMovesMax && region.BackupSynced && ShareOf(region.Backup) is { IsReady: true } backup)
                Move(region, server, backup, reason);
        }
    }

    private void Relieve(ServerShare source, List<RegionRecord> regions)
    {
        var (region, target, most, reason) = (default(RegionRecord), default(ServerShare), 0.0, PlanReason.Balance);
        var calmest = LeastLoaded(
            share => share != source && Balance.MayTake(share, source, players: 0) && !(regions is [var any, ..] && IsInSameZone(any, share)),
            share => share.Load);
        foreach (var candidate in regions)
        {
            // A server that came back is given something at once: it is not ready before.
            var hasRested = reports.HasRestedSince(candidate.Id, now - (reports.WasDisplaced(candidate.Id) ? PlanRules.RestAfterDrain : rules.RestFor));
            if (!hasRested && calmest is not { Regions: 0 })
                continue;

            LookAround(candidate.Id);
            Consider(candidate, calmest);
            if (!hasRested)
                continue;

            Consider(candidate, ShareOf(candidate.Backup));
            foreach (var (neighbour, _) in _around)
                Consider(candidate, neighbour);
        }

        if (region is not null && target is not null)
            Move(region, source, target, reason);

        void Consider(RegionRecord candidate, ServerShare? other)
        {
            var players = reports.PlayersIn(candidate.Id);
            if (other is null || other == source || !Balance.MayTake(other, source, players) || !reports.AreConnected(candidate.Owner, other.Server.Holder) ||
                IsInSameZone(candidate, other))
                return;

            var weight = Balance.Weight(players);
            var spread = Balance.Removed(source, weight) - Balance.Added(other, weight);
            var isOverload = source.Strain > Balance.StrainMax && players > 0 && IsStrainKnown(source) && IsStrainKnown(other);
            var relieved = isOverload ? Balance.Relieved(source, other, weight) : spread;
            if (source.Regions == 1 && !isOverload)
                return;

            var makesRoom = other.Crowds == 0 && source.Crowds > (PlanRules.IsCrowd(players) ? 1 : 0);
            var gain = Math.Max(spread, relieved) + Nearness(other) - Nearness(source) - Balance.CostOfMove(candidate, players, other) +
                (makesRoom ? Balance.RoomForCrowd / (1 + players) : 0) +
                (other.Regions == 0 && source.Regions > 1 ? Balance.FirstRegion / (1 + players) : 0);
            if (gain <= most)
                return;

            region = candidate;
            target = other;
            most = gain;
            reason = makesRoom ? PlanReason.RoomForCrowd : relieved > spread ? PlanReason.Overload : PlanReason.Balance;
        }
    }

    private bool IsStrainKnown(ServerShare server) => reports.HasKeptSince(server.Server.Incarnation, now - rules.RestFor);

    /// <summary>A replica in its owner's zone moves to another, one for each server at a time. That is no balancing, so it is never paused.</summary>
    private void SeparateZones()
    {
        foreach (var server in _shares.Values)
        {
            if (server is not { IsReady: true, Moves: 0, Zone.Length: > 0, Movable: { } regions } || regions.Exists(region => !region.BackupSynced) ||
                regions.Find(region => ShareOf(region.Backup) is { } replica && IsInSameZone(region, replica)) is not { } close)
                continue;

            ChangeReplica(close, BestBackup(close), PlanReason.SameZone);
            server.Moves++;
        }
    }

    /// <summary>The next step of a move: the target becomes the backup, and takes over when it holds everything.</summary>
    private void Move(RegionRecord region, ServerShare source, ServerShare target, PlanReason reason)
    {
        if (region.Backup != target.Server.Holder)
            ChangeReplica(region, target, reason);
        else if (region.BackupSynced && !IsChanging(region))
            Do(new MeshCommand.Move(region.Id, region.Epoch), region.Id, reason);

        source.Moves++;
        target.Moves++;
    }
}
