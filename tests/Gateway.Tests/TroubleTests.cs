using System.Net;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;
using PlanetarySurvival.Contracts.Mesh;
using PlanetarySurvival.Gateway.Passwords;
using PlanetarySurvival.Gateway.Tests.Mesh;
using PlanetarySurvival.Storage;
using StackExchange.Redis;

namespace PlanetarySurvival.Gateway.Tests;

[Trait("Tier", "2")]
public sealed class TroubleTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    /// <summary>On two cores the pool begins with two threads, and a busy machine gives it further ones only slowly.</summary>
    [Fact]
    public async Task Probes_are_answered_however_long_the_first_connection_to_Redis_takes()
    {
        RedisServer.Require();
        await using var redis = await RedisServer.StartAsync();
        redis.Hang(true);
        var settings = new Dictionary<string, string>
        {
            ["ConnectionStrings__cache"] = $"{redis.ConnectionString},connectTimeout=600000,syncTimeout=600000",
            ["DOTNET_ThreadPool_ForceMaxWorkerThreads"] = "2",
        };
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, settings, untilReady: false, asProcess: true);

        var answers = await Task.WhenAll(Enumerable.Range(0, 8).Select(_ => ReadinessAsync())).WaitAsync(Wait.Limit);

        Assert.All(answers, answer => Assert.Contains("redis: Degraded", answer));
        redis.Hang(false);
        await Wait.UntilAsync(async () => (await ReadinessAsync()).Contains("redis: Healthy"), "Redis is connected");

        async Task<string> ReadinessAsync()
        {
            using var answer = await gateway.Client.GetAsync("/ready");
            return await answer.Content.ReadAsStringAsync();
        }
    }

    [Fact]
    public async Task A_hint_in_Redis_saves_questions_and_a_stale_one_or_none_does_no_harm()
    {
        RedisServer.Require();
        var database = fixture.Database;
        fixture.Mesh.Reset();
        await using var redis = await RedisServer.StartAsync();
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, database, new Dictionary<string, string> { ["ConnectionStrings__cache"] = redis.ConnectionString });
        await gateway.FollowsAsync(fixture.Mesh);
        await Wait.UntilAsync(async () => (await gateway.Client.GetStringAsync("/ready")).Contains("redis: Healthy"), "Redis is connected");
        var (player, token) = await gateway.LogInAsync(fixture.NewName());
        await fixture.SaveAsync(player, FakeMesh.RegionIds[1]);
        fixture.Mesh.Servers[1].Locate = _ => new LocateReply { Presence = Presence.Here };
        await using var cache = await ConnectionMultiplexer.ConnectAsync(redis.ConnectionString);

        // If Redis answers late, the gateway goes on without the hint.
        await cache.GetDatabase().StringSetAsync($"player:{player}", "game-server-1");
        await Wait.UntilAsync(
            async () =>
            {
                int[] before = [.. fixture.Mesh.Servers.Select(server => server.LocateCalls)];
                Assert.Equal("game-server-1", await ServerAsync());
                return fixture.Mesh.Servers.Zip(before, (server, calls) => server.LocateCalls - calls).SequenceEqual([0, 1, 0]);
            },
            "only the hinted server is asked");

        foreach (var stale in new[] { "game-server-2", "no-such-server", "" })
        {
            await cache.GetDatabase().StringSetAsync($"player:{player}", stale);
            Assert.Equal("game-server-1", await ServerAsync());
        }

        await cache.GetDatabase().KeyDeleteAsync($"player:{player}");
        await cache.GetDatabase().ListLeftPushAsync($"player:{player}", "of another type");
        Assert.Equal("game-server-1", await ServerAsync());

        await redis.StopAsync();
        Assert.Equal("game-server-1", await ServerAsync());

        async Task<string?> ServerAsync()
        {
            using var answer = await gateway.PostAsync("/v1/tickets", null, token);
            Assert.Equal(HttpStatusCode.OK, answer.StatusCode);
            return (await answer.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("server").GetString();
        }
    }

    [Fact]
    public async Task Without_a_database_the_gateway_starts_and_serves_when_it_is_there()
    {
        PostgresServer.Require();
        await using var database = await PostgresServer.StartAsync();
        await database.StopAsync();
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, database.ConnectionString, untilReady: false);
        await Wait.UntilAsync(async () => (await gateway.MeshAsync()).GetProperty("revision").GetUInt64() > 0, "the map is shown meanwhile");

        using var refused = await gateway.PostAsync("/v1/sessions", new { name = "somebody", password = GatewayUnderTest.Password });
        using var notReady = await gateway.Client.GetAsync("/ready");
        Assert.Equal(HttpStatusCode.ServiceUnavailable, refused.StatusCode);
        Assert.NotNull(refused.Headers.RetryAfter);
        Assert.Equal(HttpStatusCode.ServiceUnavailable, notReady.StatusCode);

        await database.ResumeAsync();
        await Wait.UntilAsync(async () => (await gateway.Client.GetAsync("/ready")).IsSuccessStatusCode, "the Gateway is ready");
        await gateway.LogInAsync(fixture.NewName());
    }

    [Fact]
    public async Task Several_gateways_that_start_at_once_migrate_an_empty_database_once()
    {
        var database = await SharedPostgres.CreateDatabaseAsync();

        var gateways = await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => GatewayUnderTest.StartAsync(fixture.Mesh, database)));

        Assert.Single(gateways, gateway => gateway.Output.Contains("Applied database migration accounts.", StringComparison.Ordinal));
        await using var connection = new NpgsqlConnection(database);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand("SELECT count(*) FROM schema_migration", connection);
        Assert.Equal((long)Migration.ReadAll(typeof(JsonBody).Assembly).Count, await command.ExecuteScalarAsync());
        foreach (var gateway in gateways)
            await gateway.DisposeAsync();
    }

    [Fact]
    public async Task Who_knocks_too_often_is_told_to_wait()
    {
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, new Dictionary<string, string>
        {
            ["RateLimits__AddressRequestsPerMinute"] = "30",
            ["RateLimits__AddressRequestsBurst"] = "30",
            ["RateLimits__AccountRequestsPerMinute"] = "3",
        });
        var credentials = new { name = "nobody-knows", password = GatewayUnderTest.Password };

        var answers = new List<HttpResponseMessage>();
        for (var i = 0; i < 4; i++)
            answers.Add(await gateway.PostAsync("/v1/sessions", credentials));

        Assert.Equal([401, 401, 401, 429], answers.Select(answer => (int)answer.StatusCode));
        Assert.NotNull(answers[^1].Headers.RetryAfter);

        var bad = await Task.WhenAll(Enumerable.Range(0, 40).Select(_ => gateway.PostAsync("/v1/sessions", new { })));
        Assert.Contains(bad, answer => answer.StatusCode == HttpStatusCode.TooManyRequests && answer.Headers.RetryAfter is not null);
    }

    [Fact]
    public async Task Who_guesses_a_password_soon_waits_for_long_and_whoever_is_logged_in_stays_so()
    {
        await using var gateway = await GatewayUnderTest.StartAsync(
            fixture.Mesh, fixture.Database, new Dictionary<string, string> { ["RateLimits__AccountPasswordsPerHour"] = "3" });
        var name = fixture.NewName();
        using var account = await gateway.PostAsync("/v1/accounts", new { name, password = GatewayUnderTest.Password });
        using var session = await gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        var refresh = (await session.Content.ReadFromJsonAsync<JsonElement>()).GetProperty("refresh").GetString();

        foreach (var guessed in new[] { name, "nobody-at-all" })
        {
            var answers = new List<HttpResponseMessage>();
            for (var i = 0; i < 4; i++)
                answers.Add(await gateway.PostAsync("/v1/sessions", new { name = guessed, password = "not the password" }));

            var refused = answers.SkipWhile(answer => answer.StatusCode == HttpStatusCode.Unauthorized).ToArray();
            Assert.Equal(guessed == name ? 2 : 1, refused.Length);
            Assert.All(refused, answer => Assert.Equal(HttpStatusCode.TooManyRequests, answer.StatusCode));
            Assert.True(refused[0].Headers.RetryAfter?.Delta > TimeSpan.FromMinutes(10));
        }

        using var renewed = await gateway.PostAsync("/v1/sessions/refresh", new { refresh });
        Assert.Equal(HttpStatusCode.OK, renewed.StatusCode);
    }

    [Fact]
    public async Task A_full_password_queue_turns_away_at_once()
    {
        var name = fixture.NewName();
        await fixture.Gateway.LogInAsync(name);

        // Its thread starts only when the queue is full, so cheap hashes fill it too.
        using var queue = new PasswordQueue { HasLowPriority = false };
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, configure: services =>
        {
            services.Remove(services.Single(service =>
                service.ServiceType == typeof(IHostedService) && service.ImplementationFactory is Func<IServiceProvider, PasswordQueue>));
            services.AddSingleton(queue);
        });

        var logins = Enumerable.Range(0, PasswordQueue.WaitingMax * 2)
            .Select(_ => gateway.PostAsync("/v1/sessions", new { name, password = "not the password" })).ToArray();
        await Wait.UntilAsync(() => logins.Count(login => login.IsCompleted) >= PasswordQueue.WaitingMax, "the surplus is turned away");
        using var unknown = await gateway.PostAsync("/v1/sessions", new { name = "unknown", password = GatewayUnderTest.Password });
        await queue.StartAsync(default);
        var answers = await Task.WhenAll(logins);

        Assert.Equal(HttpStatusCode.ServiceUnavailable, unknown.StatusCode);
        Assert.All(answers, answer => Assert.True(answer.StatusCode is HttpStatusCode.Unauthorized or HttpStatusCode.ServiceUnavailable));
        Assert.Contains(answers, answer => answer.StatusCode == HttpStatusCode.ServiceUnavailable && answer.Headers.RetryAfter is not null);
        Assert.True(answers.Count(answer => answer.StatusCode == HttpStatusCode.Unauthorized) >= PasswordQueue.WaitingMax);
    }
}
