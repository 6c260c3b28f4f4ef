namespace PlanetarySurvival.Simulation.Building;

/// <summary>
/// Something happened to a structure that its owner may ask an operator about. After a failover the same input may be applied again: an event with the same
/// <paramref name="Player"/>, <paramref name="PlayerEpoch"/> and <paramref name="Input"/> replaces the earlier one.
/// </summary>
/// <param name="Kind">What happened.</param>
/// <param name="Player">Who did it.</param>
/// <param name="PlayerEpoch">The epoch of the authority over that player.</param>
/// <param name="Input">The sequence of the input that carried the action.</param>
/// <param name="Owner">Who built the structure.</param>
/// <param name="Structure">The structure's id.</param>
/// <param name="Type">The structure's type.</param>
/// <param name="Place">The structure's centre.</param>
/// <param name="Items">What was fetched, or what the structure held when it was dismantled or destroyed.</param>
/// <param name="At">The server's time of day.</param>
public sealed record StructureEvent(
    StructureEventKind Kind, PlayerId Player, ulong PlayerEpoch, uint Input, PlayerId Owner, ulong Structure, Item Type, WorldPosition Place, Stock Items,
    DateTimeOffset At) : SimulationEvent
{
    /// <summary>The name of the structure's type.</summary>
    public string? TypeName { get; init; }

    /// <summary>Whether it happened to a piece, whose id and kind are then <see cref="Structure"/> and <see cref="Type"/>.</summary>
    public bool IsOfPiece { get; init; }
}

/// <summary>See <see cref="StructureEvent"/>. The values are stored, so new ones are only added.</summary>
public enum StructureEventKind : byte
{
    /// <summary>The player built it.</summary>
    Built = 1,

    /// <summary>The player took items out of it.</summary>
    Fetched = 2,

    /// <summary>The structure's owner dismantled it.</summary>
    Dismantled = 3,

    /// <summary>The player dealt the last damage point.</summary>
    Destroyed = 4,
}
