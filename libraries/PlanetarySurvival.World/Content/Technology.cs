namespace PlanetarySurvival.World.Content;

/// <summary>A technology, which unlocks recipes.</summary>
/// <param name="Number">The technology's number, 0 to 63. It is sent and stored as a bit index, so numbers are only added.</param>
/// <param name="Name">The display name.</param>
/// <param name="Experience">The cost in experience.</param>
/// <param name="Needs">The prerequisites: bit i for technology i.</param>
public sealed record Technology(int Number, string Name, uint Experience, ulong Needs)
{
    /// <summary>Whether only a game's handler can unlock it. Players cannot learn it with experience.</summary>
    public bool IsTaught { get; init; }
}
