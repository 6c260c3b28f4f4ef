using System.Text.Json;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Play;
using static PlanetarySurvival.Integration.Tests.Playing.SurvivalContent;

namespace PlanetarySurvival.Integration.Tests.Playing;

/// <summary>What the Play program tells the page about crafting, trades, refusals and logins.</summary>
public sealed class WordingTests
{
    private static readonly PlayerId Anna = new(7);
    private static readonly Goods Sand = new(Material.Sand, 1), Stone = new(Material.Stone, 1);

    private readonly FakeTimeProvider _clock = new();
    private readonly List<string> _notices = [];
    private readonly Offers _offers;
    private readonly Answers _answers;

    public WordingTests()
    {
        _offers = new Offers(_clock, _ => "anna", _notices.Add);
        _answers = new Answers(_offers);
    }

    [Fact]
    public void Experience_that_is_spent_is_not_shown_and_buys_nothing()
    {
        var message = Describe(Carrying() with { Progress = new Progress(55, Technologies: 1) });

        Assert.Equal(35, message.GetProperty("experience").GetInt32());
        Assert.Equal("needs 50 experience, you have 35 (dig or craft)", Field(message, "technologies", "smelting", "problem"));
    }

    [Theory]
    [InlineData("recipes", "melt glass", "problem", null)]
    [InlineData("recipes", "draw copper wire", "problem", "needs smelting")]
    [InlineData("recipes", "knap a spear", "problem", "needs 16 stone, you have 3 (dig for it)")]
    [InlineData("technologies", "kilns", "problem", "learned")]
    [InlineData("technologies", "mechanics", "problem", "needs steelmaking and electricity")]
    [InlineData("technologies", "kilns", "note", "20 experience; unlocks melt glass, smelting")]
    [InlineData("pieces", "wall", "problem", "needs 4 wood, you have 0 (harvest pine)")]
    [InlineData("structures", "door", "problem", "needs 4 brick, you have 0 (craft it)")]
    public void Everything_is_listed_with_what_it_needs(string list, string name, string field, string? expected)
    {
        var own = Carrying(("sand", 8), ("stone", 3)) with { Progress = new Progress(20, Technologies: 1) };
        Assert.Equal(expected, Field(Describe(own), list, name, field));
    }

    [Fact]
    public void A_player_who_carries_too_much_cannot_craft() =>
        Assert.StartsWith("you carry too much", Field(Describe(Carrying(("stone", 30_000))), "recipes", "knap a spear", "problem"));

    [Fact]
    public void Every_refusal_of_every_action_names_a_cause_and_a_way_on()
    {
        var texts =
            from kind in Enum.GetValues<PlayerActionKind>()
            from refusal in Enum.GetValues<ActionRefusal>()
            where refusal != ActionRefusal.None && (kind, refusal) != (PlayerActionKind.Learn, ActionRefusal.Nothing)
            select Refusals.Explain(kind, refusal);
        Assert.All(texts, text => Assert.Matches(@"^\w.+; \w.+", text));
    }

    [Theory]
    [InlineData(ActionRefusal.Blocked, "anna has blocked you, or a wall is between you")]
    [InlineData(ActionRefusal.OutOfReach, "anna is too far away; go within 2.5 m")]
    [InlineData(ActionRefusal.NotCarried, "needs 64 sand, you have 0")]
    public void A_refused_gift_says_why(ActionRefusal refusal, string expected) =>
        Assert.StartsWith(expected, Trade(asked: default, new(1, PlayerActionKind.Trade, ActionOutcome.Refused, refusal)));

    [Fact]
    public void An_offer_is_not_done_and_its_sender_is_told_once_when_it_ends()
    {
        Assert.Equal("offered 64 sand for 64 stone; anna has 10 s to accept", Offer());
        Pass(seconds: 9);
        Assert.Empty(_notices);

        Pass(seconds: 1);
        Pass(seconds: 10);
        Assert.StartsWith("Your offer to anna has ended", Assert.Single(_notices));
    }

    [Fact]
    public void An_accepted_offer_does_not_end_unaccepted()
    {
        Offer();
        _offers.Receive(new TradeOffer(Anna, Stone, Sand, IsDone: true), Carrying());
        Pass(seconds: 10);

        Assert.Equal(["anna accepted your offer: 64 stone for your 64 sand."], _notices);
    }

    [Fact]
    public void A_received_offer_says_what_the_player_lacks_until_it_expires()
    {
        _offers.Receive(new TradeOffer(Anna, Stone, Sand, IsDone: false), Carrying());
        var offer = JsonSerializer.SerializeToElement(Assert.Single(_offers.Describe(Carrying(("sand", 56)))), Wire.Json);
        Assert.StartsWith("needs 64 sand, you have 56", offer.GetProperty("problem").GetString());

        Pass(seconds: 10);
        Assert.Empty(_offers.Describe(Carrying()));
    }

    [Fact]
    public void A_ban_says_when_to_come_back() => Assert.Equal(
        new Ending("You are banned until noon: griefing. Come back then, or ask the operators."),
        Ending.Of(new ClientProblem(ProblemReason.Banned, "You are banned until noon: griefing"), "anna"));

    [Fact]
    public void A_login_that_is_rate_limited_is_tried_again() => Assert.True(
        Ending.Of(new GatewayException(GatewayFailure.TooManyRequests, "Too many requests."), "anna").Retry);

    private static JsonElement Describe(Belongings own) => JsonSerializer.SerializeToElement(own.Describe(), Wire.Json);

    private static string? Field(JsonElement message, string list, string name, string field) =>
        message.GetProperty(list).EnumerateArray().Single(one => one.GetProperty("name").ValueEquals(name)).GetProperty(field).GetString();

    private string Offer() => Trade(Stone, new ActionResult(1, PlayerActionKind.Trade, ActionOutcome.Done));

    private string Trade(Goods asked, ActionResult result)
    {
        var request = new ActionRequest(PlayerActionKind.Trade, Sand.Id.Number, Sand.Size, $"{Anna}", asked.Id.Number, asked.Size);
        _answers.Expect(result.Number, request, "anna");
        return _answers.Take(result, Carrying())!.Text;
    }

    private void Pass(int seconds)
    {
        _clock.Advance(TimeSpan.FromSeconds(seconds));
        _offers.Update();
    }
}
