namespace PlanetarySurvival.Game;

/// <summary>Who receives a component.</summary>
public enum Seen
{
    /// <summary>No client, and no handler of another entity.</summary>
    Never,

    /// <summary>The client of the player who has it. Only for players.</summary>
    BySelf,

    /// <summary>Every client that sees the entity, and the handlers of other entities.</summary>
    Nearby,
}

/// <summary>
/// Marks a struct as state of players or entities. It begins as all zeros, and holds at most 255 bytes of numbers, booleans, enums, inline arrays and other
/// such structs. A later build may append fields; any other change needs a new number.
/// </summary>
/// <param name="number">1 to 255, unique among the game's components. It is stored.</param>
/// <param name="seen">Who receives it.</param>
[AttributeUsage(AttributeTargets.Struct)]
public sealed class ComponentAttribute(byte number, Seen seen) : Attribute
{
    /// <summary>The component's number.</summary>
    public byte Number { get; } = number;

    /// <summary>Who receives it.</summary>
    public Seen Seen { get; } = seen;
}

/// <summary>Marks a struct as something that a player does. It holds at most 64 bytes, and evolves like a component.</summary>
/// <param name="number">1 to 255, unique among the game's actions.</param>
[AttributeUsage(AttributeTargets.Struct)]
public sealed class ActionAttribute(byte number) : Attribute
{
    /// <summary>The action's number.</summary>
    public byte Number { get; } = number;
}

/// <summary>Marks a struct as a message between entities. It holds at most 128 bytes, and evolves like a component.</summary>
/// <param name="number">1 to 255, unique among the game's messages. It is stored.</param>
[AttributeUsage(AttributeTargets.Struct)]
public sealed class MessageAttribute(byte number) : Attribute
{
    /// <summary>The message's number.</summary>
    public byte Number { get; } = number;

    /// <summary>
    /// Says that it needs no <see cref="GameBuilder.OnUndelivered"/>: nothing is lost with it, or only items, which come back.
    /// </summary>
    public bool MayExpire { get; set; }
}
