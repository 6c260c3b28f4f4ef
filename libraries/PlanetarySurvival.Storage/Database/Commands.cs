using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>Statements with the values of $1, $2 and so on. Pass a value that may be null as a typed <see cref="NpgsqlParameter"/>.</summary>
public static class Commands
{
    public static NpgsqlCommand Command(this NpgsqlConnection connection, string sql, params ReadOnlySpan<object> values) =>
        With(new NpgsqlCommand(sql, connection), command => command.Parameters, values);

    public static NpgsqlCommand Command(this NpgsqlDataSource database, string sql, params ReadOnlySpan<object> values) =>
        With(database.CreateCommand(sql), command => command.Parameters, values);

    public static NpgsqlBatchCommand ForBatch(string sql, params ReadOnlySpan<object> values) =>
        With(new NpgsqlBatchCommand(sql), command => command.Parameters, values);

    /// <summary>Runs a statement in the connection's open transaction, if it has one, and returns its rows.</summary>
    public static async Task<List<T>> ReadRowsAsync<T>(
        this NpgsqlConnection connection, string sql, object[] values, Func<NpgsqlDataReader, T> read, CancellationToken cancellation)
    {
        await using var command = connection.Command(sql, values);
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        var rows = new List<T>();
        while (await reader.ReadAsync(cancellation))
            rows.Add(read(reader));
        return rows;
    }

    private static T With<T>(T command, Func<T, NpgsqlParameterCollection> parameters, ReadOnlySpan<object> values)
    {
        foreach (var value in values)
            parameters(command).Add(value as NpgsqlParameter ?? new NpgsqlParameter { Value = value });
        return command;
    }
}
