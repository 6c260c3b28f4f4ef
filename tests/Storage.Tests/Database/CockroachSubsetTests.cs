using Npgsql;
using Xunit.Sdk;

namespace PlanetarySurvival.Storage.Tests.Database;

public sealed class CockroachSubsetTests
{
    [Theory]
    [InlineData("SELECT pg_advisory_lock(1)", "locks nothing")]
    [InlineData("SELECT pg_catalog.pg_try_advisory_xact_lock ($1)", "locks nothing")]
    [InlineData("LISTEN news", "is not there")]
    [InlineData("NOTIFY news, 'it''s new'", "is not there")]
    [InlineData("COPY players FROM STDIN (FORMAT binary)", "other options")]
    [InlineData("DO $$ BEGIN END $$", "do ? is on no list")]
    [InlineData("LOCK TABLE players", "lock table players is on no list")]
    [InlineData("CREATE TEMP TABLE now (id INT8)", "switched off")]
    [InlineData("CREATE TABLE players (id SERIAL PRIMARY KEY)", "does not count")]
    [InlineData("CREATE TABLE players (id INT8 PRIMARY KEY, level INT)", "say INT8")]
    [InlineData("CREATE TABLE players (id INT8 GENERATED ALWAYS AS IDENTITY PRIMARY KEY)", "identity is no name")]
    [InlineData("ALTER TABLE players ADD COLUMN IF NOT EXISTS span INT8RANGE", "int8range is on no list")]
    [InlineData("SELECT x::xml FROM players", "xml is on no list")]
    [InlineData("SELECT ctid FROM players", "ctid is no name")]
    [InlineData("SELECT count(*) FROM pg_catalog.pg_stat_activity", "always empty")]
    [InlineData("SELECT index FROM players", "index is no name")]
    [InlineData("SELECT x / 2 FROM players", "fractions")]
    [InlineData("SELECT x | y & z FROM players", "binds")]
    [InlineData("SELECT nextval('ids')", "nextval")]
    [InlineData("INSERT INTO players (name) VALUES ($1) ON CONFLICT (lower(name)) DO NOTHING", "takes columns")]
    [InlineData("BEGIN ISOLATION LEVEL READ COMMITTED", "only SERIALIZABLE")]
    public void What_CockroachDB_does_not_have_or_does_otherwise_is_refused(string statement, string reason) =>
        Assert.Contains(CockroachSubset.Objections(statement), objection => objection.Contains(reason, StringComparison.Ordinal));

    [Theory]
    [InlineData("-- A player's /* row */\nCREATE TABLE IF NOT EXISTS players (id INT8 PRIMARY KEY, name TEXT NOT NULL DEFAULT 'a/b', PRIMARY KEY (id, name))")]
    [InlineData("INSERT INTO public.players (id, name) SELECT * FROM unnest($1, $2) ON CONFLICT (id) DO UPDATE SET name = excluded.name RETURNING id")]
    [InlineData("SELECT \"index\", E'it\\'s ~' FROM players WHERE NOT EXISTS (SELECT 1 FROM others WHERE id = ANY($1)) AND x <> -1 FOR UPDATE SKIP LOCKED")]
    public void What_both_understand_alike_is_not(string statement) => Assert.Empty(CockroachSubset.Objections(statement));

    [Fact]
    public async Task A_statement_that_does_not_fit_fails_the_test_that_sent_it()
    {
        var refusal = await Assert.ThrowsAsync<FailException>(() => SendAsync("SELECT pg_advisory_lock(1)"));
        Assert.Contains("locks nothing there, and says that it did; lock a row:\nSELECT pg_advisory_lock(1)", refusal.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_change_of_the_schema_has_its_transaction_for_itself()
    {
        var refusal = await Assert.ThrowsAsync<FailException>(() => SendAsync("SELECT 1; CREATE TABLE players (id INT8 PRIMARY KEY)"));
        Assert.Contains("not alone in its transaction", refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("SELECT $1", 16 << 20, "16 MiB")]
    [InlineData("SELECT $1 FROM players AS OF SYSTEM TIME '-1s'", 1, "cannot have its own")]
    public async Task The_proxy_refuses_what_the_log_does_not_show(string sql, int bytes, string reason)
    {
        var proxy = new StatementProxy(await SharedPostgres.CreateDatabaseAsync(), sent => Task.FromResult(sent.Split(" FROM ")[0]));
        await using (var source = NpgsqlDataSource.Create($"{proxy.ConnectionString};Pooling=false"))
            await source.ChangeRowsAsync(sql, [new byte[bytes]], default);

        Assert.Contains(reason, (await Assert.ThrowsAsync<TrueException>(() => proxy.DisposeAsync().AsTask())).Message);
    }

    private static async Task SendAsync(string sql)
    {
        await using var server = await PostgresServer.StartAsync();
        await using var source = NpgsqlDataSource.Create(server.ConnectionString);
        await using var command = source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }
}
