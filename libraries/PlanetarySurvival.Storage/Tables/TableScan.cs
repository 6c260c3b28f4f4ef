namespace PlanetarySurvival.Storage;

/// <summary>Statements that read a whole table by keyset pagination. Each row starts with its key, and <see cref="NextPage"/> takes the last one.</summary>
public sealed record TableScan(string Table, string[] Key, string Columns)
{
    /// <summary>Rows per query, so that no query of a large world runs into the command time-out.</summary>
    public const int PageRows = 2000;

    public string FirstPage => Page("");

    public string NextPage => Page($" WHERE ({KeyList}) > ({string.Join(", ", Key.Select((_, i) => $"${i + 1}"))})");

    private string KeyList => string.Join(", ", Key);

    private string Page(string filter) => $"SELECT {KeyList}, {Columns} FROM {Table}{filter} ORDER BY {KeyList} LIMIT {PageRows}";
}
