using Npgsql;

namespace PlanetarySurvival.Storage.Tests.Database;

public sealed class SerializableTransactionsTests
{
    [Fact]
    public async Task Transactions_that_others_stop_run_again_and_none_is_lost()
    {
        await using var database = await CounterAsync();

        await Task.WhenAll(Enumerable.Range(0, 6).Select(_ => database.RunSerializableAsync(CountAsync, default)));

        Assert.Equal(6L, await database.RunSerializableAsync(ReadAsync, default));
    }

    /// <summary>The first logins of a crowd all conflict on one index page, and each round may have only one winner.</summary>
    [Fact]
    public async Task A_transaction_commits_after_losing_to_twelve_others_in_a_row()
    {
        await using var database = await CounterAsync();

        var count = await database.RunSerializableAsync(
            async (connection, cancellation) =>
            {
                if (await ReadAsync(connection, cancellation) < 12)
                    await database.RunSerializableAsync(CountAsync, cancellation);
                return await CountAsync(connection, cancellation);
            },
            default);

        Assert.Equal(13, count);
    }

    [Fact]
    public async Task A_transaction_that_is_stopped_each_time_is_given_up_and_says_so()
    {
        await using var database = await CounterAsync();
        await using var impatient = NpgsqlDataSource.Create($"{database.ConnectionString};Timeout=1");
        var others = 0;
        NpgsqlException exception = null!;

        // On a slow machine, the time can run out before the first conflict.
        await Wait.UntilAsync(
            async () =>
            {
                others = 0;
                await database.ChangeRowsAsync("UPDATE counter SET value = 0 WHERE id = 1", [], default);
                exception = await Assert.ThrowsAsync<NpgsqlException>(() => impatient.RunSerializableAsync(LoseAsync, default));
                return others > 1;
            },
            "a transaction has lost to others");

        // The deadline can fall between the last competing commit and the conflict that it causes.
        Assert.Matches($"did not commit within 5 s; conflicts with other transactions: ({others}|{others - 1})[.]$", exception.Message);
        var timeout = Assert.IsType<TimeoutException>(exception.InnerException);
        Assert.Equal(PostgresErrorCodes.SerializationFailure, Assert.IsType<PostgresException>(timeout.InnerException).SqlState);
        Assert.Equal(others, await database.RunSerializableAsync(ReadAsync, default));

        async Task<long> LoseAsync(NpgsqlConnection connection, CancellationToken cancellation)
        {
            await ReadAsync(connection, cancellation);
            await database.RunSerializableAsync(CountAsync, CancellationToken.None);
            others++;
            return await CountAsync(connection, cancellation);
        }
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_transaction_has_as_long_as_the_connection_string_allows_for_connecting()
    {
        await using var database = NpgsqlDataSource.Create($"{await SharedPostgres.CreateDatabaseAsync()};Timeout=6");

        var exception = await Assert.ThrowsAsync<NpgsqlException>(() => database.RunSerializableAsync(
            (_, cancellation) => new TaskCompletionSource<int>().Task.WaitAsync(cancellation), default));

        Assert.Equal("The database did not respond within 6 s.", exception.Message);
    }

    private static async Task<NpgsqlDataSource> CounterAsync()
    {
        var database = NpgsqlDataSource.Create(await SharedPostgres.CreateDatabaseAsync());
        foreach (var sql in (string[])["CREATE TABLE counter (id INT8 PRIMARY KEY, value INT8 NOT NULL)", "INSERT INTO counter (id, value) VALUES (1, 0)"])
        {
            await using var command = database.CreateCommand(sql);
            await command.ExecuteNonQueryAsync();
        }

        return database;
    }

    private static async Task<long> ReadAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand("SELECT value FROM counter WHERE id = 1", connection);
        return (long)(await command.ExecuteScalarAsync(cancellation))!;
    }

    private static async Task<long> CountAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand("UPDATE counter SET value = value + 1 WHERE id = 1 RETURNING value", connection);
        return (long)(await command.ExecuteScalarAsync(cancellation))!;
    }
}
