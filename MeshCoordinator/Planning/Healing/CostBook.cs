using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// The regions whose work keeps costing ticks, and whether that delay has followed them or their player to another server (rule F9).
/// </summary>
/// <param name="costlyFor">A region counts as costly for so long after its last delay.</param>
/// <param name="decisions">Gets a line when a region becomes costly on a server.</param>
internal sealed class CostBook(TimeSpan costlyFor, Queue<HealingDecision> decisions)
{
    /// <summary>A region may cost this share of the time without running up a debt.</summary>
    private const double ToleratedShare = 0.01;

    /// <summary>After so many delays that did not follow their regions, a server's further ones count as its own.</summary>
    private const int RefutedMax = 2;

    private const int SightingsMax = 256;

    private static readonly TimeSpan DebtMax = TimeSpan.FromSeconds(1);

    /// <summary>One long tick, as when a region is loaded, makes no region costly.</summary>
    private static readonly TimeSpan ChargeMax = TimeSpan.FromMilliseconds(400);

    /// <summary>The time for a migration, and for the debt to build up again.</summary>
    private static readonly TimeSpan FollowsWithin = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan Remembered = TimeSpan.FromMinutes(10);

    // A leaky bucket for each region on each server, as the moment at which it is empty.
    private readonly Dictionary<(string Server, RegionId Region), TimeSpan> _paidAt = [];
    private readonly List<CostSighting> _sightings = [];

    /// <summary>The costly regions, each with the server on which it was found. The oldest come first.</summary>
    public IEnumerable<CostSighting> Current(TimeSpan now) => _sightings.Where(sighting => now - sighting.LastAt < costlyFor);

    /// <summary>Notes time that a server has lost in a region. False if the server is to blame for it all the same.</summary>
    public bool Charge(string server, RegionId region, PlayerId player, TimeSpan lost, TimeSpan now)
    {
        var paidAt = _paidAt.GetValueOrDefault((server, region));
        paidAt = (paidAt > now ? paidAt : now) + (lost < ChargeMax ? lost : ChargeMax) / ToleratedShare;
        var limit = now + DebtMax / ToleratedShare;
        _paidAt[(server, region)] = paidAt < limit ? paidAt : limit;
        if (paidAt >= limit)
            Sight(server, region, player, now);

        var refuted = _sightings.Count(other =>
            other.Server == server && !other.HasFollowed && now - other.LastAt > FollowsWithin && !other.IsAbout(region, player));
        return refuted < RefutedMax || _sightings.Exists(other => other.HasFollowed && other.IsAbout(region, player));
    }

    /// <summary>Forgets what is long past.</summary>
    public void Trim(TimeSpan now)
    {
        _sightings.RemoveAll(sighting => now - sighting.LastAt > Remembered);
        foreach (var (key, paidAt) in _paidAt)
        {
            if (paidAt <= now)
                _paidAt.Remove(key);
        }
    }

    private void Sight(string server, RegionId region, PlayerId player, TimeSpan now)
    {
        if (Current(now).FirstOrDefault(sighting => sighting.Server == server && sighting.Region == region) is { } known)
        {
            known.LastAt = now;
            return;
        }

        var witnesses = _sightings.FindAll(other => other.IsAbout(region, player) && (other.Server != server || other.HasFollowed));
        witnesses.ForEach(other => other.HasFollowed = true);
        if (_sightings.Count == SightingsMax)
            _sightings.Remove(_sightings.MinBy(sighting => sighting.LastAt)!);
        _sightings.Add(new CostSighting(server, region, player) { LastAt = now, HasFollowed = witnesses.Count > 0 });

        var evidence = $"It keeps holding up the ticks of {server}{(player.IsNone ? "" : $", at player {player}")}.";
        var action = witnesses.Count > 0 ? HealingAction.CostConfirmed : HealingAction.CostSuspected;
        decisions.Enqueue(new(action, $"region {region}", evidence));
    }
}

/// <summary>A region that has cost a server ticks, and the player whom those ticks worked for, if any.</summary>
internal sealed class CostSighting(string server, RegionId region, PlayerId player)
{
    public string Server => server;

    public RegionId Region => region;

    public TimeSpan LastAt { get; set; }

    /// <summary>Whether the same region or player has cost another server ticks too.</summary>
    public bool HasFollowed { get; set; }

    public bool IsAbout(RegionId otherRegion, PlayerId otherPlayer) =>
        region.Overlaps(otherRegion) || (!player.IsNone && player == otherPlayer);
}
