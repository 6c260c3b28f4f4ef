using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Leases;

/// <summary>
/// What one leader remembers of the permissions it confirmed and the fences it raised, and so when a taken-over region may open (rule L4).
/// </summary>
internal sealed class LeaseBook(TimeSpan electedAt)
{
    private readonly Dictionary<RegionId, TimeSpan> _confirmed = [];

    // Of each region's newest epoch. The earlier ones are in _confirmed.
    private readonly Dictionary<RegionId, (ulong Epoch, TimeSpan At)> _newest = [];
    private readonly Dictionary<RegionId, (FormerOwner Holder, TimeSpan At)> _reserved = [];
    private readonly Dictionary<RegionId, Fence> _fences = [];

    /// <summary>Notes a confirmation, before it is sent.</summary>
    public void Confirm(RegionId region, ulong epoch, TimeSpan now)
    {
        if (_newest.TryGetValue(region, out var last) && last.Epoch != epoch && last.At > _confirmed.GetValueOrDefault(region))
            _confirmed[region] = last.At;
        _newest[region] = (epoch, now);
    }

    /// <summary>The same for the reserved lease of a migration's target (rule L8), for which the target itself need not wait.</summary>
    public void Reserve(RegionId region, FormerOwner holder, TimeSpan now)
    {
        // The lease of an earlier target counts like any other.
        if (_reserved.TryGetValue(region, out var earlier) && earlier.Holder != holder && earlier.At > _confirmed.GetValueOrDefault(region))
            _confirmed[region] = earlier.At;
        _reserved[region] = (holder, now);
    }

    /// <summary>Notes that the database is being asked to raise the fence of an epoch.</summary>
    public void AskFence(RegionId region, ulong epoch, TimeSpan now)
    {
        if (!_fences.TryGetValue(region, out var fence) || fence.Epoch != epoch)
            _fences[region] = new Fence(epoch, now, RaisedAt: null);
    }

    /// <summary>Notes the answer that the fence of an epoch stands.</summary>
    public void RaiseFence(RegionId region, ulong epoch, TimeSpan now)
    {
        if (_fences.TryGetValue(region, out var fence) && fence.Epoch == epoch && fence.RaisedAt is null)
            _fences[region] = fence with { RaisedAt = now };
    }

    /// <summary>Whether the fence of this epoch stands, as far as this leader knows.</summary>
    public bool IsFenced(RegionRecord region) => Find(region) is { RaisedAt: not null };

    /// <summary>Whether no former owner of the region holds a lease any more, so that any new owner may be granted one.</summary>
    /// <param name="region">The region.</param>
    /// <param name="now">This leader's clock.</param>
    /// <param name="leaseOf">The length of a former owner's leases; the longest if not given.</param>
    public bool MayOpen(RegionRecord region, TimeSpan now, Func<IncarnationId, TimeSpan>? leaseOf = null)
    {
        if (Find(region) is not { } fence)
            return false;

        // Everyone before has released or is proven dead.
        if (region.FormerOwners.IsEmpty)
            return fence.RaisedAt is not null || now - fence.AskedAt >= LeaseRules.FencePatience;

        var lease = region.FormerOwners.Max(former => leaseOf?.Invoke(former.Incarnation) ?? LeaseRules.LeaseMax);
        return now >= fence.RaisedAt + LeaseRules.FenceWait(lease) && now >= LastConfirmation(region) + LeaseRules.ConfirmationWait(lease);
    }

    // The leader before may have confirmed until this one was elected.
    private TimeSpan LastConfirmation(RegionRecord region)
    {
        var last = electedAt;
        var owner = new FormerOwner(region.Epoch, region.Owner.Incarnation);
        foreach (var shared in SharedSpace.Of(region.Id))
        {
            if (_confirmed.TryGetValue(shared, out var at) && at > last)
                last = at;
            if (_newest.TryGetValue(shared, out var newest) && (shared, newest.Epoch) != (region.Id, region.Epoch) && newest.At > last)
                last = newest.At;
            if (_reserved.TryGetValue(shared, out var reserved) && reserved.Holder != owner && reserved.At > last)
                last = reserved.At;
        }

        return last;
    }

    private Fence? Find(RegionRecord region) =>
        _fences.TryGetValue(region.Id, out var fence) && fence.Epoch == region.Epoch ? fence : null;

    private readonly record struct Fence(ulong Epoch, TimeSpan AskedAt, TimeSpan? RaisedAt);
}
