namespace PlanetarySurvival.Contracts.Players;

/// <summary>A quantity of one item: what one side of a trade gives.</summary>
/// <param name="Item">The item; a <see cref="Material"/> converts implicitly.</param>
/// <param name="Size">The quantity, in multiples of 64 units for a material or in pieces for a crafted item; 0 for nothing.</param>
public readonly record struct Goods(Item Item, byte Size)
{
    private readonly ItemId _bagItem;

    private Goods(byte size, ItemId bagItem)
        : this(new Item(byte.MaxValue), size) => _bagItem = bagItem;

    /// <summary>The item, of any type. For one in a <see cref="Bag"/>, <see cref="Item"/> is 255.</summary>
    public ItemId Id => _bagItem.IsInBag ? _bagItem : Item;

    /// <summary>The quantity in inventory units.</summary>
    public uint Units => Size * Item.UnitsPerSize;

    /// <summary>Creates a quantity of an item of any type.</summary>
    public static Goods Of(ItemId item, byte size) => item.IsInBag ? new Goods(size, item) : new Goods(new Item((byte)item.Number), size);
}
