using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>
/// Compares a restored CockroachDB backup with the live database as it was at the backup's timestamp, by a fingerprint of all rows of each index. RESTORE
/// alone accepts a backup that lacks rows (CockroachDB's advisory a151050).
/// </summary>
internal static class CockroachCheck
{
    /// <summary>Throws if a table differs, or if the cluster has no history of that moment to compare with.</summary>
    public static async Task RunAsync(Database world, Database restored, DateTimeOffset made, CancellationToken cancellation)
    {
        HashSet<Fingerprint> expected;
        try
        {
            expected = await ReadAsync(world, CockroachBackup.AsOf(made), cancellation);
        }
        catch (PostgresException problem)
        {
            throw NotCompared(problem.MessageText);
        }

        if (expected.Count == 0)
            throw NotCompared($"{world.Name} had no tables then");

        expected.SymmetricExceptWith(await ReadAsync(restored, "", cancellation));
        if (expected.Count > 0)
        {
            var tables = string.Join(", ", expected.Select(one => one.Table).Distinct().Order(StringComparer.Ordinal));
            throw new CommandException(
                ExitCode.Refused, $"The backup of {made:u} differs from the database of that time in: {tables}. It is damaged, or of another cluster.");
        }

        CommandException NotCompared(string reason) => new(
            ExitCode.Refused,
            $"The backup of {made:u} can be restored, but its content was not compared: {reason}. That needs the cluster that made it, and a backup " +
            "younger than gc.ttlseconds (4 hours by default).");
    }

    private static async Task<HashSet<Fingerprint>> ReadAsync(Database database, string asOf, CancellationToken cancellation)
    {
        // No transaction: its statements could not choose their own timestamp, and it has a deadline that a large table would miss.
        await using var connection = await database.Server.OpenAsync(cancellation);
        var tables = await connection.ReadRowsAsync(
            $"SELECT table_schema, table_name FROM {Quoted(database.Name)}.information_schema.tables {asOf} WHERE table_type = 'BASE TABLE'", [],
            row => $"{Quoted(row.GetString(0))}.{Quoted(row.GetString(1))}", cancellation);
        var found = new HashSet<Fingerprint>();
        foreach (var table in tables)
        {
            found.UnionWith(await connection.ReadRowsAsync(
                $"SELECT index_name, coalesce(fingerprint, '') FROM [SHOW EXPERIMENTAL_FINGERPRINTS FROM TABLE {Quoted(database.Name)}.{table}] {asOf}", [],
                row => new Fingerprint(table, row.GetString(0), row.GetString(1)), cancellation));
        }

        return found;
    }

    private static string Quoted(string name) => $"\"{name.Replace("\"", "\"\"", StringComparison.Ordinal)}\"";

    private sealed record Fingerprint(string Table, string Index, string Value);
}
