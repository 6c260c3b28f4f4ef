using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>
/// The in-sync replicas that this leader is about to replace (rule T8). They are kept in its memory and sent with heartbeat replies.
/// Immutable.
/// </summary>
internal sealed class ReplicaChanges(ImmutableSortedDictionary<RegionId, ReplicaChange> changes)
{
    public static readonly ReplicaChanges None = new(ImmutableSortedDictionary<RegionId, ReplicaChange>.Empty);

    public int Count => changes.Count;

    public IEnumerable<ReplicaChange> All => changes.Values;

    public ReplicaChange? Of(RegionId region) => changes.GetValueOrDefault(region);

    /// <summary>The changes that a server takes part in.</summary>
    public ReplicaChange[] For(IncarnationId server) =>
        changes.Count == 0 ? [] : [.. changes.Values.Where(change => change.Owner == server || change.Next?.Incarnation == server)];

    public ReplicaChanges With(ReplicaChange change) => new(changes.SetItem(change.Region, change));

    public ReplicaChanges Without(ReplicaChange change) => new(changes.Remove(change.Region));
}

/// <param name="Region">The region.</param>
/// <param name="Epoch">Of its owner.</param>
/// <param name="Id">When the change began, so that a late report on an earlier one does not count.</param>
/// <param name="Owner">Who prepares it.</param>
/// <param name="Next">The next replica; null if there will be none.</param>
/// <param name="Reason">Why.</param>
internal sealed record ReplicaChange(RegionId Region, ulong Epoch, ulong Id, IncarnationId Owner, Holder? Next, PlanReason Reason)
{
    /// <summary>The swap may be committed at any time, so the owner must go on waiting for the next replica's acknowledgements.</summary>
    public bool IsProposed { get; init; }
}
