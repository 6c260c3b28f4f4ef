using System.Net;
using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.Gateway.Tests;

public sealed class LeaderboardTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    [Trait("Tier", "2")]
    public async Task It_follows_what_game_servers_tell_and_is_filled_again_when_that_is_lost(bool isEmbedded)
    {
        var database = await CreateAsync(("Ada", 300), ("Bob", 200), ("Cleo", 100), ("Dora", 0));
        await using var cache = await AnyCache.StartAsync(isEmbedded);
        await using var gateway = await StartAsync(database, cache.ConnectionString);
        await using var redis = await ConnectionMultiplexer.ConnectAsync(cache.ConnectionString);
        await Wait.UntilAsync(async () => (await gateway.Client.GetStringAsync("/ready")).Contains("redis: Healthy"), "Redis is connected");
        await AssertShowsAsync(gateway, "Ada 300, Bob 200, Cleo 100");

        // More than anybody, without an account: nobody to show.
        // It is told repeatedly: after one slow answer from Redis, the gateway refills the set from the database, which does not have these scores.
        await AssertShowsAsync(gateway, "Cleo 400, Ada 300, Bob 200", tell: () =>
            redis.GetDatabase().SortedSetAddAsync(CacheKeys.Leaderboard, [new(Player(3), 400), new(Player(77), 500), new("nonsense", 600)]));

        // Lost, and begun anew by a game server that knows one player.
        await ExecuteAsync(database, "UPDATE players SET experience = 401 WHERE player = 3");
        await redis.GetDatabase().KeyDeleteAsync(CacheKeys.Leaderboard);
        await redis.GetDatabase().SortedSetAddAsync(CacheKeys.Leaderboard, Player(2), 201);
        await ExecuteAsync(database, "UPDATE players SET experience = 201 WHERE player = 2");
        await Wait.UntilAsync(
            async () =>
            {
                await AssertShowsAsync(gateway, "Cleo 401, Ada 300, Bob 201");
                return await redis.GetDatabase().SortedSetRangeByRankAsync(CacheKeys.Leaderboard, -1) is [var top] && top == CacheKeys.LeaderboardFilled;
            },
            "the set is filled again");

        Assert.NotNull(await redis.GetDatabase().KeyTimeToLiveAsync(CacheKeys.Leaderboard));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Without_Redis_it_is_answered_from_the_database()
    {
        var database = await CreateAsync(("Ada", 1), ("Bob", uint.MaxValue), ("Cleo", 1));
        await using var gateway = await StartAsync(database, "127.0.0.1:1");

        await AssertShowsAsync(gateway, $"Bob {uint.MaxValue}, Cleo 1, Ada 1");
        await ExecuteAsync(database, "UPDATE players SET experience = 5 WHERE player = 1");
        await AssertShowsAsync(gateway, $"Bob {uint.MaxValue}, Ada 5, Cleo 1");
        await AssertShowsAsync(gateway, $"Bob {uint.MaxValue}", "?top=1");
    }

    [Theory]
    [InlineData("0")]
    [InlineData("101")]
    [InlineData("-1")]
    [InlineData("all")]
    public async Task More_than_there_is_to_ask_for_is_refused(string top)
    {
        using var answer = await fixture.Gateway.Client.GetAsync($"/v1/leaderboard?top={top}");

        Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
    }

    private Task<GatewayUnderTest> StartAsync(string database, string cache) =>
        GatewayUnderTest.StartAsync(fixture.Mesh, database, new Dictionary<string, string> { ["ConnectionStrings__cache"] = cache });

    /// <summary>A database in which these players have numbers from 1 on.</summary>
    private async Task<string> CreateAsync(params (string Name, long Experience)[] players)
    {
        var database = await SharedPostgres.CreateDatabaseAsync();
        await using (var source = NpgsqlDataSource.Create(database))
            await new MigrationRun(source, "Gateway", Migration.ReadAll(typeof(JsonBody).Assembly)).ApplyAsync(default);
        await ExecuteAsync(database, "CREATE TABLE players (player INT8 PRIMARY KEY, experience INT8 NOT NULL)");

        foreach (var (index, (name, experience)) in players.Index())
        {
            await ExecuteAsync(
                database, $"INSERT INTO accounts (player, name, name_key, password) VALUES ({index + 1}, '{name}', '{name.ToLowerInvariant()}', '')");
            await ExecuteAsync(database, $"INSERT INTO players VALUES ({index + 1}, {experience})");
        }

        return database;
    }

    private static string Player(ulong number) => new PlayerId(number).ToString();

    private static async Task AssertShowsAsync(GatewayUnderTest gateway, string expected, string query = "", Func<Task>? tell = null)
    {
        var shown = "";
        try
        {
            await Wait.UntilAsync(async () => (shown = await ShownAsync()) == expected, expected);
        }
        catch (TimeoutException)
        {
            Assert.Equal(expected, shown);
        }

        async Task<string> ShownAsync()
        {
            await (tell?.Invoke() ?? Task.CompletedTask);
            var reply = await gateway.Client.GetFromJsonAsync<JsonElement>($"/v1/leaderboard{query}");
            return string.Join(", ", reply.GetProperty("players").EnumerateArray()
                .Select(player => $"{player.GetProperty("name").GetString()} {player.GetProperty("experience").GetInt64()}"));
        }
    }

    private static async Task ExecuteAsync(string database, string sql)
    {
        await using var connection = new NpgsqlConnection(database);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand(sql, connection);
        await command.ExecuteNonQueryAsync();
    }
}
