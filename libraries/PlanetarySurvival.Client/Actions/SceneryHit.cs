using System.Numerics;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;

namespace PlanetarySurvival.Client;

/// <summary>The piece or plant that a player points at.</summary>
/// <param name="Place">Where the ray meets it.</param>
/// <param name="Piece">Null for a plant.</param>
/// <param name="Plant">Null for a piece.</param>
public readonly record struct SceneryHit(Vector3 Place, Piece? Piece, Plant? Plant);
