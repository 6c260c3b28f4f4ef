using System.Text.Json;
using System.Text.Json.Nodes;
using Npgsql;
using PlanetarySurvival.Client;
using PlanetarySurvival.Game;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>The activation of a game, and the mailbox. The tests play the game servers' part in the database.</summary>
public sealed class GameTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>, IAsyncLifetime
{
    private const string Game = "/v1/admin/game";
    private const string Bricks = """{"items":{"brick":10}}""";

    private string _key = "";

    public async ValueTask InitializeAsync()
    {
        await fixture.ExecuteAsync("""
            DELETE FROM server_games; DELETE FROM world_settings; DELETE FROM world_content;
            INSERT INTO world_settings (id, seed, radius_metres, generator_version, format_version) VALUES (1, 1, 8000, 1, 4);
            INSERT INTO world_content (kind, number, name) VALUES ('item', 16, 'brick'), ('item', 3000, 'Magic hat'), ('structure', 32, 'storage')
            """);
        _key = await KeyAsync(OperatorRole.Admin);
    }

    public ValueTask DisposeAsync() => default;

    [Fact]
    public async Task A_game_is_activated_only_when_every_server_can_run_it()
    {
        var servers = fixture.Mesh.Servers;
        foreach (var server in servers.Skip(1))
            await fixture.ExecuteAsync($"INSERT INTO server_games VALUES ('{server.Name}', '{server.Incarnation}', 'Survival', NULL)");

        // The row of an earlier process does not count: the server may have been rolled back since.
        await fixture.ExecuteAsync($"INSERT INTO server_games VALUES ('{servers[0].Name}', '{Guid.NewGuid()}', 'Farm', NULL)");
        await AssertRefusedAsync(Game, """{"game":"Survival"}""", 409, $"{servers[0].Name} is still starting.");
        await ChangeAsync($"incarnation = '{servers[0].Incarnation}'");
        await AssertRefusedAsync(Game, """{"game":"Survival"}""", 409, $"{servers[0].Name} was built with the game Farm.");
        await ChangeAsync("game = 'Survival', conflict = 'Item 16 differs.'");
        await AssertRefusedAsync(Game, """{"game":"Survival"}""", 409, "Item 16 differs.");
        await AssertRefusedAsync(Game, """{"game":null}""", 400, "must be the name");

        await ChangeAsync("conflict = NULL");
        Assert.Equal("Survival", (await SendAsync(HttpMethod.Put, Game, """{"game":" Survival "}""")).Body.GetProperty("game").GetString());
        Assert.Equal(200, (await SendAsync(HttpMethod.Put, Game, """{"game":"Survival"}""")).Status);
        await AssertRefusedAsync(Game, """{"game":"Farm"}""", 409, "cannot change to another");

        Task ChangeAsync(string columns) => fixture.ExecuteAsync($"UPDATE server_games SET {columns} WHERE server = '{servers[0].Name}'");
    }

    [Fact]
    public async Task Plants_are_added_only_when_every_server_knows_them()
    {
        const string Plants = $"{Game}/plants";
        var servers = fixture.Mesh.Servers;
        foreach (var server in servers)
        {
            await fixture.ExecuteAsync(
                $"INSERT INTO server_games VALUES ('{server.Name}', '{server.Incarnation}', 'Farm', NULL, ARRAY[1], ARRAY['pine'])");
        }

        await AssertRefusedAsync(Plants, "{}", 409, "runs no game");
        await SendAsync(HttpMethod.Put, Game, """{"game":"Farm"}""");
        Assert.Equal("""["pine"]""", await AddAsync());

        await UpdateAsync("<>");
        await AssertRefusedAsync(Plants, "{}", 409, $"'fern' is missing from the build of {servers[0].Name}.");
        Assert.Equal(
            $$"""[{"number":1,"name":"pine","grows":true,"missingFrom":[]},""" +
            $$"""{"number":63,"name":"fern","grows":false,"missingFrom":["{{servers[0].Name}}"]}]""",
            (await SendAsync(HttpMethod.Get, Game)).Body.GetProperty("plants").GetRawText());

        await UpdateAsync("=");
        Assert.Equal("""["fern"]""", await AddAsync());
        Assert.Equal("[]", await AddAsync());
        Assert.Contains(
            (await SendAsync(HttpMethod.Get, "/v1/admin/audit")).Body.GetProperty("entries").EnumerateArray(),
            entry => (entry.GetProperty("did").GetString(), entry.GetProperty("detail").GetString()) == ("add plants", "fern"));
        _key = await KeyAsync(OperatorRole.Operator);
        using var forbidden = await fixture.Gateway.SendAsync(HttpMethod.Put, Plants, null, _key);
        Assert.Equal(403, (int)forbidden.StatusCode);

        async Task<string> AddAsync() => (await SendAsync(HttpMethod.Put, Plants)).Body.GetProperty("added").GetRawText();

        Task UpdateAsync(string comparison) => fixture.ExecuteAsync(
            "UPDATE server_games SET plant_numbers = ARRAY[1, 63], plant_names = ARRAY['pine', 'fern'] " +
            $"WHERE server {comparison} '{servers[0].Name}'");
    }

