using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Tests.Sessions;

public sealed class ReconnectTests
{
    [Fact]
    public async Task A_client_without_a_standby_comes_back_through_the_gateway_and_goes_on()
    {
        using var stage = new Stage();
        var first = await stage.PlayAsync();
        first.MakesSafe = false;
        stage.Run(60);
        var saved = first.Acting!.Copy();
        stage.Run(20);
        var second = stage.Server("game-server-1");
        second.Begin = () =>
        {
            saved.PlayerEpoch++;
            return saved;
        };
        stage.Gateway.Target = null;
        first.Kill();
        stage.RunUntil(() => stage.Client.State == ClientState.Reconnecting);
        stage.RunUntil(() => stage.Client.Problem.Text.Contains("moving", StringComparison.Ordinal));
        stage.Gateway.Target = second;
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        stage.Run(60);

        stage.AssertAllArrived(second);
        Assert.Equal([ConnectReason.Resume], second.Reasons);
        Assert.Equal((0, 1), (stage.Client.Statistics.Transfers, stage.Client.Statistics.SessionsLost));
    }

    [Fact]
    public async Task A_server_that_read_the_player_from_the_database_is_sent_new_inputs_only()
    {
        using var stage = new Stage();
        var first = await stage.PlayAsync();
        stage.Run(700);
        stage.Settle(first);
        var saved = first.Acting!.Copy();
        var second = stage.Server("game-server-1");
        second.Begin = () => new TestPlayer { Region = saved.Region, Body = saved.Body, Inventory = saved.Inventory, PlayerEpoch = 2 };
        stage.Gateway.Target = second;
        first.Kill();
        stage.RunUntil(() => stage.Client.State == ClientState.Reconnecting);
        var made = stage.Made.Count;
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        stage.Run(60);
        stage.RunUntil(() => stage.Client.Statistics.InputsApplied == stage.Made.Count, stepping: false);

        Assert.Equal(stage.Made.Skip(made), second.Acting!.History);
        Assert.Equal(stage.Made.Count, stage.Client.Statistics.InputsMade);
        Assert.Equal(0, stage.Client.Statistics.InputsSafeBroken);
    }

    [Fact]
    public async Task A_player_that_was_rolled_back_is_followed_from_the_second_login_on()
    {
        using var stage = new Stage();
        var first = await stage.PlayAsync();
        first.Acting!.PlayerEpoch = 5;
        stage.Settle(first);
        var saved = first.Acting.Copy();
        var second = stage.Server("game-server-1");
        second.Begin = () => new TestPlayer { Region = saved.Region, Body = saved.Body, PlayerEpoch = 2 };
        (stage.Gateway.Target, stage.Gateway.Session) = (second, 2);
        first.Kill();
        stage.RunUntil(() => second.Acting is not null);
        stage.Run(90);
        Assert.Equal(ClientState.Reconnecting, stage.Client.State);

        stage.Gateway.Session = 3;
        var waitedFrom = stage.Clock.GetTimestamp();
        stage.RunUntil(() => stage.Client.PendingTicket is not null || stage.Client.State == ClientState.Playing);
        Assert.InRange(stage.Clock.GetElapsedTime(waitedFrom).TotalSeconds, 1, 4);
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        Assert.Equal(second.Name, stage.Client.Server);
    }

    [Theory]
    [InlineData(1, false, true)] // older than what was acknowledged
    [InlineData(2, false, false)] // acknowledged
    [InlineData(3, false, false)] // seen, but not acknowledged yet
    [InlineData(4, false, true)] // never seen
    [InlineData(4, true, false)] // an unacknowledged action may have given it
    public async Task A_return_from_the_database_breaks_the_promise_unless_it_has_the_acknowledged_inventory_or_a_later_one(
        uint units, bool digs, bool isBroken)
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        var player = server.Acting!;
        for (var carried = 1u; carried <= 3; carried++)
        {
            server.MakesSafe = carried < 3;
            StandUntilApplied();
            player.Inventory[0] = carried;
            if (digs && carried == 3)
                stage.Client.Dig(stage.Client.Feet, 1);
            StandUntilApplied();
        }

