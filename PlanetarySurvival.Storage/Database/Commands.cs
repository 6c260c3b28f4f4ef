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

    private static T With<T>(T command, Func<T, NpgsqlParameterCollection> parameters, ReadOnlySpan<object> values)
    {
        foreach (var value in values)
            parameters(command).Add(value as NpgsqlParameter ?? new NpgsqlParameter { Value = value });
        return command;
    }
}
