using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;

namespace PlanetarySurvival.Game;

/// <summary>Something that a player does by the standard rules. Crafting, learning and gathering are predicted, and left out.</summary>
public readonly record struct BuiltInAction
{
    /// <summary>What is done. For a <see cref="Piece"/> it is a build, strike, mend or dismantling, as for a structure.</summary>
    public PlayerActionKind Kind { get; internal init; }

    /// <summary>Who does it. If <see cref="IsByRule"/>, the player that the handler names.</summary>
    public PlayerId By { get; internal init; }

    /// <summary>Whether a handler has ordered it. The question is then asked at that place, on no entity and without components.</summary>
    public bool IsByRule { get; internal init; }

    /// <summary>The hand that does it.</summary>
    public Hand Hand { get; internal init; }

    /// <summary>Where it takes effect.</summary>
    public WorldPosition Place { get; internal init; }

    /// <summary>The radius of a dig or fill; otherwise 0.</summary>
    public double RadiusMetres { get; internal init; }

    /// <summary>
    /// The structure, item drop or trading partner. After a build or drop, what it has created. For a piece it has no id, but the piece's
    /// centre and builder.
    /// </summary>
    public Entity Target { get; internal init; }

    /// <summary>The name of the item that is filled in, dropped, taken, traded, stored or fetched; otherwise null.</summary>
    public string? Item { get; internal init; }

    /// <summary>The name of the structure type or kind of piece that is built or used; otherwise null.</summary>
    public string? Structure { get; internal init; }

    /// <summary>The piece that is placed or acted on, as it was before.</summary>
    public Piece? Piece { get; internal init; }

    /// <summary>The plant that is harvested.</summary>
    public Plant? Plant { get; internal init; }

    internal static BuiltInAction On(in Piece piece, string name, PlayerActionKind kind, PlayerId by) => new()
    {
        Kind = kind,
        By = by,
        Place = piece.Centre,
        Target = new Entity { Place = piece.Centre, Owner = piece.Builder },
        Structure = name,
        Piece = piece,
    };
}
