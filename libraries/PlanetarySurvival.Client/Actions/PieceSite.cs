using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Client;

/// <summary>Where a piece would go.</summary>
/// <param name="Kind">What would be placed.</param>
/// <param name="Placement">Of its foot, for a preview.</param>
/// <param name="Refusal">
/// Why it cannot go there, as far as the client knows. The server also checks other players, entities, ownership and the game's rules.
/// </param>
public readonly record struct PieceSite(PieceKind Kind, Placement Placement, ActionRefusal Refusal)
{
    internal ulong Target { get; init; }

    internal WorldPosition GridOrigin { get; init; }

    internal ActionWish Wish(Hand hand) => new(PlayerActionKind.PlacePiece, hand, default, Kind.Number, GridOrigin, Target);
}
