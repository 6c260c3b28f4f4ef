namespace PlanetarySurvival.Gateway.Passwords;

/// <summary>How accounts are kept.</summary>
internal sealed class AccountOptions
{
    public const string Section = "Accounts";

    /// <summary>The keys that seal passwords in the database, the newest first. All gateways share them; never logged. Without them nobody gets in.</summary>
    public string Keys { get; init; } = "";

    /// <summary>Ids of keys that stored passwords need but that are lost. The gateway starts without them, and those accounts need a password reset.</summary>
    public string LostKeys { get; init; } = "";

    /// <summary>
    /// New accounts whose names begin with this get a password hash that costs next to nothing, and protects as little. For local bots (<c>bot-</c>), whose
    /// passwords are public anyway. Empty means none.
    /// </summary>
    public string CheapHashPrefix { get; init; } = "";

    public bool HasCheapHash(string name) => CheapHashPrefix.Length > 0 && name.StartsWith(CheapHashPrefix, StringComparison.OrdinalIgnoreCase);
}
