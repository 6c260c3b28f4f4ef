using PlanetarySurvival.Hosting.Screens;

namespace PlanetarySurvival.AppHost.Tests.Launch;

public sealed class GameNoticeTests
{
    private const string Stamp = "05:47:21.402 fail: PlanetarySurvival.GameServer.Telemetry.Chronicle";

    [Theory]
    [InlineData(Stamp + "[2310] Follow failed. Exception: no\egrass    at System.Math.Clamp()"
        + "    at Rules.Sheep.Follow() in Sheep.cs:line 58    at PlanetarySurvival.Simulation.Rules.Transaction.Run()")]
    [InlineData("""
        {"eventId":2310,"message":"Follow failed.","exception":"Exception: no\u001bgrass\n   at Rules.Sheep.Follow() in Sheep.cs:line 58"}
        """)]
    public void A_failure_has_the_games_own_frames_and_no_control_characters(string line)
    {
        var notice = GameNotice.Of(line)!;

        Assert.Equal(GameNotice.HandlerFailed, notice.Event);
        Assert.Equal(
            "Follow failed. Exception: no grass\n    at Rules.Sheep.Follow() in Sheep.cs:line 58", notice.Text.ReplaceLineEndings("\n"));
    }

    [Fact]
    public void A_warning_of_the_game_check_is_a_notice() => Assert.Equal(
        new GameNotice(GameNotice.CheckWarned, "Mood has changed."), GameNotice.Of("05:47:21.402 warn: Check[2313] Mood has changed."));

    [Theory]
    [InlineData(Stamp + "[2312] A player wrote " + Stamp + "[2310] this")]
    [InlineData(Stamp + "[23100] Another event")]
    [InlineData("{ no JSON")]
    [InlineData("""{"eventId":2312,"message":"c.Log"}""")]
    [InlineData("")]
    public void Other_lines_are_none(string line) => Assert.Null(GameNotice.Of(line));
}
