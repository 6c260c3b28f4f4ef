using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Gateway.Accounts;

/// <summary>An account as it is stored.</summary>
/// <param name="Player">Whose.</param>
/// <param name="Name">As it was chosen.</param>
/// <param name="Password">Its hash, a PHC string.</param>
/// <param name="IsSealed">Whether the newest key seals the hash in the database.</param>
internal sealed record Account(PlayerId Player, string Name, string Password, bool IsSealed);

/// <summary>The player id of the new account.</summary>
internal sealed record AccountReply(string Player);