    [Fact]
    public async Task A_world_takes_grants_without_a_game_once_a_server_has_opened_it()
    {
        var name = await NewPlayerAsync();
        Assert.Equal(201, (await SendAsync(HttpMethod.Put, MailOf(name, "1"), Bricks)).Status);

        await fixture.ExecuteAsync("DELETE FROM world_settings");

        await AssertRefusedAsync(MailOf(name, "2"), Bricks, 409, "No game server has opened this world");
    }

    [Fact]
    public async Task A_client_fits_a_world_that_has_more_and_is_told_by_name_what_differs_or_is_missing()
    {
        using var gateway = new GatewayClient(fixture.Gateway.Client.BaseAddress!);
        var login = new PlayerLogin(gateway, await NewPlayerAsync(), GatewayUnderTest.Password);
        var game = GameDefinition.Of<Samples.Survival>();
        Assert.Null(await CompareAsync());

        var released = File.ReadLines(SourceRoot.Find("tests", "Fixtures", "e97e50fd", "world.sql"))
            .Where(line => line.StartsWith("INSERT INTO public.world_content", StringComparison.Ordinal));
        await fixture.ExecuteAsync($"DELETE FROM world_content; UPDATE world_settings SET game = 'Survival'; {string.Concat(released)}");
        Assert.Contains("' in the client, but missing in the world", await CompareAsync(), StringComparison.Ordinal);
        var added = game.ClientSchema.Select(entry => $"('{entry.Kind}', {entry.Number}, '{entry.Name.Replace("'", "''")}')");
        await fixture.ExecuteAsync($"INSERT INTO world_content VALUES {string.Join(", ", added)} ON CONFLICT DO NOTHING");
        Assert.Null(await CompareAsync());
        Assert.DoesNotContain((await login.GetGameAsync(default)).Content!, entry => entry.Name is "Hurt" or "Cause: Byte");

        await fixture.ExecuteAsync("""
            DELETE FROM world_content WHERE name = 'Attack';
            UPDATE world_content SET name = 'Damage: Int16' WHERE kind = 'component 1 field'
            """);
        Assert.Equal(
            "This client's build of Survival does not fit the world: action 2 is 'Attack' in the client, but missing in the world; " +
            "component 1 field 1 is 'Damage: Int32' in the client, but 'Damage: Int16' in the world.",
            await CompareAsync());

        async Task<string?> CompareAsync() => GameMatch.Compare(game, await login.GetGameAsync(default));
    }

    [Fact]
    public async Task Concurrent_repeats_of_a_key_grant_once_and_other_items_are_refused()
    {
        var name = await NewPlayerAsync();

        var answers = await Task.WhenAll(Enumerable.Range(0, 6).Select(i => SendAsync(
            HttpMethod.Put, MailOf(name, "order:7"), i % 2 == 0 ? """{"items":{"brick":2,"Magic hat":1}}""" : """{"items":{" magic HAT":1,"Brick":2}}""")));

        Assert.Equal([200, 200, 200, 200, 200, 201], answers.Select(answer => answer.Status).Order());
        await AssertRefusedAsync(MailOf(name, "order:7"), Bricks, 409, "has granted other items");
        Assert.Equal(201, (await SendAsync(HttpMethod.Put, MailOf(await NewPlayerAsync(), "order:7"), Bricks)).Status);
        var grant = Assert.Single((await SendAsync(HttpMethod.Get, $"/v1/admin/players/{name}/mail")).Body.EnumerateArray());
        Assert.Equal("""{"brick":2,"Magic hat":1}""", grant.GetProperty("items").GetRawText());
    }

