using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Tests.Sessions;

/// <summary>A client that goes through a relay, with the addresses of the servers at hand.</summary>
public sealed class RelayTests
{
    [Fact]
    public async Task A_client_that_asks_for_a_relay_reaches_all_servers_through_it_and_goes_on_without_when_it_dies()
    {
        using var stage = new Stage(new GameClientOptions { UseRelay = true });
        var (first, second) = (stage.Server("game-server-0"), stage.Server("game-server-1"));
        using var relay = new TestRelay(first, second);
        (stage.Relay, stage.Gateway.RelayPort) = (relay, relay.Port);

        await stage.PlayAsync(first);
        first.Offer(second);
        stage.RunUntil(() => second.Peer is not null && stage.Client.StandbyCount == 1);
        var passed = relay.Passed;
        stage.Run(ProtocolLimits.TickRate);
        Assert.InRange(relay.Passed - passed, ProtocolLimits.TickRate, 2 * ProtocolLimits.TickRate);

        relay.IsAlive = false;
        stage.Run(5 * ProtocolLimits.TickRate);

        stage.AssertAllArrived(first);
        Assert.Equal(ClientState.Playing, stage.Client.State);
        Assert.Equal((1, 0), (stage.Client.StandbyCount, stage.Client.Statistics.SessionsLost));
        Assert.Equal(1, stage.Gateway.Tickets);
    }

    [Theory]
    [InlineData(1.5, 0)] // nobody notices
    [InlineData(16, 1)] // nobody knows the connection any more
    public async Task A_client_that_reaches_no_server_itself_goes_on_when_the_relay_is_back(double seconds, int lost)
    {
        using var stage = new Stage(new GameClientOptions { UseRelay = true });
        var server = stage.Server("game-server-0");
        using var relay = new TestRelay(server);
        (stage.Relay, stage.Gateway.RelayPort, stage.Gateway.Host) = (relay, relay.Port, "a name of the inside");
        await stage.PlayAsync(server);
        stage.Run(ProtocolLimits.TickRate);

        (relay.IsAlive, stage.Gateway.Target) = (false, null);
        stage.Run((int)(seconds * ProtocolLimits.TickRate), stepping: false);
        (relay.IsAlive, stage.Gateway.Target) = (true, server);
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        stage.Run(ProtocolLimits.TickRate);

        stage.AssertAllArrived(server);
        Assert.Equal((1 + lost, lost, lost), (stage.Gateway.Tickets, stage.Client.Statistics.SessionsLost, stage.Client.Statistics.Reconnects));
    }

    [Fact]
    public async Task A_client_comes_in_although_nobody_answers_where_the_relay_should_be()
    {
        using var stage = new Stage(new GameClientOptions { UseRelay = true });
        using var silent = new TestRelay();
        stage.Gateway.RelayPort = silent.Port;

        await stage.PlayAsync(stage.Server("game-server-0"));

        Assert.Equal(1, stage.Gateway.Tickets);
    }
}
