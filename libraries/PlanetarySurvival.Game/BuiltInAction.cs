using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Game;

/// <summary>Something that a player does by the standard rules. Crafting, learning and gathering are predicted, and left out.</summary>
public readonly record struct BuiltInAction
{
    /// <summary>What is done.</summary>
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

    /// <summary>The structure, item drop or trading partner. After a build or drop, what it has created.</summary>
    public Entity Target { get; internal init; }

    /// <summary>The name of the item that is filled in, dropped, taken, traded, stored or fetched; otherwise null.</summary>
    public string? Item { get; internal init; }

    /// <summary>The name of the structure type that is built or used; otherwise null.</summary>
    public string? Structure { get; internal init; }
}
