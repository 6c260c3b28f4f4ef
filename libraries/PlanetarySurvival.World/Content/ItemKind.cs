using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.World.Content;

/// <summary>The definition of an item.</summary>
/// <param name="Item">The item number; 255 for an item from 256 on, which only <see cref="Id"/> names.</param>
/// <param name="Name">The display name.</param>
/// <param name="Grams">The weight of one unit.</param>
/// <param name="Stack">The number of units in a full stack.</param>
/// <param name="Materials">The raw materials in one unit: for a material, itself; for a crafted item, everything that went into it.</param>
public sealed record ItemKind(Item Item, string Name, uint Grams, uint Stack, Inventory Materials)
{
    /// <summary>The item's number, of any type.</summary>
    public ItemId Id => BagItem ?? Item;

    /// <summary>Of a material, 1 to 255. A dig removes all stone (16) in its brush, and proportionally less of what is harder.</summary>
    public int Hardness { get; init; }

    /// <summary>Of a material, as 0xRRGGBB in sRGB.</summary>
    public uint Colour { get; init; }

    internal ItemId? BagItem { get; init; }
}
