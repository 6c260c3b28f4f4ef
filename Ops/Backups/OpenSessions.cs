using Npgsql;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>Keeps a restore from replacing a database that is in use.</summary>
internal static class OpenSessions
{
    private const string Own = "ops restore";

    // Autovacuum workers have no user, and yield to a rename.
    private const string PostgresSql = "SELECT count(*) FROM pg_stat_activity WHERE datname = $1 AND usename IS NOT NULL";

    // pg_stat_activity is always empty on CockroachDB, and a session does not show its database. Its own programs have names that begin with "$ ".
    private const string CockroachSql = "SELECT count(*) FROM [SHOW CLUSTER SESSIONS] WHERE application_name <> $1 AND application_name NOT LIKE '$ %'";

    /// <summary>Throws if another program is connected to the database, or on CockroachDB to any database of the cluster.</summary>
    public static async Task RefuseAsync(Database world, CancellationToken cancellation)
    {
        var server = new Database(new NpgsqlConnectionStringBuilder(world.Server.Settings.ConnectionString) { ApplicationName = Own });
        var (open, target) = await CockroachBackup.IsForAsync(server, cancellation)
            ? (await server.ReadAsync(CockroachSql, cancellation, Own), "the CockroachDB cluster")
            : (await server.OnlyPostgres.ReadAsync(PostgresSql, cancellation, world.Name), $"the database {world.Name}");
        if (open is > 0L)
            throw new CommandException(ExitCode.Refused, $"Stop the mesh first: {open} connections to {target} are open.");
    }
}
