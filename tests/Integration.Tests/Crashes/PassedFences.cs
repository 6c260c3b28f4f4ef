using Npgsql;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>Writes of an older authority that PostgreSQL has committed (invariant I4). Triggers see them, of which the programs know nothing.</summary>
internal static class PassedFences
{
    // Each save of a region writes its row in region_journals.
    private const string Triggers = """
        CREATE TABLE passed_fences (written TEXT NOT NULL);
        CREATE FUNCTION note_player() RETURNS trigger LANGUAGE plpgsql AS 'BEGIN INSERT INTO passed_fences VALUES (NEW::text); RETURN NULL; END';
        CREATE FUNCTION note_region() RETURNS trigger LANGUAGE plpgsql AS
            'BEGIN INSERT INTO passed_fences SELECT NEW::text FROM region_fences WHERE region = NEW.region AND epoch > NEW.epoch; RETURN NULL; END';
        CREATE TRIGGER witness AFTER UPDATE ON players FOR EACH ROW WHEN (NEW.epoch < OLD.epoch) EXECUTE FUNCTION note_player();
        CREATE TRIGGER witness AFTER INSERT OR UPDATE ON region_journals FOR EACH ROW EXECUTE FUNCTION note_region();
        """;

    /// <summary>From now on they are written down.</summary>
    public static async Task WatchAsync(NpgsqlDataSource database)
    {
        // Each in a transaction of its own: who holds both tables may meet a save that waits for one of them.
        foreach (var statement in Triggers.Split(";\n"))
        {
            await using var command = database.CreateCommand(statement);
            await command.ExecuteNonQueryAsync();
        }
    }

    /// <summary>How many there were.</summary>
    public static async Task<long> CountAsync(NpgsqlDataSource database)
    {
        await using var command = database.CreateCommand("SELECT count(*) FROM passed_fences");
        return (long)(await command.ExecuteScalarAsync())!;
    }
}
