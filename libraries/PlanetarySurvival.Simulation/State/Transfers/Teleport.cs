using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.Simulation.State;

/// <summary>A teleport that a server carries out.</summary>
/// <param name="Id">The order's id; 0 for a teleport of the game, which the player's record holds instead.</param>
/// <param name="Place">The destination. The region there finds the exact place, because only it knows the terrain edits and structures.</param>
/// <param name="IsToSpawn">The player is to stand under the open sky, on top of whatever has been built there.</param>
internal sealed record Teleport(ulong Id, WorldPosition Place, bool IsToSpawn);
