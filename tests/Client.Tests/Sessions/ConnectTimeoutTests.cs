using System.Net;
using System.Net.Sockets;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Client.Tests.Stages;

namespace PlanetarySurvival.Client.Tests.Sessions;

/// <summary><see cref="GameClientOptions.SearchMax"/> is shorter than the timeouts of a single attempt.</summary>
public sealed class ConnectTimeoutTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    [Fact]
    public void A_silent_gateway_is_named_as_the_cause()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        var clock = new FakeTimeProvider();
        using var gateway = new GatewayClient(new Uri($"http://{silent.LocalEndpoint}/"));
        using var client = new GameClient(new PlayerLogin(gateway, "ada", "a long password"), new GameClientOptions { SearchMax = Limit }, clock);

        client.Connect();
        for (var step = 0; step <= 10; step++)
        {
            clock.Advance(Limit / 10);
            client.Poll();
        }

        Assert.Equal(ClientState.Failed, client.State);
        Assert.Equal(new ClientProblem(ProblemReason.GatewayUnreachable, "The ticket request to the gateway did not complete in time."), client.Problem);
    }

    [Fact]
    public async Task A_silent_game_server_is_named_as_the_cause()
    {
        using var stage = new Stage(new GameClientOptions { SearchMax = Limit });
        using var neverTicked = new TestGameServer("game-server-0", Stage.Player);
        stage.Gateway.Target = neverTicked;
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", TestContext.Current.CancellationToken);

        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.State == ClientState.Failed);

        Assert.Equal(new ClientProblem(ProblemReason.ServerSilent, "game-server-0 did not admit the player in time."), stage.Client.Problem);
    }

    [Fact]
    public async Task A_slow_ticket_request_takes_no_simulated_time()
    {
        using var stage = new Stage(new GameClientOptions { SearchMax = Limit, Resolve = ResolveSlowlyAsync });
        stage.Gateway.Host = "play.example";

        await stage.PlayAsync();

        Assert.InRange(stage.Clock.GetUtcNow() - stage.Clock.Start, TimeSpan.Zero, Limit / 4);

        static async Task<IPAddress[]> ResolveSlowlyAsync(string host, CancellationToken cancellation)
        {
            await Task.Delay(Limit, cancellation);
            return [IPAddress.Loopback];
        }
    }
}
