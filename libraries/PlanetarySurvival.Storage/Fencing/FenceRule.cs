namespace PlanetarySurvival.Storage;

/// <summary>Decides whose writes the database takes (rules L3, L6 and L7). Coordinators, game servers and the simulator share it.</summary>
public static class FenceRule
{
    /// <summary>The row that a restore writes. It is a floor for every region, including those that have no row of their own.</summary>
    public const ulong EverySpace = 0;

    /// <summary>A claim raises its region's fence if its epoch is above all that shares its space, and above the last restore.</summary>
    /// <param name="claim">What is asked for.</param>
    /// <param name="rows">At least those of the claim's space and <see cref="EverySpace"/>, by packed region id.</param>
    public static FenceDecision Decide(FenceClaim claim, IReadOnlyDictionary<ulong, Fence> rows)
    {
        var (region, space, fence) = claim;
        var shared = space.Where(rows.ContainsKey).ToArray();
        Fence? highest = shared.Length == 0 ? null : shared.Select(id => rows[id]).MaxBy(row => row.Epoch);

        // The floor says nothing about who had this region, so it is reported only to a claim that it refuses.
        if (rows.TryGetValue(EverySpace, out var floor) && floor.Epoch >= fence.Epoch && !(highest?.Epoch >= floor.Epoch))
            highest = floor;

        return highest?.Epoch >= fence.Epoch
            ? new FenceDecision(rows.TryGetValue(region, out var own) && own == fence && highest == fence, Raises: false, highest, [])
            : new FenceDecision(IsHeld: true, Raises: true, highest, Array.FindAll(shared, id => id != region));
    }
}

/// <summary>A process wants to write for a region.</summary>
/// <param name="Region">Its packed id.</param>
/// <param name="Space">The packed ids of all regions that overlap it, itself included.</param>
/// <param name="Fence">The process and its epoch.</param>
public sealed record FenceClaim(ulong Region, IEnumerable<ulong> Space, Fence Fence);

/// <summary>A fencing token: a row of <c>region_fences</c>.</summary>
/// <param name="Epoch">The region's epoch.</param>
/// <param name="Incarnation">The process that may write at that epoch; empty if the row is closed.</param>
public readonly record struct Fence(ulong Epoch, Guid Incarnation);

/// <summary>What becomes of a claim.</summary>
/// <param name="IsHeld">Whether the claimant may write.</param>
/// <param name="Raises">Whether the region's row must be set to the claim first.</param>
/// <param name="Before">The highest row of the region's space until now; null if there is none.</param>
/// <param name="Closes">The other regions of that space. Their rows must lose their incarnations.</param>
public sealed record FenceDecision(bool IsHeld, bool Raises, Fence? Before, IReadOnlyList<ulong> Closes);
