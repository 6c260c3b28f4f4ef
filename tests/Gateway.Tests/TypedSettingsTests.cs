using System.Net;
using System.Text;
using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Gateway.Tests.Mesh;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>Settings in the forms that operators type, paste and save.</summary>
public sealed class TypedSettingsTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>
{
    [Theory]
    [Trait("Tier", "2")]
    [InlineData("session")]
    [InlineData("transaction")]
    public async Task The_gateway_works_with_URLs_through_PgBouncer_and_with_secrets_from_any_editor(string poolMode)
    {
        fixture.Mesh.Reset();
        await using var bouncer = await PgBouncer.StartAsync(await SharedPostgres.ServerAsync(), poolMode);
        var url = bouncer.Url(new NpgsqlConnectionStringBuilder(fixture.Database).Database!);
        await using var redis = await RedisServer.StartAsync();
        await using (var admin = await StackExchange.Redis.ConnectionMultiplexer.ConnectAsync($"{redis.ConnectionString},allowAdmin=true"))
            await admin.GetServers()[0].ConfigSetAsync("requirepass", "a,b@c");
        var folder = Directory.CreateTempSubdirectory("planetary-secrets-");
        await File.WriteAllTextAsync(Path.Combine(folder.FullName, "Mesh__Secret"), FakeMesh.Secret + " \r\n", Encoding.Unicode);

        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, url, new Dictionary<string, string>
        {
            ["ConnectionStrings__cache"] = $"redis://default:a,b%40c@127.0.0.1:{redis.Port}",
            ["Secrets__Folder"] = folder.FullName,
            ["Jwt__Lifetime"] = "20m",
        });

