namespace PlanetarySurvival.Simulation.Entities;

/// <summary>What an <see cref="EntityRecord"/> is. It is not stored: <see cref="EntityFormat"/> derives it when it reads one.</summary>
internal enum RecordKind : byte
{
    Drop,
    Structure,

    /// <summary>An entity of the game that never moves. Named entities are of this kind too.</summary>
    Static,
    Rigid,
    Walker,

    /// <summary>The row of a message, a timer or the like; see <see cref="BodilessFormat"/>.</summary>
    Bodiless,
}
