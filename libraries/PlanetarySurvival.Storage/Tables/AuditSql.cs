namespace PlanetarySurvival.Storage;

/// <summary>
/// The statements on <c>audit_log</c>. Its column <c>player</c> is whom an entry is about, 0 for nobody, and null until
/// <see cref="AuditNames"/> has read the entry.
/// </summary>
public static class AuditSql
{
    public const string Insert = "INSERT INTO audit_log (id, who, did, detail) VALUES ($1, $2, $3, $4)";
    public const string InsertAbout = "INSERT INTO audit_log (id, who, did, detail, player) VALUES ($1, $2, $3, $4, $5)";
    public static readonly string DeleteOlder = Retention.DeleteOldest("audit_log", "id", "at", "1000");
    public const string OfAction = "SELECT at, detail FROM audit_log WHERE did = $1 ORDER BY at DESC";

    public const string Newest =
        """
        SELECT at, who, did, detail, a.player, a.name FROM audit_log AS l LEFT JOIN accounts AS a ON a.player = l.player
        WHERE at < $1 ORDER BY at DESC LIMIT $2
        """;

    internal const string Unread = "SELECT id, at, did, detail FROM audit_log WHERE player IS NULL ORDER BY player LIMIT 500";
    internal const string Rewrite = "UPDATE audit_log SET did = $2, detail = $3, player = $4 WHERE id = $1";
    internal const string ForgetDetails = "UPDATE audit_log SET detail = '' WHERE player = $1 AND detail <> ''";
}
