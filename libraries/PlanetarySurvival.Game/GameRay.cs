using System.Numerics;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;

namespace PlanetarySurvival.Game;

/// <summary>A place, and a direction along the world axes.</summary>
/// <param name="From">Where it begins.</param>
/// <param name="Direction">Where it points. Its length does not matter.</param>
public readonly record struct GameRay(WorldPosition From, Vector3 Direction);

/// <summary>The first thing in the way of a <see cref="GameRay"/>.</summary>
/// <param name="Place">Where the ray meets it.</param>
/// <param name="Metres">How far along the ray that is.</param>
/// <param name="Entity">The player, structure or other entity. Its id is none for terrain, a piece or a plant.</param>
public readonly record struct GameRayHit(WorldPosition Place, double Metres, Entity Entity)
{
    /// <summary>The piece, if it is one.</summary>
    public Piece? Piece { get; internal init; }

    /// <summary>The plant, if it is one.</summary>
    public Plant? Plant { get; internal init; }
}
