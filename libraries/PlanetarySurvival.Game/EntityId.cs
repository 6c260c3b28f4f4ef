using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Game;

/// <summary>Identifies a player or another entity for its whole lifetime, on every server. Components and messages may hold it. The default is none.</summary>
/// <param name="Value">The value of its <see cref="PlayerId"/> or <see cref="BodyId"/>.</param>
/// <param name="IsPlayer">Which of the two.</param>
public readonly record struct EntityId(ulong Value, bool IsPlayer)
{
    /// <summary>Whether it names nothing.</summary>
    public bool IsNone => Value == 0;

    /// <summary>The id of a player.</summary>
    public static implicit operator EntityId(PlayerId player) => new(player.Value, IsPlayer: !player.IsNone);

    /// <summary>The id of a structure or another entity.</summary>
    public static implicit operator EntityId(BodyId body) => new(body.Value, IsPlayer: false);

    /// <summary>Formats the id as "player" and its number, or as "entity" and 16 hexadecimal digits.</summary>
    public override string ToString() => IsPlayer ? $"player {Value}" : $"entity {Value:x16}";
}
