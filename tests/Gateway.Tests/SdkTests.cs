using System.Net;
using System.Net.NetworkInformation;
using System.Net.Sockets;
using System.Security.Authentication;
using PlanetarySurvival.Client;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>The client SDK against a real gateway.</summary>
public sealed class SdkTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>, IDisposable
{
    private const string Password = GatewayUnderTest.Password;

    private GatewayClient? _gateway;

    private GatewayClient Gateway => _gateway ??= new GatewayClient(fixture.Gateway.Client.BaseAddress!);

    public void Dispose() => _gateway?.Dispose();

    [Fact]
    public async Task A_stored_refresh_token_logs_in_until_the_player_logs_out()
    {
        var first = await RegisterAsync();
        var stored = new List<string?>();
        first.RefreshTokenChanged += stored.Add;
        await first.LogInAsync();

        var second = PlayerLogin.FromRefreshToken(Gateway, first.Name, stored[^1]!);
        second.RefreshTokenChanged += stored.Add;
        await Task.WhenAll(Enumerable.Range(0, 4).Select(_ => second.GetFriendsAsync()));
        Assert.Equal([first.RefreshToken, stored[1], second.RefreshToken], stored);
        Assert.Distinct(stored);

        await second.LogOutAsync();
        Assert.Null(stored[^1]);
        var ended = PlayerLogin.FromRefreshToken(Gateway, first.Name, stored[2]!);
        var failure = await Assert.ThrowsAsync<GatewayException>(() => ended.LogInAsync());
        Assert.Equal((GatewayFailure.Unauthorized, null), (failure.Failure, ended.RefreshToken));
        Assert.Contains("expired or was revoked", failure.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_password_change_ends_other_logins_and_keeps_this_one()
    {
        var login = await RegisterAsync();
        await login.LogInAsync();
        var before = login.RefreshToken!;
        var wrong = await Assert.ThrowsAsync<GatewayException>(() => login.ChangePasswordAsync("not the password", "another password"));
        var weak = await Assert.ThrowsAsync<GatewayException>(() => login.ChangePasswordAsync(Password, "short"));
        Assert.Equal((GatewayFailure.Unauthorized, GatewayFailure.Refused, before), (wrong.Failure, weak.Failure, login.RefreshToken));
        await PlayerLogin.FromRefreshToken(Gateway, login.Name, before).LogInAsync();
        var elsewhere = new PlayerLogin(Gateway, login.Name, Password);
        await elsewhere.LogInAsync();

        await login.ChangePasswordAsync(Password, "another password");

        foreach (var ended in (string[])[before, elsewhere.RefreshToken!])
            await Assert.ThrowsAsync<GatewayException>(() => PlayerLogin.FromRefreshToken(Gateway, login.Name, ended).LogInAsync());
        await PlayerLogin.FromRefreshToken(Gateway, login.Name, login.RefreshToken!).LogInAsync();
        await login.LogInAsync();
    }

    [Fact]
    public async Task Friends_are_added_listed_and_removed()
    {
        var (me, other) = (await RegisterAsync(), await RegisterAsync());
        Assert.True(await me.AddFriendAsync(other.Name));
        Assert.False(await me.AddFriendAsync("no such/player?"));
        Assert.Equal([other.Name], await me.GetFriendsAsync());
        Assert.True(await me.RemoveFriendAsync(other.Name));
        Assert.False(await me.RemoveFriendAsync(other.Name));
    }

    [Fact]
    public async Task The_leaderboard_has_names_and_experience()
    {
        var name = fixture.NewName();
        var (player, _) = await fixture.Gateway.LogInAsync(name);
        var login = new PlayerLogin(Gateway, name, Password);
        await fixture.SaveAsync(player, Contracts.Space.RegionId.At(default));
        await fixture.ExecuteAsync($"UPDATE players SET experience = 2000000000 WHERE player = {Convert.ToInt64(player, 16)}");
        try
        {
            await Wait.UntilAsync(async () => await login.GetLeaderboardAsync(1) is [var best] && best == new RankedPlayer(name, 2_000_000_000), "it leads");
        }
        finally
        {
            await fixture.ExecuteAsync($"DELETE FROM players WHERE player = {Convert.ToInt64(player, 16)}");
        }

        Assert.Contains("1 to 100", (await Assert.ThrowsAsync<GatewayException>(() => login.GetLeaderboardAsync(0))).Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Names_are_shown_to_players_who_know_the_ids()
    {
        var name = fixture.NewName();
        var (player, token) = await fixture.Gateway.LogInAsync(name);
        var id = new PlayerId(Convert.ToUInt64(player, 16));
        PlayerId[] hundred = [id, .. Enumerable.Range(1, 99).Select(unknown => new PlayerId((ulong)unknown))];

        Assert.Equal(new Dictionary<PlayerId, string> { [id] = name }, await (await RegisterAsync()).GetNamesAsync(hundred, default));
        using var stranger = await fixture.Gateway.SendAsync(HttpMethod.Get, $"/v1/names?players={id}", null, token: null);
        Assert.Equal(HttpStatusCode.Unauthorized, stranger.StatusCode);
        foreach (var query in (string[])["", "?players=ada", $"?players={id},", $"?players={id},{string.Join(',', hundred)}"])
        {
            using var answer = await fixture.Gateway.SendAsync(HttpMethod.Get, $"/v1/names{query}", null, token);
            Assert.Equal(HttpStatusCode.BadRequest, answer.StatusCode);
        }
    }

    [Fact]
    public async Task A_ban_is_told_apart_from_a_wrong_password()
    {
        var name = fixture.NewName();
        var (player, _) = await fixture.Gateway.LogInAsync(name);
        await fixture.ExecuteAsync($"INSERT INTO bans VALUES ({Convert.ToInt64(player, 16)}, now() + INTERVAL '1 hour', 'griefing')");
        try
        {
            var ban = await FailureAsync(Password);
            Assert.Equal(ProblemReason.Banned, ban.Reason);
            Assert.Matches("^You are banned until .* UTC: griefing$", ban.Text);
            Assert.Equal(ProblemReason.WrongPassword, (await FailureAsync("not the password")).Reason);
        }
        finally
        {
            await fixture.ExecuteAsync($"DELETE FROM bans WHERE player = {Convert.ToInt64(player, 16)}");
        }

        async Task<ClientProblem> FailureAsync(string password)
        {
            using var client = new GameClient(new PlayerLogin(Gateway, name, password));
            client.Connect();
            await Wait.UntilAsync(() =>
            {
                client.Poll();
                return client.State == ClientState.Failed;
            }, "the client gives up");
            return client.Problem;
        }
    }

    [Theory]
    [InlineData("{0} ")]
    [InlineData("\u00A0{0}\r\n")]
    public async Task White_space_that_a_keyboard_adds_to_a_name_is_ignored(string form)
    {
        var name = fixture.NewName();
        var typed = form.Replace("{0}", name, StringComparison.Ordinal);
        var friend = await RegisterAsync();

        Assert.True(await Gateway.CreateAccountAsync(typed, Password));
        Assert.Equal(name, (await Gateway.LogInAsync(typed, Password)).Name);
        Assert.True(await friend.AddFriendAsync(typed));
        Assert.True(await friend.RemoveFriendAsync(typed));
    }

    [Fact]
    public async Task A_game_without_TLS_1_3_is_told_the_setting_that_lets_it_in()
    {
        const string setting = "Endpoints__TlsVersionMin";
        var refused = await Assert.ThrowsAsync<GatewayException>(() => RegisterOverTls12Async([], trusts: true));
        var distrusted = await Assert.ThrowsAsync<GatewayException>(() => RegisterOverTls12Async(new() { [setting] = "1.2" }, trusts: false));

        Assert.Contains("This system has only TLS 1.2, and a gateway requires TLS 1.3 unless its operator sets Endpoints:TlsVersionMin", refused.Message);
        Assert.Contains("reached: The TLS handshake failed: The remote certificate", distrusted.Message);
        Assert.True(await RegisterOverTls12Async(new() { [setting] = "1.2" }, trusts: true));

        async Task<bool> RegisterOverTls12Async(Dictionary<string, string> settings, bool trusts)
        {
            var port = settings["Endpoints__Https"] = $"{FreePorts.Next()}";
            await using var gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, settings);
            using var client = new GatewayClient(new Uri($"https://127.0.0.1:{port}"), new SocketsHttpHandler
            {
                SslOptions = { EnabledSslProtocols = SslProtocols.Tls12, RemoteCertificateValidationCallback = (_, _, _, _) => trusts },
            });
            return await client.CreateAccountAsync(fixture.NewName(), Password);
        }
    }

    [Fact]
    public async Task Localhost_is_tried_over_IPv4_first()
    {
        // Like a closed port on Windows, this one keeps a client waiting.
        var hasIPv6 = IPGlobalProperties.GetIPGlobalProperties().GetUnicastAddresses().Any(own => own.Address.Equals(IPAddress.IPv6Loopback));
        using var silent = hasIPv6 ? new TcpListener(IPAddress.IPv6Loopback, fixture.Gateway.Http) : null;
        silent?.Start();
        using var client = new GatewayClient(new Uri($"http://localhost:{fixture.Gateway.Http}"));

        Assert.True(await client.CreateAccountAsync(fixture.NewName(), Password));
    }

    private async Task<PlayerLogin> RegisterAsync()
    {
        var name = fixture.NewName();
        Assert.True(await Gateway.CreateAccountAsync(name, Password));
        return new PlayerLogin(Gateway, name, Password);
    }
}
