using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>
/// Copies whole tables between two databases that nothing else uses, with the columns that both have. A table that the source lacks,
/// because an earlier release has made it, is left alone.
/// </summary>
internal sealed class TableCopy(NpgsqlDataSource from, NpgsqlDataSource to, CancellationToken cancellation)
{
    private const int RowsPerBatch = 1000;

    /// <summary>Leaves the source's rows and no others.</summary>
    public Task<long> ReplaceAsync(string table) => CopyAsync(table, isEmptied: true, _ => "");

    /// <summary>Adds the rows that the target lacks.</summary>
    public Task<long> AddAsync(string table) => CopyAsync(table, isEmptied: false, _ => "ON CONFLICT DO NOTHING");

    /// <summary>Adds or overwrites the rows of a table whose key is the player.</summary>
    public Task<long> OverwriteAsync(string table) => CopyAsync(table, isEmptied: false, columns =>
        $"ON CONFLICT (player) DO UPDATE SET {string.Join(", ", columns.Except(["player"]).Select(name => $"{name} = excluded.{name}"))}");

    /// <summary>Empty if there is no such table.</summary>
    public static async Task<string[]> ColumnsAsync(NpgsqlDataSource database, string table, CancellationToken cancellation)
    {
        try
        {
            await using var command = database.Command($"SELECT * FROM {table} LIMIT 0");
            await using var reader = await command.ExecuteReaderAsync(cancellation);
            return [.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetName)];
        }
        catch (PostgresException problem) when (problem.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            return [];
        }
    }

    // Returns the number of rows in the source.
    private async Task<long> CopyAsync(string table, bool isEmptied, Func<string[], string> onConflict)
    {
        string[] columns = [.. (await ColumnsAsync(from, table, cancellation)).Intersect(await ColumnsAsync(to, table, cancellation))];
        if (columns is [])
            return 0;
        if (isEmptied)
            await WriteAsync($"DELETE FROM {table} WHERE true", [[]]);

        var (names, values) = (string.Join(", ", columns), string.Join(", ", columns.Select((_, i) => $"${i + 1}")));
        await using var select = from.Command($"SELECT {names} FROM {table}");
        await using var reader = await select.ExecuteReaderAsync(cancellation);
        for (var count = 0L; ;)
        {
            var rows = new List<object[]>();
            while (rows.Count < RowsPerBatch && await reader.ReadAsync(cancellation))
                rows.Add([.. Enumerable.Range(0, columns.Length).Select(reader.GetValue)]);
            if (rows.Count == 0)
                return count;

            await WriteAsync($"INSERT INTO {table} ({names}) VALUES ({values}) {onConflict(columns)}", rows);
            count += rows.Count;
        }
    }

    private Task<int> WriteAsync(string sql, List<object[]> rows) => to.RunSerializableAsync(
        async (connection, token) =>
        {
            await using var batch = new NpgsqlBatch(connection);
            rows.ForEach(row => batch.BatchCommands.Add(Commands.ForBatch(sql, row)));
            return await batch.ExecuteNonQueryAsync(token);
        },
        cancellation, TimeSpan.FromHours(1));
}
