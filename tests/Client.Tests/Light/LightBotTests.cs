using System.Numerics;
using PlanetarySurvival.Bots.Behaviours;
using PlanetarySurvival.Bots.Light;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Tests.Light;

public sealed class LightBotTests
{
    [Fact]
    [Trait("Tier", "2")]
    public async Task A_light_bot_acknowledges_snapshots_follows_a_transfer_reaches_its_orbit_and_logs_out()
    {
        using var stage = new Stage();
        var (first, second) = (stage.Server("game-server-0"), stage.Server("game-server-1"));
        stage.Gateway.Target = first;
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", TestContext.Current.CancellationToken);
        using var bot = new LightBot(stage.Login, new GameClientOptions(), new Orbit(0, 1), seed: 1) { Game = "Survival" };
        var start = stage.Clock.GetTimestamp();
        RunUntil(() => bot.InputsApplied > ProtocolLimits.TickRate);
        Assert.NotEqual(0u, first.SnapshotTickSeen);
        Assert.Empty(Assert.Single(first.GroundTold));

        first.Offer(second);
        RunUntil(() => second.Peer is not null);
        var player = first.Acting!.Copy();
        (first.Acting, player.PlayerEpoch) = (null, player.PlayerEpoch + 1);
        second.TakeOver(player);
        RunUntil(() => bot is { IsOnRoute: true, Transfers: 1 });

        Assert.All([first, second], server => Assert.Equal(["Survival"], server.GamesNamed));
        Assert.Equal((0, 0), (bot.Disconnects, bot.InputsLost));
        Assert.InRange(Legs.Distance(bot.Feet, new Orbit(0, 1).Target), 0, 5);
        bot.Leave();
        RunUntil(() => bot.IsGone);
        Assert.True(second.LeaveSeen);

        void RunUntil(Func<bool> condition) => stage.RunUntil(
            () =>
            {
                Assert.Null(bot.Step(stage.Clock.GetElapsedTime(start)));
                Stage.WaitForTicket(bot.PendingTicket);
                return condition();
            },
            stepping: false);
    }

    [Theory]
    [InlineData(20, 19)]
    [InlineData(200, Orbit.InView)]
    [InlineData(500, Orbit.InView)]
    public void Orbits_keep_the_number_of_players_in_view_whatever_the_crowd(int crowd, int expected)
    {
        var places = Enumerable.Range(0, crowd).Select(index => new Orbit(index, crowd).Target).ToArray();

        var inView = places.Average(viewer => places.Count(other => Vector3.Distance(viewer, other) < Orbit.ViewMetres) - 1);

        Assert.InRange(inView, expected - 2, expected + 2);
    }
}
