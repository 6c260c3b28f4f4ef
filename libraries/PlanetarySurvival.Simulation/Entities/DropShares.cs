namespace PlanetarySurvival.Simulation.Entities;

/// <summary>
/// Divides a region's room for item drops. Players share the first 1,024. Each step above that is a reserve which those below cannot use
/// up, and the last 128 of 2,048 are for items in transit.
/// </summary>
internal static class DropShares
{
    private const int LastingLootMax = 1536;
    private const int ExpiringLootMax = 1792;
    private const int FirstDropsMax = 1920;

    /// <summary>What each player may drop in a region whose shared room is used up.</summary>
    private const int FirstDropsPerOwner = 4;

    /// <summary>A player's share for the loot of its deaths, as a multiple of that for dropping.</summary>
    private const int LootFactor = 4;

    public static bool TryAddLitter(this RegionEntities entities, in EntityRecord drop, SimulationOptions options) =>
        (entities.IsWithinShare(drop, options) || entities.DropsOf(drop.Owner) < Math.Min(FirstDropsPerOwner, options.DropsPerOwnerMax)) &&
        entities.TryAddDrop(drop, FirstDropsMax);

    public static bool TryAddLoot(this RegionEntities entities, in EntityRecord drop, SimulationOptions options) =>
        (drop.Owner.IsNone || entities.DropsOf(drop.Owner) < LootFactor * options.DropsPerOwnerMax) &&
        entities.TryAddDrop(drop, LootMax(drop.ExpiresAt));

    public static int LootMax(uint expiry) => expiry == Expiry.Never ? LastingLootMax : ExpiringLootMax;
}
