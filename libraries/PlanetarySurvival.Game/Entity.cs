using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Game;

/// <summary>A player or another entity as a handler finds it. It may be on another server; what is known of it is then up to a tenth of a second old.</summary>
public readonly record struct Entity
{
    /// <summary>Its id.</summary>
    public EntityId Id { get; internal init; }

    /// <summary>Where it is: the feet of a player or walker, and the centre of anything else.</summary>
    public WorldPosition Place { get; internal init; }

    /// <summary>Its distance from the handler's own entity in metres.</summary>
    public double Metres { get; internal init; }

    /// <summary>Who built it, if it is a structure.</summary>
    public PlayerId Owner { get; internal init; }

    /// <summary>Whether <see cref="Place"/> is its feet.</summary>
    internal bool IsUpright { get; init; }

    /// <summary>Whether it is a player as the acting player saw it, so that its pose is rewound too.</summary>
    internal bool IsAsSeen { get; init; }

    /// <summary>See <see cref="EntityAddress.NamedType"/>.</summary>
    internal ushort NamedType { get; init; }

    /// <summary>Its id.</summary>
    public static implicit operator EntityId(Entity entity) => entity.Id;
}
