using System.Collections.Immutable;

namespace PlanetarySurvival.Simulation.Core;

/// <summary>What the leader tells one server beside the map. It is not in the Raft log, and ends with the leader's term.</summary>
/// <param name="ReplicaChanges">Those in which the server is the owner or the next replica.</param>
/// <param name="OthersReachDatabase">The server has lost the database, and is drained because others have not (rule D1).</param>
public sealed record LeaderAdvice(ImmutableArray<ReplicaChange> ReplicaChanges, bool OthersReachDatabase)
{
    /// <summary>No advice.</summary>
    public static readonly LeaderAdvice None = new([], false);

    internal ImmutableArray<Isolation> Isolations { get; init; } = [];

    /// <summary>By value.</summary>
    public bool Equals(LeaderAdvice? other) =>
        other is not null && OthersReachDatabase == other.OthersReachDatabase &&
        ReplicaChanges.AsSpan().SequenceEqual(other.ReplicaChanges.AsSpan()) && Isolations.SequenceEqual(other.Isolations);

    /// <inheritdoc/>
    public override int GetHashCode() => ReplicaChanges.Length;

    /// <summary>The change of a region at its present epoch, or null.</summary>
    public ReplicaChange? ChangeOf(RegionView region)
    {
        foreach (var change in ReplicaChanges)
        {
            if (change.Region == region.Region && change.Epoch == region.Epoch)
                return change;
        }

        return null;
    }
}

/// <summary>The leader is about to replace a region's in-sync replica, and does so when the owner reports <paramref name="Id"/> (rule T8).</summary>
/// <param name="Region">The region.</param>
/// <param name="Epoch">Of its owner.</param>
/// <param name="Id">Tells this change from earlier ones.</param>
/// <param name="Next">The process to bring in sync first. Null if there will be none: the region first needs a checkpoint that requires no journal.</param>
public sealed record ReplicaChange(RegionId Region, ulong Epoch, ulong Id, Heir? Next);

/// <summary>
/// The in-sync replica that a checkpoint names. If it is promoted to the next epoch, it acknowledges writes without waiting for the database, because
/// recovery asks for its journal too (rule R1).
/// </summary>
public sealed record Heir(string Server, Guid Incarnation);
