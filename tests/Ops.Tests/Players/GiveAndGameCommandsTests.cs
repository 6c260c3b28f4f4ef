using PlanetarySurvival.Ops.Players;

namespace PlanetarySurvival.Ops.Tests.Players;

public sealed class GiveAndGameCommandsTests
{
    [Theory]
    [InlineData("10 iron plate", "iron plate=10")]
    [InlineData(" iron  plate\u00a010 ", "iron plate=10")]
    [InlineData("1,000 stone,2 brick, brick 3,", "stone=1000;brick=5")]
    [InlineData("2 brick,100 stone", "brick=2;stone=100")]
    public void Items_are_read_as_people_type_them(string text, string expected) =>
        Assert.Equal(expected, string.Join(';', GiveCommand.Parse(text).Select(item => $"{item.Key}={item.Value}")));

    [Theory]
    [InlineData("delivered", "Ben has received 10 brick (key T-7).")]
    [InlineData("pending", "10 brick (key T-7) will reach Ben")]
    public async Task Give_says_whether_the_items_have_arrived(string status, string said)
    {
        await using var gateway = CannedServer.Json($$"""{"key":"T-7","items":{"brick":10},"status":"{{status}}"}""");

        var run = await OpsRun.OfProgramAsync(["give", "@Ben", "10", "brick", "--key", "T-7", "--wait", "0", "--gateway", gateway.Address]);

        Assert.Equal((0, ""), (run.Code, run.Errors));
        Assert.StartsWith(said, run.Output, StringComparison.Ordinal);
        Assert.StartsWith("GET /v1/admin/players/Ben/mail/T-7 ", gateway.Asked, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("GET", "show")]
    [InlineData("PUT", "activate", "Farm")]
    public async Task Game_shows_the_world_and_each_server(string method, params string[] args)
    {
        await using var gateway = CannedServer.Json("""
            {"game":null,"servers":[
              {"name":"a","hasStarted":true,"game":"[Farm]","conflict":null},{"name":"b","hasStarted":false,"game":null,"conflict":null}]}
            """);

        var run = await OpsRun.OfProgramAsync(["game", .. args, "--gateway", gateway.Address]);

        Assert.Equal(
            ["The world runs no game.", "a was built with [Farm].", "b is still starting."],
            run.Output.Trim().ReplaceLineEndings("\n").Split('\n')[..3]);
        Assert.StartsWith($"{method} /v1/admin/game ", gateway.Asked, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("show", "GET /v1/admin/game ", "The world runs the game Farm.")]
    [InlineData("plants", "PUT /v1/admin/game/plants ", "Added pine. Players see the new plants within seconds.")]
    public async Task Game_lists_the_plants_that_grow_and_those_that_wait(string command, string asked, string said)
    {
        await using var gateway = CannedServer.Json("""
            {"game":"Farm","servers":[],"added":["pine"],"plants":[
              {"name":"pine","grows":true,"missingFrom":[]},{"name":"[fern]","grows":false,"missingFrom":["b"]}]}
            """);

        var run = await OpsRun.OfProgramAsync(["game", command, "--gateway", gateway.Address]);

        Assert.Equal(
            [said, "Plants that grow: pine.", "Plants that wait for 'ops game plants': [fern] (not yet on b)."],
            run.Output.Trim().ReplaceLineEndings("\n").Split('\n'));
        Assert.StartsWith(asked, gateway.Asked, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("must be 1 to 1000000 units and an item", "give", "Ben", "brick")]
    [InlineData("must be 1 to 1000000 units and an item", "give", "Ben", "-1", "brick")]
    [InlineData("--key must consist of", "give", "Ben", "1", "brick", "--key", "../ban")]
    [InlineData("Required argument 'game' missing", "game", "activate")]
    [InlineData("Unknown option '--mailbox-only'", "game", "activate", "--mailbox-only")]
    public async Task A_wrong_command_line_sends_nothing(string cause, params string[] args)
    {
        await using var gateway = CannedServer.Json("{}");

        var run = await OpsRun.OfProgramAsync([.. args, "--gateway", gateway.Address]);

        Assert.Equal((1, ""), (run.Code, gateway.Asked));
        Assert.Contains(cause, run.Errors, StringComparison.Ordinal);
    }
}
