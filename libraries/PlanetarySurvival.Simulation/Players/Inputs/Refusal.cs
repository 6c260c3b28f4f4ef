using System.Runtime.CompilerServices;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>Why something that a player's client said was not taken: the label <c>reason</c> of <c>player_refusals_total</c>.</summary>
public enum Refusal : byte
{
    /// <summary>More inputs came than time has passed; half a second was advanced.</summary>
    InputTooSoon,

    /// <summary>More packets came than any client needs.</summary>
    PacketTooMany,

    /// <summary>A packet of inputs was none.</summary>
    PacketUnreadable,

    /// <summary>Nobody can hold head and hands like that: others see the nearest possible pose.</summary>
    PoseImpossible,

    /// <summary>Nobody moves head or hands so fast: others see the former pose until the way fits the time.</summary>
    PoseTooFast,

    /// <summary>The head is in rock: others see it above the feet, or the former pose if that is in rock too.</summary>
    PoseInRock,
}

/// <summary>A number for each <see cref="Refusal"/>.</summary>
[InlineArray(Count)]
public struct RefusalCounts
{
    /// <summary>Reasons that there are.</summary>
    public const int Count = (int)Refusal.PoseInRock + 1;

    private uint _first;
}
