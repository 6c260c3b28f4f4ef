namespace PlanetarySurvival.Client;

/// <summary>The result of <see cref="PlayerLogin.ReturnToSpawnAsync"/>.</summary>
/// <param name="IsAccepted">True if the player will be moved; false during the cool-down after an earlier return.</param>
/// <param name="TimeLeft">The time until the player is moved, or until the cool-down ends.</param>
public readonly record struct SpawnReturn(bool IsAccepted, TimeSpan TimeLeft);
