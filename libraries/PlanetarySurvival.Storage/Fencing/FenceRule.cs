using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Storage;

/// <summary>Decides whose writes the database takes (rules L3, L6 and L7). Coordinators, game servers and the simulator share it.</summary>
public static class FenceRule
{
    /// <summary>The row that a restore writes. It is a floor for every region, including those that have no row of their own.</summary>
    public static RegionId EverySpace => default;

    /// <summary>The rows that <see cref="Decide"/> needs for a region.</summary>
    public static IEnumerable<RegionId> RowsOf(RegionId region) => SharedSpace.Of(region).Append(EverySpace);

    /// <summary>A claim raises its region's fence if its epoch is above all that shares its space, and above the last restore.</summary>
    public static FenceDecision Decide(RegionId region, Fence claim, IReadOnlyDictionary<RegionId, Fence> rows)
    {
        var shared = SharedSpace.Of(region).Where(rows.ContainsKey).ToArray();
        Fence? highest = shared.Length == 0 ? null : shared.Select(id => rows[id]).MaxBy(row => row.Epoch);

        // The floor says nothing about who had this region, so it is reported only to a claim that it refuses.
        if (rows.TryGetValue(EverySpace, out var floor) && floor.Epoch >= claim.Epoch && !(highest?.Epoch >= floor.Epoch))
            highest = floor;

        return highest?.Epoch >= claim.Epoch
            ? new FenceDecision(rows.TryGetValue(region, out var own) && own == claim && highest == claim, Raises: false, highest, [])
            : new FenceDecision(IsHeld: true, Raises: true, highest, Array.FindAll(shared, id => id != region));
    }
}

/// <summary>A fencing token: a row of <c>region_fences</c>.</summary>
/// <param name="Epoch">The region's epoch.</param>
/// <param name="Incarnation">The process that may write at that epoch; empty if the row is closed.</param>
public readonly record struct Fence(ulong Epoch, Guid Incarnation);

/// <summary>What becomes of a claim.</summary>
/// <param name="IsHeld">Whether the claimant may write.</param>
/// <param name="Raises">Whether the region's row must be set to the claim first.</param>
/// <param name="Before">The highest row of the region's space until now; null if there is none.</param>
/// <param name="Closes">The other regions of that space. Their rows must lose their incarnations.</param>
public sealed record FenceDecision(bool IsHeld, bool Raises, Fence? Before, IReadOnlyList<RegionId> Closes);
