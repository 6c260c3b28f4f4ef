using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.MeshCoordinator.Mesh;

/// <summary>An active region: who owns it at which epoch, who stands by, and whom a take-over still has to wait for.</summary>
internal sealed record RegionRecord
{
    public required RegionId Id { get; init; }

    /// <summary>Grows with every change of authority.</summary>
    public required ulong Epoch { get; init; }

    /// <summary>The only incarnation that may ever be granted this epoch.</summary>
    public required Holder Owner { get; init; }

    /// <summary>The owner has released this epoch or is proven dead: nobody acts at it any more.</summary>
    public bool OwnerGone { get; init; }

    /// <summary>Who receives the region's log; none with one server alone.</summary>
    public Holder? Backup { get; init; }

    /// <summary>The backup holds everything: it may be promoted, and the owner counts on it.</summary>
    public bool BackupSynced { get; init; }

    /// <summary>The owner may be granted its lease.</summary>
    public bool Open { get; init; }

    /// <summary>What the owner is asked to do with the region.</summary>
    public RegionIntent Intent { get; init; }

    /// <summary>The owner released it with everything in the database and no transfer out of it open: it can be divided or united.</summary>
    public bool Settled { get; init; }

    /// <summary>
    /// The owner got the region without being its in-sync replica, so it must load checkpoint and journals (rule R1). Cleared once it has a replica in sync.
    /// </summary>
    public bool Cold { get; init; }

    /// <summary>
    /// The next epoch, and the target of a migration that may already be simulating it (rule L8). Its incarnation is none once it has stopped for certain.
    /// </summary>
    public FormerOwner? Reservation { get; init; }

    /// <summary>The reservation that a migration to the present replica makes; null if none is asked for.</summary>
    public FormerOwner? ReservationOfMove =>
        Intent == RegionIntent.Move && Backup is { } target ? new FormerOwner(Epoch + 1, target.Incarnation) : null;

    /// <summary>Whether something is planned with it that its owner has to do.</summary>
    public bool IsAsked => Intent != RegionIntent.None;

    /// <summary>The owners of earlier epochs that may still hold a lease. An open region has them only after an early promotion.</summary>
    public ImmutableArray<FormerOwner> FormerOwners { get; init; } = [];

    /// <summary>Open, and without former owners. Only then may a split, merge or deactivation replace this record (rule L10).</summary>
    public bool IsUncontested => Open && FormerOwners.IsEmpty;

    /// <summary>
    /// Whether a server could open the next epoch at once (rule L10): it is the in-sync replica, so no former owner can make anything
    /// durable that it lacks. That does not hold for the target of another migration.
    /// </summary>
    public bool OpensEarlyFor(IncarnationId next) =>
        Open && BackupSynced && Backup?.Incarnation == next && TakeOverBy(next).Stranger is null;

    /// <summary>The command that gives the region to a server. An epoch that is reserved for another one is skipped, and that one is waited for.</summary>
    public MeshCommand.TakeOver TakeOverBy(IncarnationId next) => Reservation is { } reserved && reserved.Incarnation != next
        ? new(Id, reserved.Epoch + 1, next, reserved.Incarnation.IsNone ? null : reserved)
        : new(Id, Epoch + 1, next, Stranger: null);

    /// <summary>By value, the former owners included: a command that changes nothing must not make a new revision.</summary>
    public bool Equals(RegionRecord? other) =>
        ReferenceEquals(this, other) || (other is not null && Id == other.Id && Epoch == other.Epoch && Owner == other.Owner &&
        OwnerGone == other.OwnerGone && Backup == other.Backup && BackupSynced == other.BackupSynced && Open == other.Open &&
        Intent == other.Intent && Cold == other.Cold && Reservation == other.Reservation && Settled == other.Settled &&
        FormerOwners.AsSpan().SequenceEqual(other.FormerOwners.AsSpan()));

#pragma warning disable RS0030 // A hash code for collections.
    public override int GetHashCode() => HashCode.Combine(Id, Epoch, Owner, Backup, Open);
#pragma warning restore RS0030
}
