using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Refuses a PostgreSQL whose standbys are all asynchronous: a failover to one of them would lose acknowledged writes.</summary>
internal sealed class StandbyCheck(NpgsqlDataSource database, IOptions<DatabaseOptions> options) : IWorldCheck
{
    // Only for PostgreSQL. Any user may read these columns. Backups and logical subscribers cannot be promoted.
    private const string AsynchronousStandbys =
        """
        SELECT application_name FROM pg_stat_replication
        WHERE current_setting('synchronous_standby_names') = '' AND application_name NOT IN ('pg_basebackup', 'pg_receivewal')
            AND NOT EXISTS (SELECT 1 FROM pg_replication_slots WHERE slot_type = 'logical' AND active_pid = pid)
        """;

    public async Task<IReadOnlyList<string>> FindConflictsAsync(CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        if (options.Value.AllowAsynchronousStandby || connection.PostgresParameters.ContainsKey("crdb_version"))
            return [];

        return await connection.ReadRowsAsync(
            AsynchronousStandbys, [],
            row => $"The database's standby '{row.GetString(0)}' is asynchronous, so a failover to it would lose acknowledged writes. " +
                "Set synchronous_standby_names. If that standby is never promoted, set Database:AllowAsynchronousStandby instead.",
            cancellation);
    }
}

/// <summary>What a game server demands of the database.</summary>
internal sealed class DatabaseOptions
{
    public const string Section = "Database";

    /// <summary>For read replicas that are never promoted.</summary>
    public bool AllowAsynchronousStandby { get; init; }
}