        await gateway.FollowsAsync(fixture.Mesh);
        await gateway.LogInAsync(fixture.NewName());
        await Wait.UntilAsync(
            async () => (await gateway.Client.GetStringAsync("/metrics")).Contains("health_check_status{check=\"redis\"} 2"), "Redis answers");
        folder.Delete(recursive: true);
    }

    [Theory]
    [InlineData("ConnectionStrings__world", "postgresql://ada:hunter2@127.0.0.1/world?ssl_mod=1", "ConnectionStrings:world is invalid: the parameter ssl_mod")]
    [InlineData("ConnectionStrings__cache", "default:hunter2@127.0.0.1", "ConnectionStrings:cache is invalid")]
    [InlineData("Mesh__Secret", "hunter2-with-ümlauts", "Mesh:Secret must be at least 16 printable ASCII")]
    [InlineData("Jwt__Lifetime", "15 months", "'Jwt:Lifetime' to type 'System.TimeSpan'. Expected a duration with a unit")]
    [InlineData("Jwt__KeyAgeMax", "31", "'Jwt:KeyAgeMax' to type 'System.TimeSpan'. Expected a duration with a unit")]
    [InlineData("Jwt__Lifetime", "05:00", "'Jwt:Lifetime' to type 'System.TimeSpan'. Expected a duration with a unit")]
    [InlineData("Gateway__TrustedProxies", "10.0.0.0/8, 10.1", "Gateway:TrustedProxies contains '10.1'")]
    [InlineData("Steam__ApiKey", "hunter2", "Steam:AppId and Steam:ApiKey must be set together")]
    [InlineData("ServiceKeys__Operator__shop", "hunter2", "ServiceKeys:Operator:shop must be at least 32")]
    [InlineData("ServiceKeys__shop", "hunter2", "ServiceKeys:shop must be ServiceKeys:ROLE:NAME")]
    [InlineData("Meta__Url", "http://meta.example", "Meta:Url must be an https URL")]
    [Trait("Tier", "2")]
    public async Task An_invalid_setting_is_named_without_a_secret_or_a_stack_trace(string name, string value, string reason)
    {
        var output = await RefusalAsync(new() { [name] = value });

        Assert.Contains(reason, output, StringComparison.Ordinal);
        Assert.DoesNotContain("hunter2", output, StringComparison.Ordinal);
        Assert.DoesNotContain("   at ", output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task Keys_that_cannot_open_the_accounts_are_refused_unless_the_old_key_is_declared_lost()
    {
        const string other = "another key that has sealed nothing yet";
        var (name, id) = (fixture.NewName(), AccountSeal.Of(GatewayUnderTest.AccountKeys)!.KeyIds);
        await fixture.Gateway.LogInAsync(name);

        Assert.Contains($"stored passwords need the key {id}", await RefusalAsync(new() { ["Accounts__Keys"] = other }), StringComparison.Ordinal);

        await using var gateway = await StartAsync(new() { ["Accounts__Keys"] = other, ["Accounts__LostKeys"] = id });
        using var login = await gateway.PostAsync("/v1/sessions", new { name, password = GatewayUnderTest.Password });
        Assert.Equal(HttpStatusCode.InternalServerError, login.StatusCode);
        Assert.Contains("cannot decrypt", await login.Content.ReadAsStringAsync(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Players_behind_a_trusted_balancer_have_their_own_limits_and_cannot_forge_them()
    {
        await using var gateway = await StartAsync(new()
        {
            ["ASPNETCORE_FORWARDEDHEADERS_ENABLED"] = "true",
            ["Gateway__TrustedProxies__0"] = "10.0.0.0/8",
            ["RateLimits__AddressRequestsPerMinute"] = "1",
            ["RateLimits__AddressRequestsBurst"] = "1",
        });

        var answers = new List<int>();
        foreach (var chain in (string[])["203.0.113.1, 10.0.0.7", "203.0.113.2:4711,10.0.0.7", "203.0.113.3, 203.0.113.1, 10.0.0.8"])
        {
            using var request = new HttpRequestMessage(HttpMethod.Post, "/v1/sessions") { Content = JsonContent.Create(new { }) };
            request.Headers.Add("X-Forwarded-For", chain);
            answers.Add((int)(await gateway.Client.SendAsync(request)).StatusCode);
        }

        Assert.Equal([400, 400, 429], answers);
    }

    [Fact]
    public async Task The_rate_of_an_address_does_not_change_its_burst()
    {
        await using var gateway = await StartAsync(new() { ["RateLimits__AddressRequestsPerMinute"] = "1" });

        for (var i = 0; i < 3; i++)
        {
            using var answer = await gateway.PostAsync("/v1/sessions", new { });
            Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        }
    }

    [Fact]
    public async Task Seventy_players_behind_one_address_all_get_in_and_guessing_is_still_limited()
    {
        fixture.Mesh.Reset();
        await using var gateway = await StartAsync(new()
        {
            ["DOTNET_ENVIRONMENT"] = "Production",
            ["ASPNETCORE_ENVIRONMENT"] = "Production",
            ["Accounts__CheapHashPrefix"] = Soak.Or("Player-", ""),
        });
        var names = Enumerable.Range(0, 70).Select(_ => fixture.NewName()).ToArray();

        await Task.WhenAll(names.Select(async name =>
        {
            var credentials = new { name, password = GatewayUnderTest.Password };
            await PostAsync("/v1/accounts", credentials);
            var session = await PostAsync("/v1/sessions", credentials);
            await PostAsync("/v1/tickets", null, session.GetProperty("token").GetString());
        }));
        var guesses = await Task.WhenAll(
            Enumerable.Range(0, 40).Select(i => gateway.PostAsync("/v1/sessions", new { name = names[0], password = $"guess {i:000}" })));

        Assert.Contains(guesses, answer => answer.StatusCode == HttpStatusCode.TooManyRequests);

        // A client waits as told while the gateway is busy, but none is ever rate-limited.
        async Task<JsonElement> PostAsync(string path, object? body, string? token = null)
        {
            while (true)
            {
                using var answer = await gateway.PostAsync(path, body, token);
                if (answer.StatusCode != HttpStatusCode.ServiceUnavailable)
                    return await answer.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<JsonElement>();
                await Task.Delay(answer.Headers.RetryAfter!.Delta!.Value);
            }
        }
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_misspelt_setting_is_named_even_if_it_prevents_the_start()
    {
        var output = await RefusalAsync(new() { ["Accounts__Keys"] = "", ["Accounts__Key"] = "hunter2" });

        Assert.Contains("Warning: The setting Accounts:Key is unknown and has no effect. Did you mean Accounts:Keys?", output);
        Assert.DoesNotContain("hunter2", output);
    }

    private Task<GatewayUnderTest> StartAsync(Dictionary<string, string> settings, bool asProcess = false) =>
        GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, settings, asProcess: asProcess);

    private async Task<string> RefusalAsync(Dictionary<string, string> settings) =>
        (await Assert.ThrowsAsync<InvalidOperationException>(() => StartAsync(settings, asProcess: true))).Message;
}
