using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.World.Content;

/// <summary>The definition of a kind of <see cref="Piece"/>.</summary>
/// <param name="Number">1 to 255. Worlds store it.</param>
/// <param name="Name">The display name.</param>
/// <param name="Slot">The part of a cell that it takes.</param>
/// <param name="Cost">All of it is returned when the piece is dismantled, and falls to the ground when it is destroyed.</param>
/// <param name="Strength">The damage points at which it is destroyed; 0 if it is indestructible.</param>
/// <param name="Boxes">Its shape.</param>
public sealed record PieceKind(byte Number, string Name, PieceSlot Slot, Stock Cost, uint Strength, IReadOnlyList<ShapeBox> Boxes)
{
    /// <summary>Whether it stands in the ground, and can begin a base. Any other piece needs a neighbour.</summary>
    public bool IsFoundation { get; init; }

    /// <summary>The structure that snaps to its foot, such as the door of a doorway; null for none.</summary>
    public StructureKind? Holds { get; init; }
}
