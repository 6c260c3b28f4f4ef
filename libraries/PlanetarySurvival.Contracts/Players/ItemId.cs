using System.Globalization;

namespace PlanetarySurvival.Contracts.Players;

/// <summary>
/// Any item type: one of the first 32, which an <see cref="Inventory"/> counts, or one of a game's own, which a <see cref="Bag"/> counts. The numbers in
/// between are those of structure types.
/// </summary>
/// <param name="Number">0 to 31, or <see cref="BagMin"/> to 65535.</param>
public readonly record struct ItemId(ushort Number)
{
    /// <summary>The first number of the items in a <see cref="Bag"/>.</summary>
    public const int BagMin = 256;

    /// <summary>Whether a <see cref="Bag"/> counts this item.</summary>
    public bool IsInBag => Number >= BagMin;

    /// <summary>Whether this is a terrain material.</summary>
    public bool IsMaterial => Number < Item.MaterialsMax;

    /// <summary>The units in a <see cref="PlayerAction.Size"/> of 1: one full voxel of a material, or one piece of anything else.</summary>
    public uint UnitsPerSize => IsMaterial ? PlayerAction.UnitsPerSize : 1u;

    /// <summary>Converts an item to the id with the same number.</summary>
    public static implicit operator ItemId(Item item) => new(item.Number);

    /// <summary>Converts a material to the id with the same number.</summary>
    public static implicit operator ItemId(Material material) => new((ushort)material);

    /// <summary>Formats the id as a decimal number.</summary>
    public override string ToString() => Number.ToString(CultureInfo.InvariantCulture);
}
