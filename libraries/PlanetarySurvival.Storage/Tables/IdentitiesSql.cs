namespace PlanetarySurvival.Storage;

/// <summary>
/// The statements on <c>identities</c>. The table allows one row for each player and provider, so a further one from another issuer has
/// the provider, a space and the issuer in that column.
/// </summary>
public static class IdentitiesSql
{
    public const string OfPlayer = "SELECT provider, issuer, subject, linked_at FROM identities WHERE player = $1 ORDER BY provider";
    public const string Insert = "INSERT INTO identities (provider, issuer, subject, player) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING";
    public const string DeleteOfPlayer = "DELETE FROM identities WHERE player = $1";

    public const string DeleteOfIssuer =
        "DELETE FROM identities WHERE player = $1 AND provider IN ($2::TEXT, $2::TEXT || ' ' || $3::TEXT) AND issuer = $3";

    public const string Owner =
        """
        SELECT accounts.player, name FROM identities JOIN accounts ON accounts.player = identities.player
        WHERE provider IN ($1::TEXT, $1::TEXT || ' ' || $2::TEXT) AND issuer = $2 AND subject = $3
        """;
}
