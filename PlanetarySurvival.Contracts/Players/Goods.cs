namespace PlanetarySurvival.Contracts.Players;

/// <summary>A quantity of one item: what one side of a trade gives.</summary>
/// <param name="Item">The item; a <see cref="Material"/> converts implicitly.</param>
/// <param name="Size">The quantity, in multiples of 64 units for a material or in pieces for a crafted item; 0 for nothing.</param>
public readonly record struct Goods(Item Item, byte Size)
{
    /// <summary>The quantity in inventory units.</summary>
    public uint Units => Size * Item.UnitsPerSize;
}
