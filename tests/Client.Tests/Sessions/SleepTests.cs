using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Tests.Sessions;

/// <summary>The machine sleeps, the game is suspended, a level loads for long: nobody steps the client meanwhile.</summary>
public sealed class SleepTests
{
    public static TheoryData<TimeSpan> Sleeps => [TimeSpan.FromSeconds(10), TimeSpan.FromHours(1)];

    [Theory]
    [MemberData(nameof(Sleeps))]
    public async Task After_a_sleep_the_client_comes_back_by_the_gateway_at_once(TimeSpan sleep)
    {
        using var stage = new Stage();
        var (before, states) = (await stage.PlayAsync(), States(stage));
        var standby = stage.Server("game-server-1");
        before.Offer(standby);
        stage.RunUntil(() => standby.Peer is not null && stage.Client.StandbyCount == 1);
        stage.Run(60);

        // Servers have given it up; nobody was there to be told.
        var saved = before.Acting!.Copy();
        saved.PlayerEpoch++;
        before.Kill();
        standby.Kill();
        var after = stage.Server("game-server-2");
        after.Begin = () => saved;
        stage.Gateway.Target = after;

        stage.Clock.Advance(sleep);
        stage.Run(1);
        Assert.Equal((ClientState.Reconnecting, ProblemReason.Slept), (stage.Client.State, stage.Client.Problem.Reason));
        var woken = stage.Client.Statistics.StepsStoodStill;
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        stage.Run(60);

        Assert.Equal([ClientState.Reconnecting, ClientState.Playing], states);
        Assert.Equal([ConnectReason.Resume], after.Reasons);
        stage.AssertAllArrived(after);
        TestContext.Current.TestOutputHelper?.WriteLine($"back after {stage.Client.Statistics.StepsStoodStill - woken} steps");
    }

    [Fact]
    public async Task A_device_that_wakes_after_another_has_logged_in_gets_no_ticket_until_it_connects_deliberately()
    {
        using var stage = new Stage();
        var before = await stage.PlayAsync();
        var saved = before.Acting!.Copy();
        saved.PlayerEpoch++;
        before.Kill();
        var after = stage.Server("game-server-1");
        after.Begin = () => saved;
        stage.Gateway.Target = after;
        stage.Gateway.Session++;
        await stage.Login.RequestTicketAsync(new TicketRequest(Relay: false, Client: Guid.NewGuid()), TestContext.Current.CancellationToken);

        stage.Clock.Advance(TimeSpan.FromHours(1));
        stage.Run(1);
        stage.RunUntil(() => stage.Client.State != ClientState.Reconnecting);
        Assert.Equal((ClientState.Failed, ProblemReason.PlayedElsewhere), (stage.Client.State, stage.Client.Problem.Reason));
        Assert.Equal(2, stage.Gateway.Tickets);

        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        Assert.Equal([ConnectReason.Join], after.Reasons);
    }

    [Fact]
    public async Task A_pause_that_servers_bear_changes_nothing()
    {
        using var stage = new Stage();
        var (server, states) = (await stage.PlayAsync(), States(stage));
        for (var pause = 0; pause < 5; pause++)
        {
            stage.Run(30);
            stage.Clock.Advance(TimeSpan.FromSeconds(3.5));
        }

        stage.Run(30);
        Assert.Empty(states);
        stage.AssertAllArrived(server);
        Assert.Equal([ConnectReason.Join], server.Reasons);
    }

    [Fact]
    public async Task A_server_that_still_knows_the_player_after_a_sleep_keeps_it()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Run(30);
        stage.Gateway.Target = null;
        stage.Clock.Advance(TimeSpan.FromSeconds(20));
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        stage.Run(60);

        stage.AssertAllArrived(server);
        Assert.Equal([ConnectReason.Join], server.Reasons);
        Assert.Equal(0, stage.Client.Statistics.SessionsLost);
    }

    [Fact]
    public async Task A_machine_that_sleeps_again_and_again_while_it_looks_for_a_way_does_not_give_up()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        var saved = server.Acting!.Copy();
        saved.PlayerEpoch++;
        stage.Gateway.Target = null;
        server.Kill();
        for (var sleep = 0; sleep < 5; sleep++)
        {
            stage.Clock.Advance(TimeSpan.FromHours(8));
            stage.Run(20 * ProtocolLimits.TickRate);
            Assert.Equal(ClientState.Reconnecting, stage.Client.State);
        }

        var after = stage.Server("game-server-1");
        after.Begin = () => saved;
        stage.Gateway.Target = after;
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
    }

    private static List<ClientState> States(Stage stage)
    {
        var states = new List<ClientState>();
        stage.Client.StateChanged += states.Add;
        return states;
    }
}
