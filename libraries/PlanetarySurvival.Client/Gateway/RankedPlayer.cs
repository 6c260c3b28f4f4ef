namespace PlanetarySurvival.Client;

/// <summary>An entry of the leaderboard.</summary>
/// <param name="Name">The player's name.</param>
/// <param name="Experience">All experience that the player has earned.</param>
public readonly record struct RankedPlayer(string Name, long Experience);
