namespace PlanetarySurvival.Simulation.Players;

/// <summary>Mail and handlers may give a player more than the carry limit, but not so much that a count overflows or the bag outgrows a log frame.</summary>
internal static class GrantLimit
{
    public const int TypesMax = 2 * Bag.TypesMax;

    private const uint UnitsMax = 1 << 30;

    /// <summary>Adds units of an item. Returns false, and changes nothing, if that would exceed the limit.</summary>
    public static bool TryAdd(ref Stock items, ItemId item, uint units)
    {
        if ((ulong)items[item] + units > UnitsMax || (item.IsInBag && items[item] == 0 && items.Bag.Entries.Length >= TypesMax))
            return false;

        items[item] += units;
        return true;
    }
}
