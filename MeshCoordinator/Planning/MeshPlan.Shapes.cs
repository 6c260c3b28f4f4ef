using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>Which regions are divided into their eight parts, and which parts become one again.</summary>
internal sealed partial class MeshPlan
{
    // A region is split before it runs out of room for structures, and parts merge only well below that.
    private const int StructuresToSplit = MeshLimits.EntitiesPerRegionMax * 7 / 8;
    private const int StructuresToMerge = MeshLimits.EntitiesPerRegionMax * 3 / 4;

    // Regions whose parts are brought together: balance leaves them alone.
    private readonly HashSet<RegionId> _gathering = [];

    /// <summary>
    /// Divides what is crowded, and unites what has been calm for long. Between the two lie half of the players, half of a tick, and a minute, so that nothing
    /// goes to and fro.
    /// </summary>
    public void ReshapeRegions()
    {
        if (!rules.DividesRegions || _state.BalancingPaused)
            return;

        foreach (var (id, region) in _state.Regions)
        {
            if (region.Intent == RegionIntent.Split && !region.OwnerGone && ShareOf(region.Owner) is not { IsHealthy: true })
                Do(new MeshCommand.Stay(id, region.Epoch), id, PlanReason.Drain);
            else if (IsCrowded(region) && !IsChanging(region))
                Do(new MeshCommand.Divide(id, region.Epoch), id, PlanReason.Crowded);

            // Once for the eight of them.
            if (id.Level > 0 && id == id.Parent.Child(0) && PartsOf(id.Parent) is { } parts)
                Unite(id.Parent, parts);
        }
    }

    /// <summary>The next step of a region that its owner has settled and released for this. False if it has to go to its next owner as it is.</summary>
    private bool TryReshape(RegionRecord region)
    {
        if (region.Intent == RegionIntent.Split)
            return DoAll(new MeshCommand.ReplaceByParts(region.Id, region.Epoch), region.Id, PlanReason.Crowded);

        if (region.Intent != RegionIntent.Merge || ShareOf(region.Owner) is null)
            return false;

        // One of the eight before may have brought it about already; or the owner releases the others in a moment.
        var parts = PartsOf(region.Id.Parent);
        return parts is null || DoAll(new MeshCommand.ReplaceByWhole(region.Id.Parent, parts.Max(part => part.Epoch)), region.Id.Parent, PlanReason.Calm) ||
            parts.All(part => part.Intent == RegionIntent.Merge);
    }

    private bool IsCrowded(RegionRecord region)
    {
        var players = reports.PlayersIn(region.Id);
        var isBuiltUp = players > 0 && ContentsOf(region).Structures >= StructuresToSplit;
        if ((players < 2 && !isBuiltUp) || region.Id.Level == RegionId.LevelMax ||
            region is not { Open: true, BackupSynced: true, IsAsked: false } ||
            ShareOf(region.Owner) is not { IsHealthy: true } owner || _state.Regions.Count + 7 > rules.RegionsMax)
            return false;

        var isSlow = reports.TickMillisecondsOf(owner.Server.Incarnation) > PlanRules.TickMillisecondsMax && IsStrainKnown(owner) &&
            _state.Regions.Values.All(other => other.Owner != region.Owner || reports.PlayersIn(other.Id) <= players) &&
            _shares.Values.Any(share => share.IsReady && IsCalm(share.Server.Holder));
        var isCostly = _measures.CostlyRegions.GetValueOrDefault(region.Id);
        return (players > rules.PlayersPerRegionMax || isSlow || isBuiltUp || isCostly) && HasRested(region.Id);
    }

    private bool HasRested(RegionId region) =>
        reports.HasRestedSince(region, now - rules.RestFor) && reports.HasKeptShapeSince(region, now - rules.RestFor);

