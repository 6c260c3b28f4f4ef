namespace PlanetarySurvival.Contracts.Players;

/// <summary>A player's experience and unlocked technologies.</summary>
/// <param name="Experience">
/// The total ever gained by digging, gathering and crafting. It never decreases, so it includes experience spent on technologies.
/// </param>
/// <param name="Technologies">Bit i is set if technology i is unlocked.</param>
public readonly record struct Progress(uint Experience, ulong Technologies)
{
    /// <summary>The maximum number of technologies.</summary>
    public const int TechnologiesMax = 64;

    /// <summary>Whether the technology with this number is unlocked.</summary>
    public bool Knows(int technology) => (Technologies >> technology & 1) != 0;

    /// <summary>Returns a copy with the experience added, saturating at <see cref="uint.MaxValue"/>.</summary>
    public Progress Gain(ulong experience) => this with { Experience = (uint)Math.Min(uint.MaxValue, Experience + experience) };
}