    [Fact]
    public async Task A_grant_is_delivered_when_the_players_row_covers_it()
    {
        var name = fixture.NewName();
        var (player, _) = await fixture.Gateway.LogInAsync(name);
        var id = Convert.ToInt64(player, 16);
        await SendAsync(HttpMethod.Put, MailOf(name, "first"), Bricks);
        await SendAsync(HttpMethod.Put, MailOf(name, "second"), Bricks);

        await fixture.SaveAsync(player, Mesh.FakeMesh.RegionIds[0]);
        await fixture.ExecuteAsync($"UPDATE players SET mail_number = (SELECT min(number) FROM player_mail WHERE player = {id}) WHERE player = {id}");

        var grants = (await SendAsync(HttpMethod.Get, $"/v1/admin/players/{name}/mail")).Body.EnumerateArray();
        Assert.Equal(["first delivered", "second pending"], grants.Select(grant => $"{grant.GetProperty("key")} {grant.GetProperty("status")}"));
        Assert.Equal("10 brick (key first)", await fixture.ExecuteAsync($"SELECT min(detail) FROM audit_log WHERE did = 'give {player}'"));
    }

    [Theory]
    [InlineData("k", """{"items":{"storage":1}}""", "no item 'storage'")]
    [InlineData("k", """{"items":{"brick'; --":1}}""", "no item 'brick'; --'")]
    [InlineData("k", """{"items":{"brick":0}}""", "1 to 1000000 units")]
    [InlineData("k", """{"items":{"brick":4294967297}}""", "1 to 1000000 units")]
    [InlineData("k", """{"items":{"bri\u0000ck":1}}""", "item names")]
    [InlineData("k", """{"items":{}}""", "1 to 32 item names")]
    [InlineData("k", """{"items":{"brick":"10"}}""", "'brick' in 'items' must appear once and be a whole number, without quotes")]
    [InlineData("k", """{"items":{"Magic hat":10.0}}""", "'Magic hat' in 'items' must")]
    [InlineData("k", """{"items":{"brick":1000000,"Brick":1}}""", "'brick' add up to more than 1000000")]
    [InlineData("a%20b", Bricks, "The key must have")]
    public async Task An_invalid_grant_is_refused_with_its_cause(string key, string body, string cause) =>
        await AssertRefusedAsync(MailOf(await NewPlayerAsync(), key), body, 400, cause);

    [Fact]
    public async Task A_grant_needs_a_player_and_an_operator_and_an_activation_an_admin()
    {
        var (name, deployed) = (await NewPlayerAsync(), await fixture.DeployedAsync());
        await AssertRefusedAsync(MailOf("nobody", "k"), Bricks, 404, "nobody");

        using var grant = await deployed.SendAsync(HttpMethod.Put, MailOf(name, "k"), JsonNode.Parse(Bricks), await KeyAsync(OperatorRole.Service));
        using var activation = await deployed.SendAsync(HttpMethod.Put, Game, new { game = "Survival" }, await KeyAsync(OperatorRole.Operator));

        Assert.Equal((403, 403), ((int)grant.StatusCode, (int)activation.StatusCode));
    }

    [Fact]
    public async Task A_shops_key_grants_beyond_the_limit_of_its_address_and_can_do_nothing_else()
    {
        var (name, key) = (await NewPlayerAsync(), await KeyAsync(OperatorRole.Shop));
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, new Dictionary<string, string>
        {
            ["DOTNET_ENVIRONMENT"] = "Production",
            ["ASPNETCORE_ENVIRONMENT"] = "Production",
            ["RateLimits__AddressRequestsPerMinute"] = "1",
            ["RateLimits__AddressRequestsBurst"] = "1",
        });

        for (var order = 0; order < 5; order++)
            Assert.Equal(201, await StatusAsync(HttpMethod.Put, MailOf(name, $"{order}")));
        Assert.Equal(403, await StatusAsync(HttpMethod.Put, $"/v1/admin/players/{name}/ban"));
        foreach (var route in (string[])["/v1/mesh", "/v1/boundaries", "/v1/leaderboard", "/coordinator/v1/mesh/map", "/map", Game])
            Assert.Equal((route, 403), (route, await StatusAsync(HttpMethod.Get, route)));

