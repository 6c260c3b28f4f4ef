namespace PlanetarySurvival.Storage;

/// <summary>The statements on <c>world_settings</c> and <c>world_content</c>.</summary>
public static class WorldSettingsSql
{
    public const string Read = "SELECT seed, radius_metres, generator_version, format_version FROM world_settings";
    public const string TableExists = "SELECT 1 FROM schema_migration WHERE program = 'GameServer' AND number = 9";
    public const string CreatedAt = "SELECT min(applied_at) FROM schema_migration";
    public const string Radius = "SELECT radius_metres FROM world_settings";
    public const string Content = "SELECT kind, number, name FROM world_content ORDER BY kind, number";

    public const string AddContent =
        "INSERT INTO world_content (kind, number, name) SELECT * FROM ROWS FROM (unnest($1::TEXT[]), unnest($2::INT4[]), unnest($3::TEXT[]))";

    public const string Save =
        """
        INSERT INTO world_settings (id, seed, radius_metres, generator_version, format_version) VALUES (1, $1, $2, $3, $4)
        ON CONFLICT (id) DO UPDATE SET format_version = excluded.format_version
        """;
}
