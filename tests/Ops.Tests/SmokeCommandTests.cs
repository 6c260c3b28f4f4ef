using System.Numerics;
using System.Text.Json.Nodes;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Ops.Smoke;

namespace PlanetarySurvival.Ops.Tests;

public sealed class SmokeCommandTests
{
    [Fact]
    public async Task A_gateway_that_refuses_the_account_fails_the_test_with_its_reason()
    {
        await using var gateway = CannedServer.Json("""{"detail":"The gateway is starting."}""", "503 Service Unavailable");

        var run = await OpsRun.OfProgramAsync("smoke", "--gateway", gateway.Address);

        Assert.Equal((ExitCode.Refused, ""), (run.Code, run.Output));
        Assert.Contains("The gateway is starting.", run.Errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_player_that_cannot_enter_fails_the_test_and_its_account_is_still_deleted()
    {
        await using var gateway = CannedServer.Json(new Dictionary<string, string>
        {
            ["/v1/accounts"] = "{}",
            ["/v1/sessions"] = """{"token":"abc","expires":"2100-01-01T00:00:00Z"}""",
            ["/v1/account"] = "{}",
        });

        var run = await OpsRun.OfProgramAsync("smoke", "--gateway", gateway.Address);

        Assert.Equal(ExitCode.Refused, run.Code);
        Assert.StartsWith("The player did not enter the world.", run.Errors, StringComparison.Ordinal);
        Assert.Matches("(?s)^DELETE /v1/account .*Bearer abc", gateway.Asked);
    }

    [Theory]
    [InlineData(null, "play.example.org")]
    [InlineData("game-server-lb", "game-server-lb")]
    public async Task Tickets_lead_to_the_relay_host_if_one_is_given(string? given, string expected)
    {
        await using var gateway = CannedServer.Json("""{"host":"10.0.0.1","relay":{"host":"play.example.org","port":7777}}""");
        using var http = new HttpClient(new SmokeHandler(given));

        var ticket = JsonNode.Parse(await http.GetStringAsync(new Uri($"{gateway.Address}/v1/tickets?relay=true"), TestContext.Current.CancellationToken))!;

        Assert.Equal(("10.0.0.1", expected), ((string?)ticket["host"], (string?)ticket["relay"]!["host"]));
    }

    [Theory]
    [InlineData(20, 7990, -5, 0, 0, 1, 5)]
    [InlineData(-3, -8010, 25, 1, 0, 0, 3)]
    [InlineData(8005, 1900, 1000, 0, 1, 0, 103)]
    public void The_player_heads_for_the_nearest_border_along_the_ground(int x, int y, int z, int towardsX, int towardsY, int towardsZ, int metres)
    {
        var place = WorldPosition.FromMetres(x, y, z);

        var way = BorderWalk.WaysOut(RegionId.At(place), place).First();

        Assert.InRange(Vector3.Dot(way.Direction, new(towardsX, towardsY, towardsZ)), 0.9, 1);
        Assert.Equal(metres, way.Metres, 0.5);
    }

    [Theory]
    [InlineData("game-server-lb:7777")]
    [InlineData("")]
    public async Task A_relay_host_that_is_none_is_refused(string host)
    {
        var run = await OpsRun.OfProgramAsync("smoke", "--relay-host", host);

        Assert.Equal(ExitCode.Usage, run.Code);
        Assert.Contains("without a port", run.Errors, StringComparison.Ordinal);
    }
}
