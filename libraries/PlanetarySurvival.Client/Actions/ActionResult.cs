using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client;

/// <summary>The final result of an action. Every call of <see cref="GameClient.Dig"/> or another action method produces exactly one.</summary>
/// <param name="Number">The action number that the call returned.</param>
/// <param name="Kind">The action type.</param>
/// <param name="Outcome">How the action ended.</param>
/// <param name="Refusal">
/// Why the server rejected the action, if it did. The client retries after <see cref="ActionRefusal.TooSoon"/> and <see cref="ActionRefusal.Elsewhere"/>; if
/// all attempts fail, the latter is reported as <see cref="ActionRefusal.Unreachable"/>.
/// </param>
/// <param name="Body">The id of the item drop that was picked up or created, or of the structure; 0 if none.</param>
/// <param name="Spent">
/// The units of the action's item that were used to fill, dropped, stored or given away. For a strike or repair, the structure's damage points; 0 if it was
/// destroyed.
/// </param>
/// <param name="Gained">The items added to the inventory.</param>
/// <param name="Contents">The structure's contents after the action.</param>
public readonly record struct ActionResult(
    uint Number, PlayerActionKind Kind, ActionOutcome Outcome, ActionRefusal Refusal = ActionRefusal.None, ulong Body = 0, uint Spent = 0,
    Inventory Gained = default, Inventory Contents = default)
{
    /// <summary>The items from 256 on that were added to the player's bag.</summary>
    public Bag GainedBag { get; init; }

    /// <summary>The structure's items from 256 on after the action.</summary>
    public Bag ContentsBag { get; init; }

    internal static ActionResult Of(uint number, PlayerActionKind kind, in ActionAnswer answer) => new(
        number, kind, answer.Refusal == ActionRefusal.None ? ActionOutcome.Done : ActionOutcome.Refused, Explain(answer.Refusal), answer.Body,
        answer.Spent, answer.Gained, answer.Contents)
    {
        GainedBag = answer.GainedBag,
        ContentsBag = answer.ContentsBag,
    };

    private static ActionRefusal Explain(ActionRefusal refusal) => refusal == ActionRefusal.Elsewhere ? ActionRefusal.Unreachable : refusal;
}

/// <summary>How an action ended.</summary>
public enum ActionOutcome
{
    /// <summary>The action succeeded and is durable.</summary>
    Done,

    /// <summary>The server rejected the action and nothing changed; <see cref="ActionResult.Refusal"/> gives the reason.</summary>
    Refused,

    /// <summary>The player is not in the game yet, or no longer; nothing was sent.</summary>
    NotPlaying,

    /// <summary>64 actions are already waiting for their results; nothing was sent.</summary>
    TooMany,

    /// <summary>
    /// The action was sent, but its result was lost with the server or the session. The inventory and the terrain show whether it was applied.
    /// </summary>
    Unknown,
}
