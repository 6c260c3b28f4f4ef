using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Crafting;

namespace PlanetarySurvival.World.Structures;

/// <summary>The storage capacity of a structure: the number of stacks that its type allows, each of one item.</summary>
public static class StoreRules
{
    /// <summary>Returns how many more units of an item fit, in its partial stack and in unused stacks.</summary>
    /// <param name="content">The game content.</param>
    /// <param name="kind">The structure type.</param>
    /// <param name="contents">The structure's current contents.</param>
    /// <param name="item">The item to store.</param>
    public static uint Room(GameContent content, StructureKind kind, in Inventory contents, Item item)
    {
        if (content.Find(item) is not { } stored)
            return 0;

        var stacks = CarryRules.Stacks(content, contents);
        if (stacks > kind.Stacks)
            return 0;

        var free = kind.Stacks - (uint)stacks;
        var begun = contents[item.Number] % stored.Stack;
        return free * stored.Stack + (begun > 0 ? stored.Stack - begun : 0);
    }
}
