namespace PlanetarySurvival.Simulation.State;

/// <summary>When a stored record needs its region to be active, in milliseconds since 1970 (rule G8). The default is never.</summary>
/// <param name="DueAt">By the world's time.</param>
/// <param name="ExpiresAt">By the running time.</param>
internal readonly record struct WakeTime(long? DueAt = null, long? ExpiresAt = null);
