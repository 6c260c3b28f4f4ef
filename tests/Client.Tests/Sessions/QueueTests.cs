using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Tests.Sessions;

/// <summary>A client of a full or busy server.</summary>
public sealed class QueueTests
{
    [Fact]
    public async Task A_client_in_the_login_queue_shows_its_position_and_waits_beyond_its_time_limit()
    {
        using var stage = new Stage(new GameClientOptions { SearchMax = TimeSpan.FromSeconds(3) });
        stage.Gateway.Target = stage.Server("game-server-0");
        stage.Gateway.QueuePosition = 2;
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", TestContext.Current.CancellationToken);
        stage.Client.Connect();

        stage.Run(10 * ProtocolLimits.TickRate);
        Assert.Equal((ClientState.Connecting, ProblemReason.Queued, 2), (stage.Client.State, stage.Client.Problem.Reason, stage.Client.QueuePosition));
        stage.Gateway.QueuePosition = 1;
        stage.RunUntil(() => stage.Client.QueuePosition == 1);
        stage.Gateway.QueuePosition = 0;
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);

        Assert.Equal((null, ProblemReason.None, "pass 1&"), (stage.Client.QueuePosition, stage.Client.Problem.Reason, stage.Gateway.LastPass));
    }

    [Fact]
    public async Task A_client_sends_few_packets_while_its_server_does_not_answer_and_all_inputs_arrive()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Run(10);
        var before = stage.Client.Statistics.PacketsSent;

        // The server does not tick.
        const int Steps = 150;
        for (var i = 0; i < Steps; i++)
        {
            stage.Clock.Advance(TimeSpan.FromSeconds(1.0 / ProtocolLimits.TickRate));
            Assert.True(stage.Client.Step(default));
            stage.Made.Add(default);
        }

        Assert.InRange(stage.Client.Statistics.PacketsSent - before, Steps / 10, Steps / 3);
        stage.Settle(server);
        Assert.Equal(stage.Made, server.Acting!.History);
    }

    [Fact]
    public async Task A_client_that_has_slept_shows_its_pass()
    {
        using var stage = new Stage();
        stage.Gateway.Target = stage.Server("game-server-0");
        stage.Gateway.QueuePosition = 1;
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", TestContext.Current.CancellationToken);
        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.QueuePosition == 1);

        stage.Clock.Advance(TimeSpan.FromSeconds(20));
        stage.Gateway.QueuePosition = 0;
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);

        Assert.Equal("pass 1&", stage.Gateway.LastPass);
    }
}
