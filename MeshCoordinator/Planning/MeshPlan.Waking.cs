using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// Which regions are active (rule G8). Players come first. The regions that are active without a player, the background, share one budget.
/// </summary>
internal sealed partial class MeshPlan
{
    /// <summary>The least room that the budget is taken from where players' regions alone fill the servers.</summary>
    private const int ServerRoomMin = 24;

    /// <summary>The room in the map that gives a budget for a sender and its recipient.</summary>
    private const int MapRoomMin = 3;

    /// <summary>So few regions load at a time that a login's region does not queue behind them.</summary>
    private const int WakingPerSecondMax = 32;

    // Regions that are retired although they were wanted lately.
    private readonly HashSet<RegionId> _yielding = [];

    /// <summary>Chooses the regions that give way. A new leader first hears what is wanted.</summary>
    public void MakeRoom()
    {
        if (now - reports.ListeningSince < PlanRules.WishFor)
            return;

        var background = Background();
        var waiting = Waiting(reports.WorkWishes);
        var urgent = Waiting(reports.PlayerWishes).Length + Waiting(reports.TransferWishes).Length;
        var taken = _state.Regions.Count - background.Length + urgent;
        var shortage = taken + (waiting.Length > 0 ? MapRoomMin : 0) - rules.RegionsMax;
        if (shortage > 0)
            _yielding.UnionWith(InOrderOfYielding(_state.Regions.Values.Except(background)).Take(shortage).Select(region => region.Id));

        // An idle region makes way for any wish. A busy one does so if the budget has shrunk, or after its turn for a wish that is overdue.
        var budget = Budget(taken);
        var excess = background.Length - budget;
        var overdue = Math.Min(waiting.Count(wish => now - wish.Since > PlanRules.WishFor), 1 + budget / 8);
        if (excess + waiting.Length <= 0)
            return;

        foreach (var (index, region) in InOrderOfYielding(background).Take(excess + waiting.Length).Index())
        {
            var hadTurn = reports.BeganAt(region.Id) <= now - PlanRules.WakingTurn;
            if (IsLeaving(region) || !IsBusy(region) || index < excess + (hadTurn ? overdue : 0))
                _yielding.Add(region.Id);
        }
    }

    /// <summary>The spawn regions always, then those of players and open transfers, then others in the order of their wishes.</summary>
    public void ActivateRegions()
    {
        var isSettling = _state.Regions.IsEmpty && now - reports.NewestServerAt < rules.SettleFor;
        if (isSettling && now - reports.ElectedAt < PlanRules.SettleMax)
            return;

        foreach (var region in rules.Spawn.SelectMany(InactiveParts))
            Activate(region);
        ActivateFirst(Waiting(reports.PlayerWishes), rules.RegionsMax - _state.Regions.Count);
        ActivateFirst(Waiting(reports.TransferWishes), rules.RegionsMax - _state.Regions.Count);
        if (Waiting(reports.WorkWishes) is not [_, ..] waiting)
            return;

        var background = Background();
        var waking = background.Count(region => !(reports.BeganAt(region.Id) <= now - TimeSpan.FromSeconds(1)));
        var room = Budget(_state.Regions.Count - background.Length) - background.Length;
        ActivateFirst(waiting, Math.Min(room, WakingPerSecondMax - waking));
    }

    /// <summary>
    /// Asks for the release of regions that nobody wants, and takes it back where somebody does again. The parts of a split
    /// region retire when nobody wants any of them, since they may hold too much to merge.
    /// </summary>
    public void RetireQuietRegions()
    {
        foreach (var (_, region) in _state.Regions)
        {
            if (region.Intent == RegionIntent.Retire)
            {
                if (!region.OwnerGone && IsNeeded(region.Id))
                    Do(new MeshCommand.Stay(region.Id, region.Epoch), region.Id, PlanReason.Needed);
            }
            else if (!IsNeeded(region.Id) && MayRetire(region))
            {
                ChangeReplica(region, null, PlanReason.Quiet);
            }
        }
    }

    /// <summary>Three quarters of the room that the other regions leave, in the map and on the servers. The rest is for logins.</summary>
    private int Budget(int taken)
    {
        var onServers = _shares.Values.Sum(share => share.Server.RegionsMax is > 0 and var most ? (long)most : rules.RegionsMax);
        var room = Math.Min(rules.RegionsMax - taken, Math.Max(onServers - taken, ServerRoomMin));
        return (int)Math.Max(0, room * 3 / 4);
    }

    // A closed region cannot give way, so it would hold its part of the budget for good.
    private RegionRecord[] Background() => [.. _state.Regions.Values.Where(region =>
        reports.PlayerWishes.LastOf(region.Id) < now - rules.QuietAfter && !IsSpawn(region.Id) && !IsStuck(region))];

    // Those that are on their way out come first, so that the next round does not choose others.
    private IEnumerable<RegionRecord> InOrderOfYielding(IEnumerable<RegionRecord> regions) =>
        from region in regions
        where (IsLeaving(region) || MayRetire(region)) && !IsStuck(region) && !IsSpawn(region.Id)
        where !reports.PlayerWishes.IsFresh(region.Id, now) && !reports.TransferWishes.IsFresh(region.Id, now)
        orderby IsLeaving(region) descending, IsBusy(region), IsBusy(region) ? reports.BeganAt(region.Id) : reports.WantedAt(region.Id)
        select region;

    // A region that has given way in this round still has its old wish, which would be the first in the queue.
    private (RegionId Region, TimeSpan Since)[] Waiting(WishBook wishes) =>
        [.. wishes.Open(_committed, now).SelectMany(wish => InactiveParts(wish.Region), (wish, part) => (part, wish.Since))];

    /// <summary>The region itself, unless some of its parts are active.</summary>
    private IEnumerable<RegionId> InactiveParts(RegionId region) =>
        _state.Regions.ContainsKey(region) ? []
        : _state.Overlaps(region) ? Enumerable.Range(0, 8).Select(region.Child).SelectMany(InactiveParts)
        : [region];

    private void ActivateFirst((RegionId Region, TimeSpan Since)[] wishes, int count)
    {
        foreach (var (region, _) in wishes.Take(count).TakeWhile(_ => !IsFull))
            Activate(region);
    }

    private void Activate(RegionId region)
    {
        if (BestOwner(region, except: default) is { } owner)
            Do(new MeshCommand.Activate(region, owner.Server.Incarnation), region, PlanReason.Needed);
    }

    private bool IsNeeded(RegionId region) =>
        IsSpawn(region) || (reports.UnwantedFor(region, now) <= rules.QuietAfter && !_yielding.Contains(region));

    private bool IsSpawn(RegionId region) => rules.Spawn.Contains(region.Around(0));

    private bool IsBusy(RegionRecord region) => reports.WorkWishes.IsFresh(region.Id, now);

    private bool IsStuck(RegionRecord region) => !reports.HasRunSince(region.Id, now - PlanRules.WakingTurn);

    private bool IsLeaving(RegionRecord region) =>
        region.Intent == RegionIntent.Retire || _replicas.Of(region.Id) is { Reason: PlanReason.Quiet };

    private bool MayRetire(RegionRecord region) => region is { IsUncontested: true, IsAsked: false } && reports.Held(region) is { Players: 0 };
}
