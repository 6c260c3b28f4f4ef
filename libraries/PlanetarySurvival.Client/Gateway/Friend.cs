using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

/// <summary>One of a player's friends.</summary>
/// <param name="Name">Its name.</param>
/// <param name="Id">Its id, by which a game's action can address it anywhere.</param>
/// <param name="IsOnline">
/// Whether it is in the world. Null if it has not added the player as a friend too, or the mesh cannot tell now.
/// </param>
public sealed record Friend(string Name, PlayerId Id, bool? IsOnline);
