namespace PlanetarySurvival.Storage;

/// <summary>
/// The statements on <c>world_settings</c>, <c>planet_parts</c>, <c>world_content</c>, <c>game_builds</c> and <c>server_games</c>.
/// </summary>
public static class WorldSettingsSql
{
    public const string Read = "SELECT seed, radius_metres, generator_version, format_version, planet_fingerprint FROM world_settings";

    /// <summary>
    /// The version of the stored format. A game server raises a world to it at its first start, and earlier releases then refuse the world.
    /// </summary>
    public const int FormatVersion = 4;

    public const string Planet = "SELECT seed, planet_fingerprint, (SELECT count(*) FROM planet_parts) FROM world_settings";

    public const string SetPlanet = "UPDATE world_settings SET planet_fingerprint = $1";

    public const string AddPlanetPart = "INSERT INTO planet_parts (part, bytes) VALUES ($1, $2)";

    public const string PlanetPart = "SELECT bytes FROM planet_parts WHERE part = $1";

    public const string Format = "SELECT format_version FROM world_settings";

    public const string Game = "SELECT game FROM world_settings";

    public const string Activate = "UPDATE world_settings SET game = coalesce(game, $1)";

    public const string Plants = "SELECT coalesce(plants, 0) FROM world_settings";

    public const string SetPlants = "UPDATE world_settings SET plants = $1";

    public const string PlantNames = "SELECT number, name FROM world_content WHERE kind = 'plant'";

    public const string PieceNames = "SELECT number, name FROM world_content WHERE kind = 'piece'";

    public const string ServerPlants = "SELECT incarnation, plant_numbers, plant_names FROM server_games WHERE plant_numbers IS NOT NULL";

    public const string HasPlayed = "SELECT EXISTS (SELECT 1 FROM players) OR EXISTS (SELECT 1 FROM region_journals)";

    public const string HasCanonicalNames = "SELECT has_canonical_names FROM world_settings";

    /// <summary>A world that has never had a named type has stored no id that the change would lose.</summary>
    public const string AdoptCanonicalNames =
        """
        UPDATE world_settings SET has_canonical_names = true
        WHERE has_canonical_names IS NULL AND NOT EXISTS (SELECT 1 FROM world_content WHERE kind = 'entity type' AND name LIKE '% (named)')
        """;

    public const string Builds = "SELECT fingerprint FROM game_builds";

    public const string AddBuild = "INSERT INTO game_builds (fingerprint) VALUES ($1) ON CONFLICT (fingerprint) DO NOTHING";

    public const string ServerGames = "SELECT incarnation, game, conflict FROM server_games";

    public const string SaveServerGame =
        """
        INSERT INTO server_games (server, incarnation, game, conflict, plant_numbers, plant_names) VALUES ($1, $2, $3, $4, $5, $6)
        ON CONFLICT (server) DO UPDATE SET incarnation = excluded.incarnation, game = excluded.game, conflict = excluded.conflict,
            plant_numbers = excluded.plant_numbers, plant_names = excluded.plant_names
        """;

    public const string TableExists = "SELECT 1 FROM schema_migration WHERE program = 'GameServer' AND number = 9";
    public const string CreatedAt = "SELECT min(applied_at) FROM schema_migration";
    public const string Radius = "SELECT radius_metres FROM world_settings";
    public const string Content = "SELECT kind, number, name FROM world_content ORDER BY kind, number";

    public const string ItemsNamed =
        "SELECT number, name FROM world_content WHERE kind = 'item' AND (name = ANY($1) OR lower(btrim(name)) = ANY($2))";

    public const string ItemsNumbered = "SELECT number, name FROM world_content WHERE kind = 'item' AND number = ANY($1)";

    public const string AddContent =
        """
        INSERT INTO world_content (kind, number, name, api_level)
        SELECT *, 1 FROM ROWS FROM (unnest($1::TEXT[]), unnest($2::INT4[]), unnest($3::TEXT[]))
        """;

    public const string DeleteContent = "DELETE FROM world_content WHERE kind = $1 AND number = $2";

    public const string AbandonedComponents = "SELECT number FROM world_content WHERE kind = 'component' AND is_abandoned";

    public const string Abandon =
        """
        UPDATE world_content SET is_abandoned = (number = ANY($1))
        WHERE kind = 'component' AND coalesce(is_abandoned, false) <> (number = ANY($1))
        """;

    public const string EarlierComponents = "SELECT number FROM world_content WHERE kind = 'component' AND api_level IS NULL";

    public const string GivenUpComponents = "SELECT number FROM world_content WHERE kind = 'component' AND is_given_up";

    public const string GiveUp =
        "UPDATE world_content SET is_given_up = true WHERE kind = 'component' AND number = ANY($1) AND is_given_up IS NULL";

    public const string Save =
        """
        INSERT INTO world_settings (id, seed, radius_metres, generator_version, format_version) VALUES (1, $1, $2, $3, $4)
        ON CONFLICT (id) DO UPDATE SET format_version = excluded.format_version
        """;
}
