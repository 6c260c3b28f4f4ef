using System.CommandLine;
using PlanetarySurvival.Ops.Coordinators;

namespace PlanetarySurvival.Ops.Tests;

public class CoordinatorCommandsTests
{
    private const string NotAudited = "Warning: this change is not in the audit log. No database is set; pass --database.\n";

    [Fact]
    public async Task A_server_is_drained_with_the_secret_and_undrained()
    {
        await using var coordinator = new CannedServer("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n");

        var (code, output, errors) = await RunAsync("drain", "game-server-1", "--coordinator", coordinator.Address, "--secret", "a long secret");
        Assert.Equal((0, NotAudited), (code, errors));
        Assert.StartsWith("game-server-1 is draining.", output);
        Assert.StartsWith("PUT /v1/mesh/servers/game-server-1/drain HTTP/1.1", coordinator.Asked);
        Assert.Contains("Authorization: Bearer a long secret", coordinator.Asked);

        await RunAsync("undrain", "game-server-1", "--coordinator", coordinator.Address);
        Assert.StartsWith("DELETE /v1/mesh/servers/game-server-1/drain HTTP/1.1", coordinator.Asked);
    }

    [Fact]
    public async Task Usually_the_gateway_is_asked_which_writes_down_who_did_it()
    {
        await using var gateway = new CannedServer("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n");

        Assert.Equal(0, (await RunAsync("drain", "game-server-1", "--gateway", gateway.Address, "--token", "ops_key")).Code);
        Assert.StartsWith("PUT /coordinator/v1/mesh/servers/game-server-1/drain HTTP/1.1", gateway.Asked);
        Assert.Contains("Authorization: Bearer ops_key", gateway.Asked);
    }

    [Theory]
    [InlineData("--gateway")]
    [InlineData("--coordinator")]
    public void No_key_goes_to_a_public_address_in_plain_text_unless_that_is_allowed(string option)
    {
        var command = new Command("test").Asking(MeshApi.CoordinatorOptions);

        var refusal = Assert.Throws<CommandException>(() => MeshApi.OfCoordinators(command.Parse([option, "http://203.0.113.7"])));
        MeshApi.OfCoordinators(command.Parse([option, "http://203.0.113.7", "--allow-http"])).Dispose();

        Assert.Contains("--allow-http", refusal.Message);
    }

    [Fact]
    public async Task A_region_is_forfeited_in_somebodys_name()
    {
        await using var coordinator = new CannedServer("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n");

        var (code, output, errors) = await RunAsync("forfeit", "0:-1,3,0", "--by", "ada & co", "--coordinator", coordinator.Address);
        Assert.Equal((0, NotAudited), (code, errors));
        Assert.StartsWith("Region 0:-1,3,0 will open", output);
        Assert.StartsWith("PUT /v1/mesh/regions/0%3A-1%2C3%2C0/forfeit?by=ada%20%26%20co HTTP/1.1", coordinator.Asked);
    }

    [Theory]
    [InlineData("forfeit")]
    [InlineData("forfeit 0:-1,3,0 --all")]
    public async Task A_forfeit_takes_either_a_region_or_all(string command)
    {
        var (code, _, errors) = await RunAsync(command.Split(' '));

        Assert.NotEqual(0, code);
        Assert.Contains("Name either a region or --all.", errors);
    }

    [Theory]
    [InlineData("pause", "PUT")]
    [InlineData("resume", "DELETE")]
    public async Task Balancing_is_paused_and_resumed(string what, string method)
    {
        await using var coordinator = new CannedServer("HTTP/1.1 204 No Content\r\nConnection: close\r\n\r\n");

        Assert.Equal(0, (await RunAsync("balancing", what, "--coordinator", coordinator.Address)).Code);
        Assert.StartsWith($"{method} /v1/mesh/balancing/pause HTTP/1.1", coordinator.Asked);
    }

    [Theory]
    [InlineData("show", "GET /v1/mesh/clock ", "run 'ops clock confirm'")]
    [InlineData("confirm", "PUT /v1/mesh/clock/confirmation ", "from 2026-12-01 00:00:00Z to 2026-12-08 00:00:00Z")]
    public async Task A_gap_in_the_worlds_time_is_shown_and_confirmed(string what, string request, string said)
    {
        await using var coordinator = CannedServer.Json(
            """{"world_time":"2026-12-01T00:00:00Z","mesh_time":"2026-12-08T00:00:00Z","needs_confirmation":true}""");

        Assert.Contains(said, (await RunAsync("clock", what, "--coordinator", coordinator.Address)).Output);
        Assert.StartsWith(request, coordinator.Asked);
    }

