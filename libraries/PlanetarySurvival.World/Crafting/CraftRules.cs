using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.World.Crafting;

/// <summary>
/// Crafting and unlocking technologies: the actions that affect only the player. The server applies these rules and the client predicts with them, so a crafted
/// item appears without a round trip.
/// </summary>
internal static class CraftRules
{
    /// <summary>Whether these rules handle the action type.</summary>
    public static bool AreFor(PlayerActionKind kind) => kind is PlayerActionKind.Craft or PlayerActionKind.Learn;

    /// <summary>Applies the action, or returns why it was rejected. A rejection changes nothing.</summary>
    public static ActionRefusal Apply(GameContent content, in PlayerAction action, ref Inventory inventory, ref Progress progress)
    {
        if (action.Kind == PlayerActionKind.Craft && content.FindRecipe(action.Target) is { } recipe && !(recipe.TakesBag.IsEmpty && recipe.GivesBag.IsEmpty))
            return ActionRefusal.Impossible;

        var items = new Stock(inventory);
        var refusal = Apply(content, action, ref items, ref progress);
        inventory = items.Inventory;
        return refusal;
    }

    /// <summary>Applies the action to items of any type, or returns why it was rejected. A rejection changes nothing.</summary>
    public static ActionRefusal Apply(GameContent content, in PlayerAction action, ref Stock items, ref Progress progress) => action.Kind switch
    {
        PlayerActionKind.Craft => Craft(content, action.Target, action.Size, ref items, ref progress),
        PlayerActionKind.Learn => Learn(content, action.Target, ref progress),
        _ => ActionRefusal.Impossible,
    };

    /// <summary>Returns the experience that has not been spent on technologies.</summary>
    public static uint ExperienceLeft(GameContent content, in Progress progress)
    {
        var spent = 0UL;
        for (var i = 0; i < Progress.TechnologiesMax; i++)
            spent += progress.Knows(i) ? content.FindTechnology((ulong)i)?.Experience ?? 0 : 0;
        return progress.Experience > spent ? (uint)(progress.Experience - spent) : 0;
    }

    private static ActionRefusal Craft(GameContent content, ulong number, byte times, ref Stock items, ref Progress progress)
    {
        if (times == 0 || content.FindRecipe(number) is not { } recipe)
            return ActionRefusal.Impossible;
        if (recipe.Technology is { } technology && !progress.Knows(technology.Number))
            return ActionRefusal.Unlearned;

        if (!items.Covers(recipe.Inputs, times))
            return ActionRefusal.NotCarried;

        // Within the carry limit no count can overflow, because a unit weighs at least a gram.
        var left = items;
        left.Remove(recipe.Inputs, times);
        if (content.IsOverloaded(left))
            return ActionRefusal.Overloaded;

        left.Add(recipe.Outputs, times);
        items = left;
        progress = progress.Gain((ulong)recipe.Experience * times);
        return ActionRefusal.None;
    }

    private static ActionRefusal Learn(GameContent content, ulong number, ref Progress progress)
    {
        if (content.FindTechnology(number) is not { } technology)
            return ActionRefusal.Impossible;
        if (progress.Knows(technology.Number))
            return ActionRefusal.Nothing;
        if (technology.IsTaught || (technology.Needs & ~progress.Technologies) != 0)
            return ActionRefusal.Unlearned;
        if (ExperienceLeft(content, progress) < technology.Experience)
            return ActionRefusal.Inexperienced;

        progress = progress with { Technologies = progress.Technologies | 1UL << technology.Number };
        return ActionRefusal.None;
    }
}