    /// <summary>The next step towards one region: all parts to one owner, then to one backup, then their owner is asked.</summary>
    private void Unite(RegionId region, RegionRecord[] parts)
    {
        var isCalm = reports.CalmFor(region, now) > rules.RestFor &&
            parts.All(part => part.Intent is not (RegionIntent.Split or RegionIntent.Retire) && IsCalm(part.Owner));
        isCalm = isCalm && IsNeeded(region) && FitOneRegion(parts) && reports.HasKeptShapeSince(parts[0].Id, now - rules.RestFor) &&
            !reports.Faults.Isolations(_state).Any(isolation => isolation.Covers(region)) &&
            !parts.Any(part => _measures.CostlyRegions.ContainsKey(part.Id));
        if (parts.Any(part => part.Intent == RegionIntent.Merge))
        {
            var goesOn = isCalm && parts.All(part => part.Intent == RegionIntent.Merge);
            foreach (var part in parts.Where(part => part is { Intent: RegionIntent.Merge, OwnerGone: false } && !goesOn))
                Do(new MeshCommand.Stay(part.Id, part.Epoch), part.Id, PlanReason.Needed);
            return;
        }

        if (!isCalm)
            return;

        _gathering.Add(region);
        var owner = parts.GroupBy(part => part.Owner).OrderByDescending(group => group.Count()).ThenBy(group => group.Key.Server, StringComparer.Ordinal)
            .Select(group => ShareOf(group.Key)).FirstOrDefault(share => share is { IsReady: true });
        if (owner is null)
            return;

        if (parts.Any(part => part.Owner != owner.Server.Holder))
        {
            GatherAt(owner, parts);
            return;
        }

        var backup = parts.Select(part => ShareOf(part.Backup)).FirstOrDefault(share => share is { IsReady: true } && !IsInSameZone(parts[0], share))
            ?? BestBackup(parts[0]);
        foreach (var part in parts.Where(part => backup is not null && part.Backup != backup.Server.Holder))
            ChangeReplica(part, backup, PlanReason.Calm);

        if (!parts.Any(IsChanging))
            Do(new MeshCommand.Unite(region, parts.Max(part => part.Epoch)), PlanReason.Calm);
    }

    private bool FitOneRegion(RegionRecord[] parts)
    {
        var all = parts.Select(ContentsOf).ToArray();
        return all.Sum(one => one.Structures) <= StructuresToMerge &&
            Math.Max(all.Sum(one => one.Drops), all.Sum(one => one.GameEntities)) <= MeshLimits.EntitiesPerRegionMax;
    }

    private (RegionId Region, uint Drops, uint Structures, uint GameEntities) ContentsOf(RegionRecord region) =>
        (reports.Of(region.Owner.Incarnation)?.Contents ?? []).FirstOrDefault(one => one.Region == region.Id);

    private bool IsCalm(Holder owner) => reports.TickMillisecondsOf(owner.Incarnation) <= PlanRules.TickMillisecondsCalm;

    private void GatherAt(ServerShare owner, RegionRecord[] parts)
    {
        if (reports.MovedSince(now - PlanRules.Minute) >= rules.MovesPerMinute)
            return;

        foreach (var part in parts)
        {
            if (part.Owner != owner.Server.Holder && part is { Open: true, Intent: not RegionIntent.Move, OwnerGone: false } &&
                owner.Moves < PlanRules.DrainingMovesMax && ShareOf(part.Owner) is { } source)
                Move(part, source, IsInSameZone(part, owner) ? Detour(part) : owner, PlanReason.Calm);
        }
    }

    // Within a zone, both servers of a migration could fail together.
    private ServerShare Detour(RegionRecord part) =>
        ShareOf(part.Backup) is { IsReady: true } replica && !IsInSameZone(part, replica) ? replica : BestBackup(part)!;

    /// <summary>Whether a region is asked to change its shape, or is brought together with its siblings for that.</summary>
    private bool IsReshaped(RegionRecord region) =>
        region.Intent is RegionIntent.Split or RegionIntent.Merge || (region.Id.Level > 0 && _gathering.Contains(region.Id.Parent));

    private RegionRecord[]? PartsOf(RegionId region)
    {
        var parts = new RegionRecord[8];
        for (var i = 0; i < parts.Length; i++)
        {
            if (!_state.Regions.TryGetValue(region.Child(i), out parts[i]!))
                return null;
        }

        return parts;
    }

    /// <summary>As <see cref="Do(MeshCommand, RegionId, PlanReason)"/>, for a command that changes the region and its parts.</summary>
    private bool DoAll(MeshCommand command, RegionId region, PlanReason reason)
    {
        var before = _state;
        if (!Do(command, reason))
            return false;

        foreach (var id in Enumerable.Range(0, 8).Select(region.Child).Append(region))
        {
            if (before.Regions.TryGetValue(id, out var former))
                Count(former, -1);
            if (_state.Regions.TryGetValue(id, out var next))
                Count(next, 1);
        }

        return true;
    }
}
