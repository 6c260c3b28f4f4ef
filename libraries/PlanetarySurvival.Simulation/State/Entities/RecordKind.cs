namespace PlanetarySurvival.Simulation.State;

/// <summary>What an <see cref="EntityRecord"/> is. It is not stored: <see cref="EntityFormat"/> derives it when it reads one.</summary>
internal enum RecordKind : byte
{
    Drop,
    Structure,

    /// <summary>An entity of the game that never moves. Named entities are of this kind too.</summary>
    Static,
    Rigid,
    Walker,

    /// <summary>A <see cref="Letter"/> on its way. It has no body, and neither have the following kinds.</summary>
    Message,

    /// <summary>See <see cref="State.OwedItems"/>.</summary>
    OwedItems,

    /// <summary>A <see cref="Letter"/> that is not due yet. No tick touches it, nor the following kind.</summary>
    Timer,

    /// <summary>See <see cref="VisitedCells"/>.</summary>
    Visits,
}
