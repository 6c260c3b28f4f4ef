using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>Statements that read a whole table by keyset pagination. Each row starts with its key, and <see cref="NextPage"/> takes the last one.</summary>
public sealed record TableScan(string Table, string[] Key, string Columns)
{
    /// <summary>Rows per query, so that no query of a large world runs into the command time-out.</summary>
    public const int PageRows = 2000;

    public string FirstPage => Page("");

    public string NextPage => Page($" WHERE ({KeyList}) > ({string.Join(", ", Key.Select((_, i) => $"${i + 1}"))})");

    private string KeyList => string.Join(", ", Key);

    /// <summary>Reads all rows, outside a transaction. Throws what the database throws.</summary>
    public async Task ReadAsync(NpgsqlDataSource database, Action<NpgsqlDataReader> read, CancellationToken cancellation)
    {
        var last = new object[Key.Length];
        await using var connection = await database.OpenConnectionAsync(cancellation);
        for (var (rows, isFirst) = (PageRows, true); rows == PageRows; isFirst = false)
        {
            await using var command = isFirst ? connection.Command(FirstPage) : connection.Command(NextPage, last);
            await using var reader = await command.ExecuteReaderAsync(cancellation);
            for (rows = 0; await reader.ReadAsync(cancellation); rows++)
            {
                reader.GetValues(last);
                read(reader);
            }
        }
    }

    private string Page(string filter) => $"SELECT {KeyList}, {Columns} FROM {Table}{filter} ORDER BY {KeyList} LIMIT {PageRows}";
}
