using System.Globalization;

namespace PlanetarySurvival.Client;

/// <summary>What a platform gives the game to prove who the player is. Get a new one for each use.</summary>
public sealed class IdentityProof
{
    private IdentityProof(string provider, string token, string? user = null, string? app = null) =>
        Fields = new ProofFields(provider, token, user, app);

    internal ProofFields Fields { get; }

    /// <summary>An OpenID Connect ID token, for example from the device authorization flow.</summary>
    public static IdentityProof OpenIdConnect(string idToken) => new("oidc", idToken);

    /// <summary>A ticket from Steam's <c>GetAuthTicketForWebApi("planetary-survival")</c>, cut to the length that Steam reports.</summary>
    public static IdentityProof Steam(ReadOnlySpan<byte> ticket) => new("steam", Convert.ToHexString(ticket));

    /// <summary>The id from Meta's <c>Users.GetLoggedInUser</c>, and the nonce from <c>Users.GetUserProof</c>.</summary>
    public static IdentityProof Meta(ulong userId, string nonce) => new("meta", nonce, userId.ToString(CultureInfo.InvariantCulture));

    /// <summary>The same for a game that has several apps at Meta, such as one for Quest and one for Rift.</summary>
    public static IdentityProof Meta(ulong userId, string nonce, ulong appId) => new("meta", nonce, $"{userId}", $"{appId}");
}
