namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>identities</c>.</summary>
public static class IdentitiesSql
{
    public const string OfPlayer = "SELECT provider, issuer, subject, linked_at FROM identities WHERE player = $1 ORDER BY provider";
    public const string Insert = "INSERT INTO identities (provider, issuer, subject, player) VALUES ($1, $2, $3, $4) ON CONFLICT DO NOTHING";
    public const string Delete = "DELETE FROM identities WHERE player = $1 AND provider = $2";

    public const string Owner =
        """
        SELECT accounts.player, name FROM identities JOIN accounts ON accounts.player = identities.player
        WHERE provider = $1 AND issuer = $2 AND subject = $3
        """;
}
