using System.Globalization;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests.Players;

public sealed class MuteAndTeleportCommandsTests
{
    [Theory]
    [InlineData("-34.5,7998,32")]
    [InlineData(" (-34.5, 7998, 32) m ")]
    [InlineData("[ -34.5 , 7998 , +32 ]")]
    [InlineData("<-34.5  7998\t32>")]
    [InlineData("-34,5; 7998; 32,0")]
    [InlineData("\u221234,5 7998 32")]
    [InlineData("-34,5, 7998,0, 32")]
    [InlineData("-34.5,7998, 32")]
    public void A_place_is_read_as_people_type_it(string text) => Assert.Equal(new PlayerPlace(-34.5, 7998, 32), Places.Parse(text));

    [Theory]
    [InlineData("")]
    [InlineData("1,2")]
    [InlineData("-34,5,7998,32")]
    [InlineData("0, 8,000, 0")]
    [InlineData("0 -8,000 0")]
    [InlineData("0 8 000 0")]
    [InlineData("NaN,8000,0")]
    [InlineData("1e300,0,0")]
    [InlineData("0:0,3,0")]
    public void An_ambiguous_or_impossible_place_is_not_guessed(string text) => Assert.Null(Places.Parse(text));

    [Fact]
    public void A_place_is_printed_in_the_form_that_is_read_in_any_locale()
    {
        CultureInfo.CurrentCulture = (CultureInfo)CultureInfo.InvariantCulture.Clone();
        CultureInfo.CurrentCulture.NumberFormat.NumberDecimalSeparator = ",";

        Assert.Equal("-34.5,7998,32", Places.Parse("-34.5 7998 32")!.ToString());
    }

    [Theory]
    [InlineData("null", "null", "The order to move Ben to the spawn point is waiting.", "Spawn")]
    [InlineData("""{"x":-3,"y":8000,"z":-2}""", "\"2026-12-31T12:00:00Z\"", "Moved Ben to -3,8000,-2 at 2026-12-31 12:00:00 UTC.", "-3", "8000", "-2")]
    [InlineData("null", "\"2026-12-31T12:00:00Z\"", "Moved Ben to the spawn point")]
    public async Task Teleport_says_whether_the_player_was_moved(string place, string finishedAt, string said, params string[] destination)
    {
        await using var gateway = CannedServer.Json($$"""{"id":"1","place":{{place}},"byOperator":true,"finishedAt":{{finishedAt}}}""");

        var run = await OpsRun.OfProgramAsync(["teleport", "@Ben", .. destination, "--wait", "0", "--gateway", gateway.Address]);

        Assert.Equal((0, ""), (run.Code, run.Errors));
        Assert.StartsWith(said, run.Output, StringComparison.Ordinal);
        Assert.StartsWith("GET /v1/admin/players/Ben/teleport ", gateway.Asked, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("PUT /v1/admin/players/Ben/mute ", "Muted Ben permanently.", "mute", "Ben", "--reason", "@everyone spam")]
    [InlineData("PUT /v1/admin/players/Ben/mute ", "Muted Ben until 2099-01-01 00:00 UTC.", "mute", "Ben", "--reason", "x", "--until", "2099-01-01T00:00Z")]
    [InlineData("DELETE /v1/admin/players/Ben/mute ", "Unmuted Ben.", "unmute", "@Ben")]
    [InlineData("GET /v1/admin/mutes ", "[red]spam", "mutes")]
    public async Task Mutes_go_through_the_gateway(string request, string said, params string[] args)
    {
        await using var gateway = CannedServer.Json("""{"mutes":[{"name":"Ben","until":"9999-12-31T00:00:00Z","reason":"[red]sp\u001bam"}]}""");

        var run = await OpsRun.OfProgramAsync([.. args, "--gateway", gateway.Address]);

        Assert.Equal((0, ""), (run.Code, run.Errors));
        Assert.Contains(said, run.Output, StringComparison.Ordinal);
        Assert.StartsWith(request, gateway.Asked, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("place must be 'spawn', or x,y,z", "teleport", "Ben", "home")]
    [InlineData("at most one of --for", "mute", "Ben", "--reason", "x", "--for", "1h", "--forever")]
    public async Task A_wrong_command_line_sends_nothing(string cause, params string[] args)
    {
        await using var gateway = CannedServer.Json("{}");

        var run = await OpsRun.OfProgramAsync([.. args, "--gateway", gateway.Address]);

        Assert.Equal((1, ""), (run.Code, gateway.Asked));
        Assert.Contains(cause, run.Errors, StringComparison.Ordinal);
    }
}
