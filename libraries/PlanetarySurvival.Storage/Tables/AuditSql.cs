namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>audit_log</c>. None changes a row.</summary>
public static class AuditSql
{
    public const string Insert = "INSERT INTO audit_log (id, who, did, detail) VALUES ($1, $2, $3, $4)";
    public const string DeleteOlder = "DELETE FROM audit_log WHERE id IN (SELECT id FROM audit_log WHERE at < $1 ORDER BY at LIMIT 1000)";
    public const string Newest = "SELECT at, who, did, detail FROM audit_log WHERE at < $1 ORDER BY at DESC LIMIT $2";
    public const string ExportSince = "SELECT id, at, who, did, detail FROM audit_log WHERE at >= $1";
    public const string Import = "INSERT INTO audit_log (id, at, who, did, detail) VALUES ($1, $2, $3, $4, $5) ON CONFLICT (id) DO NOTHING";
}
