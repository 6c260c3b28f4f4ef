namespace PlanetarySurvival.Contracts.Players;

/// <summary>
/// An item type, as used in inventories and item drops: a terrain material or a crafted item. Higher numbers identify structure types. The game content in
/// <c>PlanetarySurvival.World</c> defines each number. The numbers are stored and sent, so new ones are only added.
/// </summary>
/// <param name="Number">0 to <see cref="Inventory.ItemCount"/> - 1 for items; higher for structures.</param>
public readonly record struct Item(byte Number)
{
    /// <summary>Numbers below this are reserved for terrain materials, whether defined yet or not. Crafted items start here.</summary>
    public const int MaterialsMax = 16;

    /// <summary>Whether this is a terrain material, which can be dug and used to fill.</summary>
    public bool IsMaterial => Number < MaterialsMax;

    /// <summary>Whether this is a structure type, which is built and cannot be carried.</summary>
    public bool IsStructure => Number >= Inventory.ItemCount;

    /// <summary>The inventory units in a <see cref="PlayerAction.Size"/> of 1: one full voxel of a material, or one piece of a crafted item.</summary>
    public uint UnitsPerSize => IsMaterial ? PlayerAction.UnitsPerSize : 1u;

    /// <summary>Converts a material to the item with the same number.</summary>
    public static implicit operator Item(Material material) => new((byte)material);
}
