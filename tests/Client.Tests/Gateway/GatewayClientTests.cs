using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Client.Tests.Stages;

namespace PlanetarySurvival.Client.Tests.Gateway;

public sealed class GatewayClientTests
{
    private static readonly CancellationToken Cancellation = TestContext.Current.CancellationToken;
    private static readonly TicketRequest Direct = new(Relay: false, Guid.NewGuid());

    [Fact]
    public async Task An_account_is_made_once()
    {
        using var stage = new Stage();
        Assert.True(await stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation));
        Assert.False(await stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation));
    }

    [Fact]
    public async Task A_wrong_password_is_told_apart_from_trouble()
    {
        using var stage = new Stage();
        var failure = await Assert.ThrowsAsync<GatewayException>(() => stage.GatewayClient.LogInAsync("ada", "wrong", Cancellation));
        Assert.Equal(GatewayFailure.Unauthorized, failure.Failure);
        Assert.False(failure.Transient);
    }

    [Fact]
    public async Task A_missing_route_is_not_taken_for_a_world_without_a_game()
    {
        using var stage = new Stage();
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);
        stage.Gateway.Answers.Clear();

        var failure = await Assert.ThrowsAsync<GatewayException>(() => stage.Login.GetGameAsync(Cancellation));

        Assert.Equal(HttpStatusCode.NotFound, failure.Status);
    }

    [Fact]
    public async Task A_renewal_can_be_cancelled_and_keeps_its_token()
    {
        using var silent = new TcpListener(IPAddress.Loopback, 0);
        silent.Start();
        using var gateway = new GatewayClient(new Uri($"http://{silent.LocalEndpoint}/"));
        var login = PlayerLogin.FromRefreshToken(gateway, "ada", "stored");
        using var cancellation = new CancellationTokenSource();

        var renewal = login.LogInAsync(cancellation.Token);
        using var request = await silent.AcceptSocketAsync(Cancellation);
        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => renewal);
        Assert.StartsWith("stored.", login.RefreshToken, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Only_the_content_of_a_game_may_exceed_the_limit_of_an_answer()
    {
        using var stage = new Stage();
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);
        stage.Gateway.Answers["GET /v1/game"] = (200, """{"game":"Pasture"}""".PadRight(GatewayClient.AnswerBytesMax + 1));

        Assert.Equal("Pasture", (await stage.Login.GetGameAsync(Cancellation)).Game);
        await Assert.ThrowsAsync<GatewayException>(() => stage.Login.GetGameNameAsync(Cancellation));

        stage.Gateway.Answers["GET /v1/game"] = (200, """{"game":"Pasture"}""".PadRight(GatewayClient.ContentBytesMax + 1));
        await Assert.ThrowsAsync<GatewayException>(() => stage.Login.GetGameAsync(Cancellation));
    }

    [Fact]
    public async Task A_player_on_the_move_is_asked_to_come_again_later()
    {
        using var stage = new Stage();
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);
        var failure = await Assert.ThrowsAsync<GatewayException>(() => stage.Login.RequestTicketAsync(Direct, Cancellation));
        Assert.Equal(GatewayFailure.Unavailable, failure.Failure);
        Assert.Equal(TimeSpan.FromSeconds(1), failure.RetryAfter);
        Assert.True(failure.Transient);
    }

    [Theory]
    [InlineData("refresh-1", 1)]
    [InlineData("refresh-2", 2)]
    public async Task A_session_that_ended_is_renewed_and_needs_the_password_only_when_the_login_is_over(string refresh, int passwords)
    {
        using var stage = new Stage();
        stage.Gateway.Target = stage.Server("game-server-0");
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);
        await stage.Login.LogInAsync(Cancellation);
        (stage.Gateway.Token, stage.Gateway.Refresh) = ("token-2", refresh);
        var ticket = await stage.Login.RequestTicketAsync(Direct, Cancellation);
        Assert.Equal("game-server-0", ticket.Server);
        Assert.NotEmpty(ticket.Ticket);
        Assert.Equal(passwords, stage.Gateway.Passwords);
    }

    [Fact]
    public async Task Who_logs_out_leaves_no_login_behind()
    {
        using var stage = new Stage();
        stage.Gateway.Target = stage.Server("game-server-0");
        await stage.Login.LogOutAsync(Cancellation);
        Assert.Equal("", stage.Gateway.LoggedOut);

        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);
        await stage.Login.LogInAsync(Cancellation);
        await stage.Login.LogOutAsync(Cancellation);
        Assert.Equal("""{"refresh":"refresh-1"}""", stage.Gateway.LoggedOut);
        await stage.Login.RequestTicketAsync(Direct, Cancellation);
        Assert.Equal(2, stage.Gateway.Passwords);
    }

    [Theory]
    [InlineData("not json")]
    [InlineData("null")]
    [InlineData("{}")]
    [InlineData("""{"server":"s","host":"h","port":70000,"ticket":"AQID","expires":"2026-01-01T00:00:00Z","player":"0000000000000001"}""")]
    [InlineData("""{"server":"s","host":"h","port":7777,"ticket":"%%%","expires":"2026-01-01T00:00:00Z","player":"0000000000000001"}""")]
    [InlineData("""{"server":"s","host":"h","port":7777,"ticket":"AQID","expires":"2026-01-01T00:00:00Z","player":"0"}""")]
    [InlineData("""{"server":"s","host":"h","port":7777,"ticket":"AQID","secret":"AQID","expires":"2026-01-01T00:00:00Z","player":"0000000000000001"}""")]
    [InlineData("""
        {"server":"s","host":"h","port":7777,"ticket":"AQID","secret":"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=","expires":"2026-01-01T00:00:00Z",
         "player":"0000000000000001","relay":{"host":"h","port":7770,"pass":"AQID"}}
        """)]
    public async Task An_answer_that_is_no_ticket_is_an_error_and_no_crash(string body)
    {
        using var stage = new Stage();
        stage.Gateway.Target = stage.Server("game-server-0");
        stage.Gateway.TicketBody = body;
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);
        var failure = await Assert.ThrowsAsync<GatewayException>(() => stage.Login.RequestTicketAsync(Direct, Cancellation));
        Assert.Equal(GatewayFailure.Malformed, failure.Failure);
    }

    [Theory]
    [InlineData("", 0)]
    [InlineData(""","liteNetLibPort":7778""", 7778)]
    public async Task A_ticket_has_the_LiteNetLib_port_if_the_gateway_names_one(string field, int port)
    {
        using var stage = new Stage();
        stage.Gateway.Target = stage.Server("game-server-0");
        stage.Gateway.TicketBody = $$"""
            {"server":"s","host":"h","port":7777,"ticket":"AQID","secret":"AAECAwQFBgcICQoLDA0ODxAREhMUFRYXGBkaGxwdHh8=","player":"0000000000000001"{{field}}}
            """;
        await stage.GatewayClient.CreateAccountAsync("ada", "a long password", Cancellation);
        Assert.Equal(port, (await stage.Login.RequestTicketAsync(Direct, Cancellation)).LiteNetLibPort);
    }

    [Fact]
    public async Task A_gateway_that_is_not_there_is_unreachable()
    {
        using var probe = new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp);
        probe.Bind(new IPEndPoint(IPAddress.Loopback, 0));
        using var gateway = new GatewayClient(new Uri($"http://127.0.0.1:{((IPEndPoint)probe.LocalEndPoint!).Port}"));
        var failure = await Assert.ThrowsAsync<GatewayException>(() => gateway.LogInAsync("ada", "a long password", Cancellation));
        Assert.Equal(GatewayFailure.Unreachable, failure.Failure);
    }
}
