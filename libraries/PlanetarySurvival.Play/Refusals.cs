using PlanetarySurvival.Client;
using PlanetarySurvival.World.Crafting;
using static PlanetarySurvival.Contracts.Players.PlayerActionKind;
using static PlanetarySurvival.Contracts.Protocol.ActionRefusal;
using ActionRefusal = PlanetarySurvival.Contracts.Protocol.ActionRefusal;
using PlayerActionKind = PlanetarySurvival.Contracts.Players.PlayerActionKind;

namespace PlanetarySurvival.Play;

/// <summary>Words why an action failed: the cause, and after a semicolon what the player can do about it.</summary>
internal static class Refusals
{
    /// <param name="kind">A code has different causes for different actions.</param>
    /// <param name="refusal">The server's code.</param>
    /// <param name="other">The name of the trade partner, or of the owner of the target; null if it is not known.</param>
    public static string Explain(PlayerActionKind kind, ActionRefusal refusal, string? other = null) => (refusal, kind) switch
    {
        (Impossible, Strike or StrikePiece) => "it cannot be damaged; its builder can dismantle it",
        (Impossible, Build) => "a conveyor there could carry nothing; turn it, or build elsewhere",
        (Impossible, Trade) => $"{other ?? "the other player"} cannot trade these goods; choose others",
        (Impossible, _) => "that does not work on this target; aim at something else",
        (TooSoon, _) => "the server is still loading this place; try again",
        (OutOfReach, Trade) =>
            FormattableString.Invariant($"{other ?? "the player"} is too far away; go within {TradeRules.ReachMetres} m"),
        (OutOfReach, _) => "it is out of reach; go closer",
        (Blocked, Trade) => $"{other ?? "the other player"} has blocked you, or a wall is between you; go around any wall",
        (Blocked, Build or PlacePiece) => "something or somebody is in the way; step back, or aim at a free place",
        (Blocked, Dig or Fill) => "something is built there, or is in the way; aim at open ground",
        (Blocked, StrikePiece or DismantlePiece) => "a structure stands on it, or something is in the way; remove that first",
        (Blocked, _) => "something is in the way; move to where you see the target",
        (NotCarried, _) => "you do not carry enough; the crafting panel (I) says what is missing",
        (Gone, Trade) => $"{other ?? "the other player"} has left, or no longer has the goods; ask for a new offer",
        (Gone, _) => "it is gone; look for another",
        (Full, Store) => "it has no room for that, or does not take it; store something else",
        (Full, Build or PlacePiece) => "the limit of buildings is reached here; dismantle one, or build further away",
        (Full, Drop) => "too many item drops lie here; take some, or use a storage",
        (Full, _) => "a limit of this area is reached; try further away",
        (Nothing, Dig) => "there is nothing to dig; aim at solid ground",
        (Nothing, Fill) => "there is no room to fill; aim at open ground, away from players",
        (Nothing, Fetch) => "it has none of that left; refresh the panel",
        (Nothing, Mend or MendPiece) => "it is not damaged; there is nothing to do",
        (Nothing, Learn) => "learned",
        (Nothing, _) => "it would change nothing; try another target, or later",
        (Elsewhere or Unreachable, _) => "the server of that place does not answer; try again in a few seconds",
        (Overloaded, Trade) => "one of you would carry too much; trade less, or drop something (Q)",
        (Overloaded, _) => "you carry too much; drop (Q) or store something",
        (Unlearned, _) => "it needs a technology; learn it in the crafting panel (I)",
        (Inexperienced, _) => "you need more experience; dig or craft",
        (NotOwner, Dismantle) => $"it belongs to {other ?? "another player"}; only its builder can dismantle it",
        (NotOwner, DismantlePiece) => $"it belongs to {other ?? "another player"}; only its builder or its clan can dismantle it",
        (NotOwner, PlacePiece or MendPiece or Build) =>
            "that building belongs to others; its builder must add you as a friend, or you must be in its clan",
        (NotOwner, _) => $"it belongs to {other ?? "another player"}; ask to be added as a friend (P)",
        (Unsupported, PlacePiece) => "nothing would carry it; put a foundation on the ground, and other pieces against a base",
        (Unsupported, _) => "the ground is too uneven; choose a level place, or a floor",
        _ => throw new ArgumentOutOfRangeException(nameof(refusal), refusal, "The refusal has no wording."),
    };

    public static string Explain(ActionOutcome outcome) => outcome switch
    {
        ActionOutcome.NotPlaying => "you are not connected; try again when the game goes on",
        ActionOutcome.TooMany => "too many actions are waiting; try again in a moment",
        _ => "the answer was lost; your inventory shows what happened",
    };
}