        async Task<int> StatusAsync(HttpMethod method, string route)
        {
            using var answer = await gateway.SendAsync(method, route, method == HttpMethod.Put ? JsonNode.Parse(Bricks) : null, key);
            return (int)answer.StatusCode;
        }
    }

    [Fact]
    public async Task A_repeated_order_reaches_neither_the_next_holder_of_the_name_nor_a_player_named_like_the_id()
    {
        var name = fixture.NewName();
        var (id, _) = await fixture.Gateway.LogInAsync(name);
        await fixture.Gateway.LogInAsync(id);
        Assert.Equal<int[]>([201, 200, 200], await OrderAsync());

        await using var database = NpgsqlDataSource.Create(fixture.Database);
        await PlayerDeletion.RunAsync(database, Convert.ToInt64(id, 16), default);
        await fixture.Gateway.LogInAsync(name);

        Assert.Equal<int[]>([404, 410, 410], await OrderAsync());
        Assert.Equal(201, (await SendAsync(HttpMethod.Put, MailOf(name, "2"), Bricks)).Status);

        async Task<int[]> OrderAsync() => [await ToAsync($"id:{id}"), await ToAsync(id.ToUpperInvariant()), await ToAsync(name)];

        async Task<int> ToAsync(string player) => (await SendAsync(HttpMethod.Put, MailOf(player, "1"), Bricks)).Status;
    }

    [Fact]
    public async Task Odd_names_that_a_world_has_stored_can_be_granted()
    {
        var body = $$$"""{"items":{"wool ":1,"{{{new string('a', 300)}}}":2}}""";
        await fixture.ExecuteAsync($"INSERT INTO world_content VALUES ('item', 256, 'wool '), ('item', 257, '{new string('a', 300)}')");

        Assert.Equal(201, (await SendAsync(HttpMethod.Put, MailOf(await NewPlayerAsync(), "k"), body)).Status);
    }

    [Fact]
    public async Task A_retention_spares_waiting_mail_and_a_key_in_use_is_warned_of_before_it_expires()
    {
        var (player, _) = await fixture.Gateway.LogInAsync(fixture.NewName());
        var id = Convert.ToInt64(player, 16);
        await fixture.SaveAsync(player, Mesh.FakeMesh.RegionIds[0]);
        await fixture.ExecuteAsync($"""
            INSERT INTO player_mail VALUES ({id}, 1, 'delivered', '', '2020-01-01'), ({id}, 2, 'waiting', '', '2020-01-01');
            UPDATE players SET mail_number = 1 WHERE player = {id};
            INSERT INTO audit_log VALUES ('{Guid.NewGuid()}', '2020-01-01', 'old', '', '')
            """);
        await SendAsync(HttpMethod.Put, MailOf(player, "a"), Bricks);
        Assert.Equal("delivered waiting a", await KeysAsync());

        Dictionary<string, string> settings = new() { ["Retention__MailDays"] = "30", ["Retention__AuditLogDays"] = "30" };
        await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, settings);
        using var answer = await gateway.SendAsync(HttpMethod.Put, MailOf(player, "b"), JsonNode.Parse(Bricks), _key);
        await Wait.UntilAsync(async () => await fixture.ExecuteAsync("SELECT 1 FROM audit_log WHERE who = 'old'") is null, "the deletion");

        Assert.Equal("waiting a b", await KeysAsync());
        Assert.Equal(2L, await fixture.ExecuteAsync($"SELECT count(*) FROM audit_log WHERE did = 'give {player}'"));
        Assert.Contains($"The API key {ApiKey.IdOf(_key)} (Admin of a test) is in use", gateway.Output);

        Task<object?> KeysAsync() =>
            fixture.ExecuteAsync($"SELECT string_agg(mail_key, ' ' ORDER BY number) FROM player_mail WHERE player = {id}");
    }

    private static string MailOf(string name, string key) => $"/v1/admin/players/{name}/mail/{key}";

    private async Task<string> NewPlayerAsync()
    {
        var name = fixture.NewName();
        await fixture.Gateway.LogInAsync(name);
        return name;
    }

    private async Task AssertRefusedAsync(string route, string body, int status, string cause)
    {
        var answer = await SendAsync(HttpMethod.Put, route, body);
        Assert.Equal(status, answer.Status);
        Assert.Contains(cause, answer.Body.GetProperty("detail").GetString(), StringComparison.Ordinal);
    }

    private async Task<(int Status, JsonElement Body)> SendAsync(HttpMethod method, string route, string? body = null)
    {
        using var answer = await fixture.Gateway.SendAsync(method, route, body is null ? null : JsonNode.Parse(body), _key);
        return ((int)answer.StatusCode, JsonElement.Parse(await answer.Content.ReadAsStringAsync()));
    }

    private async Task<string> KeyAsync(OperatorRole role)
    {
        await using var database = NpgsqlDataSource.Create(fixture.Database);
        return (await ApiKeyRows.CreateAsync(database, $"{role} of a test", role, TimeSpan.FromDays(1), default)).Text;
    }
}