        stage.Client.Leave();
        stage.RunUntil(() => stage.Client.State == ClientState.Left, stepping: false);
        server.Acting = new TestPlayer { Region = player.Region, Body = player.Body, Inventory = player.Inventory, PlayerEpoch = 2 };
        server.Acting.Inventory[0] = units;
        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.State == ClientState.Playing, stepping: false);

        Assert.Equal(isBroken ? player.Safe : 0, stage.Client.Statistics.InputsSafeBroken);

        void StandUntilApplied()
        {
            stage.Stand();
            stage.Settle(server);
        }
    }

    [Fact]
    public async Task A_return_to_the_state_of_the_previous_login_is_shown_and_not_hidden_by_the_old_prediction()
    {
        using var stage = new Stage();
        var server = stage.Server("game-server-0");
        stage.Gateway.Target = server;
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", TestContext.Current.CancellationToken);
        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.State == ClientState.Playing, stepping: false);
        var row = server.Acting!.Copy();
        stage.Run(60);
        stage.Settle(server);
        Assert.NotEqual(row.Inventory, stage.Client.Inventory);

        stage.Client.Leave();
        stage.RunUntil(() => stage.Client.State == ClientState.Left, stepping: false);
        (server.Acting, row.PlayerEpoch) = (row, 2);
        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.State == ClientState.Playing, stepping: false);

        Assert.Equal((row.Body, row.Inventory, 60), (stage.Client.Body, stage.Client.Inventory, stage.Client.Statistics.InputsSafeBroken));
    }

    [Fact]
    public async Task A_new_login_gives_up_the_connections_of_the_old_one()
    {
        using var stage = new Stage();
        var first = await stage.PlayAsync();
        var (standby, second) = (stage.Server("game-server-1"), stage.Server("game-server-2"));
        first.Offer(standby);
        stage.RunUntil(() => standby.Peer is not null);
        second.Begin = () => new TestPlayer { Region = first.Acting!.Region, Body = first.Acting.Body, PlayerEpoch = 2 };
        stage.Gateway.Session = 2;
        stage.Gateway.Target = second;
        first.Mute = true;
        stage.RunUntil(() => stage.Client.Server == second.Name && stage.Client.State == ClientState.Playing);
        stage.RunUntil(() => standby.Peer is null && first.Peer is null);

        Assert.Equal(0, stage.Client.StandbyCount);
        Assert.Equal(1, stage.Client.Statistics.SessionsLost);
    }

    [Fact]
    public async Task A_quiet_server_that_speaks_again_keeps_its_player()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Gateway.Target = null;
        server.Mute = true;
        stage.RunUntil(() => stage.Client.State == ClientState.Reconnecting);
        stage.Run(200);
        server.Mute = false;
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        stage.Run(60);

        stage.AssertAllArrived(server);
        Assert.Equal(0, stage.Client.Statistics.SessionsLost);
        Assert.Equal([ConnectReason.Join], server.Reasons);
    }

    [Fact]
    public async Task A_resume_to_the_same_server_replaces_the_quiet_connection()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Run(30);
        server.Mute = true;
        stage.RunUntil(() => server.Reasons.Count == 2);
        server.Mute = false;
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        stage.Run(60);

        stage.AssertAllArrived(server);
        Assert.Equal([ConnectReason.Join, ConnectReason.Resume], server.Reasons);
        Assert.Equal(1, stage.Client.Statistics.SessionsLost);
    }

    [Theory]
    [InlineData(DenyReason.Elsewhere, ProblemReason.PlayerMoving)]
    [InlineData(DenyReason.Unavailable, ProblemReason.PlayerMoving)]
    [InlineData(DenyReason.ShuttingDown, ProblemReason.ServerGone)]
    [InlineData(DenyReason.Full, ProblemReason.ServerFull)]
    [InlineData(DenyReason.TicketExpired, ProblemReason.TicketRefused)]
    public async Task A_refusal_that_may_pass_leads_to_the_gateway_again(DenyReason reason, ProblemReason shown)
    {
        using var stage = new Stage();
        var (full, free) = (stage.Server("game-server-0"), stage.Server("game-server-1"));
        full.Deny = reason;
        stage.Gateway.Target = full;
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", TestContext.Current.CancellationToken);
        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.Problem.Reason == shown);
        stage.Gateway.Target = free;
        stage.RunUntil(() => stage.Client.State == ClientState.Playing);
        Assert.Equal("game-server-1", stage.Client.Server);
        Assert.Equal(0, stage.Client.Statistics.SessionsLost);
    }

    [Theory]
    [InlineData(DenyReason.Version, ProblemReason.UpdateNeeded)]
    [InlineData(DenyReason.TicketInvalid, ProblemReason.TicketRefused)]
    [InlineData(DenyReason.Replaced, ProblemReason.PlayedElsewhere)]
    [InlineData(DenyReason.Misconduct, ProblemReason.RulesBroken)]
    public async Task A_refusal_that_stays_fails_with_a_clear_error(DenyReason reason, ProblemReason shown)
    {
        using var stage = new Stage();
        var server = stage.Server("game-server-0");
        server.Deny = reason;
        stage.Gateway.Target = server;
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", TestContext.Current.CancellationToken);
        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.State == ClientState.Failed);
        Assert.Equal(shown, stage.Client.Problem.Reason);
        Assert.StartsWith("game-server-0 refused the player: ", stage.Client.Problem.Text, StringComparison.Ordinal);
        Assert.False(stage.Client.Step(default));
    }

    [Fact]
    public async Task A_player_who_connects_elsewhere_ends_this_client()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        server.Disconnect(DenyReason.Replaced);
        stage.RunUntil(() => stage.Client.State == ClientState.Failed);
        Assert.Contains("logged in from another client", stage.Client.Problem.Text, StringComparison.Ordinal);
        Assert.Equal(1, stage.Client.Statistics.SessionsLost);
    }

    [Fact]
    public async Task A_player_comes_back_after_a_stop_of_the_mesh_that_is_longer_than_a_login_may_take()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        var upgraded = stage.Server("game-server-1");
        var saved = server.Acting!;
        upgraded.Begin = () => new TestPlayer { Region = saved.Region, Body = saved.Body, PlayerEpoch = 2 };
        stage.Gateway.Target = upgraded;
        stage.Gateway.IsStopped = true;
        server.Kill();

        stage.Run(75 * ProtocolLimits.TickRate);
        Assert.Equal(ClientState.Reconnecting, stage.Client.State);
        stage.Gateway.IsStopped = false;

        stage.RunUntil(() => stage.Client.Server == upgraded.Name && stage.Client.State == ClientState.Playing);
    }

    [Fact]
    public async Task A_mesh_that_stays_away_for_longer_than_the_option_allows_is_given_up_with_the_reason()
    {
        using var stage = new Stage(new GameClientOptions { SearchMax = TimeSpan.FromSeconds(20) });
        var server = await stage.PlayAsync();
        stage.Gateway.Target = null;
        server.Kill();
        stage.RunUntil(() => stage.Client.State == ClientState.Failed);
        Assert.Contains("503: The player is moving.", stage.Client.Problem.Text, StringComparison.Ordinal);
        Assert.Equal(1, stage.Client.Statistics.SessionsLost);
    }

    [Fact]
    public async Task A_wrong_password_fails_at_once()
    {
        using var stage = new Stage();
        await stage.GatewayClient.CreateAccountAsync("ada", "another password", TestContext.Current.CancellationToken);
        stage.Client.Connect();
        stage.RunUntil(() => stage.Client.State == ClientState.Failed);
        Assert.Contains("401", stage.Client.Problem.Text, StringComparison.Ordinal);
    }
}
