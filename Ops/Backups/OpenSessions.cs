using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>Keeps a restore from replacing a database that is in use.</summary>
internal static class OpenSessions
{
    private const string Own = "ops restore";

    // Autovacuum workers have no user, and yield to a rename.
    private const string PostgresSql = "SELECT count(*) FROM pg_stat_activity WHERE datname = $1 AND usename IS NOT NULL";

    // pg_stat_activity is always empty on CockroachDB, and a session does not show its database. Its own programs have names that begin with "$ ".
    private const string CockroachSql = "SELECT * FROM [SHOW CLUSTER SESSIONS] WHERE application_name <> $1 AND application_name NOT LIKE '$ %'";

    /// <summary>Throws if another program is connected to the database, or on CockroachDB to any database of the cluster.</summary>
    public static async Task RefuseAsync(Database world, CancellationToken cancellation)
    {
        var server = new Database(new NpgsqlConnectionStringBuilder(world.Server.Settings.ConnectionString) { ApplicationName = Own });
        var (open, target) = await CockroachBackup.IsForAsync(server, cancellation)
            ? (await CountOnCockroachAsync(server, cancellation), "the CockroachDB cluster")
            : ((long)(await server.OnlyPostgres.ReadAsync(PostgresSql, cancellation, world.Name))!, $"the database {world.Name}");
        if (open > 0)
            throw new CommandException(ExitCode.Refused, $"Stop the mesh first: {open} connections to {target} are open.");
    }

    /// <summary>Recent versions also remember closed sessions, and have a status column to tell them apart.</summary>
    private static async Task<long> CountOnCockroachAsync(Database server, CancellationToken cancellation)
    {
        await using var source = server.Source();
        var closed = await source.ReadRowsAsync(
            CockroachSql, [Own], row => Enumerable.Range(0, row.FieldCount).Any(i => row.GetName(i) == "status" && row.GetValue(i) is "CLOSED"), cancellation);
        return closed.Count(isClosed => !isClosed);
    }
}
