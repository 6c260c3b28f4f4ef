using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.World.Crafting;

/// <summary>
/// The carry limit. One rule covers gathering, digging, picking up and crafting: a player who is already over the limit cannot add anything. The last addition
/// may therefore exceed the limit, and the weight of a dig need not be known in advance.
/// </summary>
public static class CarryRules
{
    /// <summary>Whether a player is over the carry limit and must drop something before picking up more.</summary>
    public static bool IsOverloaded(GameContent content, in Inventory inventory) =>
        Grams(content, inventory) > content.CarriedGramsMax || Stacks(content, inventory) > content.CarriedStacksMax;

    /// <summary>Returns the total weight in grams.</summary>
    public static ulong Grams(GameContent content, in Inventory inventory)
    {
        var grams = 0UL;
        for (byte i = 0; i < Inventory.ItemCount; i++)
        {
            if (inventory[i] > 0 && content.Find(new Item(i)) is { } kind)
                grams += (ulong)inventory[i] * kind.Grams;
        }

        return grams;
    }

    /// <summary>Returns the number of stacks, including partial ones.</summary>
    public static ulong Stacks(GameContent content, in Inventory inventory)
    {
        var stacks = 0UL;
        for (byte i = 0; i < Inventory.ItemCount; i++)
        {
            if (inventory[i] > 0 && content.Find(new Item(i)) is { } kind)
                stacks += ((ulong)inventory[i] + kind.Stack - 1) / kind.Stack;
        }

        return stacks;
    }
}
