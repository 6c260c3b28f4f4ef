using Npgsql;

namespace PlanetarySurvival.Testing;

/// <summary>Stands in for the coordinators' record of the time in which the mesh ran. Without one, no retention deletes anything.</summary>
public static class RunningTime
{
    /// <summary>The mesh has run without a stop since 2000, until so many days ago. By default it outlasts the test.</summary>
    public static async Task RecordAsync(string database, int stoppedDays = -1)
    {
        await using var connection = new NpgsqlConnection($"{database};Pooling=false");
        await connection.OpenAsync();
        var stop = $"now() - INTERVAL '{stoppedDays} days'";
        foreach (var sql in (string[])[
            "CREATE TABLE IF NOT EXISTS world_clock " +
                "(id INT4 PRIMARY KEY, world_at TIMESTAMPTZ, settled_at TIMESTAMPTZ, saved_at TIMESTAMPTZ)",
            "CREATE TABLE IF NOT EXISTS running_periods (running_at TIMESTAMPTZ PRIMARY KEY, dated_at TIMESTAMPTZ)",
            "INSERT INTO running_periods VALUES ('2000-01-01', '2000-01-01') ON CONFLICT (running_at) DO NOTHING",
            $"""
            INSERT INTO world_clock (id, world_at, settled_at, saved_at) VALUES (1, {stop}, {stop}, {stop})
            ON CONFLICT (id) DO UPDATE SET settled_at = excluded.settled_at
            """])
        {
            await using var command = new NpgsqlCommand(sql, connection);
            await command.ExecuteNonQueryAsync();
        }
    }
}