    [Fact]
    public async Task A_plan_is_shown_with_its_reasons()
    {
        await using var coordinator = CannedServer.Json(
            """{"balancing_paused":true,"steps":[{"what":"Region 0:1,4,0 moves from game-server-1 to game-server-2.","reason":"balance"}]}""");

        var (code, output, _) = await RunAsync("plan", "--coordinator", coordinator.Address);

        Assert.Equal(0, code);
        Assert.Contains("Balancing is paused", output);
        Assert.Matches("balance .*Region 0:1,4,0 moves from game-server-1 to game-server-2.", output);
    }

    [Fact]
    public async Task A_region_is_shown_with_who_owned_it()
    {
        await using var coordinator = CannedServer.Json(
            """
            {"now":{"id":"0:1,4,0","epoch":3,"owner":"game-server-2","backup":null,"backup_synced":false,"open":true,"moving":false,"players":5,
                    "dividing":false,"uniting":false},
             "owners":[{"epoch":3,"owner":"game-server-2","since":"2026-12-18T10:00:00+00:00"},
                       {"epoch":2,"owner":"game-server-1","since":"2026-12-18T09:00:00+00:00"}]}
            """);

        var (code, output, _) = await RunAsync("region", "0:1,4,0", "--coordinator", coordinator.Address);

        Assert.Equal(0, code);
        Assert.StartsWith("GET /v1/mesh/regions/0%3A1%2C4%2C0 HTTP/1.1", coordinator.Asked);
        Assert.Contains("2026-12-18 09:00:00 UTC", output);
    }

    [Fact]
    public async Task The_map_never_calls_a_region_open_that_its_owner_keeps_closed()
    {
        const string regions = """
            [{"id":"0:1,4,0","epoch":3,"owner":"a","backup":null,"backup_synced":false,"open":true,"moving":false,"players":0,"dividing":false,"uniting":false},
             {"id":"0:2,4,0","epoch":3,"owner":"a","backup":null,"backup_synced":false,"open":true,"moving":false,"players":0,"dividing":false,"uniting":false}]
            """;
        await using var server = CannedServer.Json(new Dictionary<string, string>
        {
            ["/coordinator/v1/mesh/servers"] = "[]",
            ["/coordinator/v1/mesh/regions"] = regions,
            ["/v1/mesh/servers"] = "[]",
            ["/v1/mesh/regions"] = regions,
            ["/v1/mesh"] = """
                {"leader":null,"term":0,"revision":0,"players":0,"transfers":0,"disconnects":0,"servers":[],"regions":[
                 {"id":"0:1,4,0","owner":"a","backup":null,"epoch":3,"players":0,"closed":{"reason":"journal_damaged","detail":"File [7] is \u001bcorrupt."}},
                 {"id":"0:2,4,0","owner":"a","backup":null,"epoch":3,"players":0}]}
                """,
        });

        var (code, output, errors) = await RunAsync("map", "--gateway", server.Address);
        Assert.Equal((0, ""), (code, errors));
        Assert.Matches("0:1,4,0 .* closed .*\n.*0:2,4,0 .* open ", output);
        Assert.Contains("Region 0:1,4,0 stays closed (journal_damaged). File [7] is corrupt.", output);
        Assert.Matches("(?s)\"open\": false.*journal_damaged.*\"open\": true", (await RunAsync("map", "--json", "--gateway", server.Address)).Output);

        var direct = (await RunAsync("map", "--coordinator", server.Address)).Output;
        Assert.Matches("0:1,4,0 .* assigned ", direct);
        Assert.DoesNotContain("open", direct);
    }

    [Theory]
    [InlineData("404 Not Found", """{"detail":"There is no server 'x'."}""", "There is no server 'x'.")]
    [InlineData("401 Unauthorized", "", "requires the mesh secret")]
    [InlineData("500 Oh", "<html>", "returned 500 Oh")]
    public async Task What_the_coordinator_refuses_is_said_and_exit_code_3(string status, string answer, string said)
    {
        await using var coordinator = CannedServer.Json(answer, status);

        var (code, output, errors) = await RunAsync("drain", "x", "--coordinator", coordinator.Address);

        Assert.Equal((3, ""), (code, output));
        Assert.Contains(said, errors);
    }

    private static Task<OpsRun> RunAsync(params string[] args) => OpsRun.OfAsync(CoordinatorCommands.Create, args);
}
