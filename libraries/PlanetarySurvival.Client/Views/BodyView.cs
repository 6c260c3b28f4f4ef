using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Client;

/// <summary>An item drop, a structure or an entity of the game as it should be rendered in this frame.</summary>
/// <param name="Id">The body's id, for <see cref="GameClient.Take"/>, <see cref="GameClient.Store"/> and similar actions.</param>
/// <param name="Centre">The position of its centre relative to <see cref="GameClient.Origin"/>, and its rotation.</param>
/// <param name="Shape">Its shape and size.</param>
/// <param name="Item">The item that an item drop holds, or the number of a structure type in <see cref="World.Content.GameContent.Structures"/>.</param>
/// <param name="Owner">The player who built a structure.</param>
public readonly record struct BodyView(BodyId Id, Placement Centre, BodyShape Shape, Item Item, PlayerId Owner)
{
    /// <summary>Like <see cref="Item"/>, but also right for an item from 256 on, for which that is 0.</summary>
    public ItemId ItemId { get; init; }

    /// <summary>
    /// The name of its type if it is an entity of <see cref="GameClientOptions.Game"/>; empty if only a newer build of the game knows that type. Null for item
    /// drops and structures.
    /// </summary>
    public string? Type { get; init; }
}
