using System.Net;
using Microsoft.Extensions.Time.Testing;
using PlanetarySurvival.Client;
using PlanetarySurvival.Gateway.Tests.SignIn;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>The SDK against a real gateway, on a device that sleeps or is killed at any request.</summary>
public sealed class LostResponseTests(GatewayFixture fixture) : IClassFixture<GatewayFixture>, IAsyncLifetime
{
    private const string Password = GatewayUnderTest.Password;
    private const string NewPassword = "another horse, another battery";

    private readonly FakeStores _stores = new();
    private readonly Network _network = new();
    private GatewayUnderTest _gateway = null!;
    private GatewayClient _client = null!;

    public async ValueTask InitializeAsync()
    {
        _gateway = await GatewayUnderTest.StartAsync(fixture.Mesh, fixture.Database, await _stores.StartAsync());
        _client = new GatewayClient(_gateway.Client.BaseAddress!, _network);
    }

    public async ValueTask DisposeAsync()
    {
        _client?.Dispose();
        _network.Dispose();
        await (_gateway?.DisposeAsync() ?? default);
        await _stores.DisposeAsync();
    }

    [Theory]
    [Trait("Tier", "2")]
    [InlineData(false)]
    [InlineData(true)]
    public async Task Whichever_response_is_lost_the_device_goes_on_after_a_day(bool isKilled)
    {
        for (var lost = 1; ; lost++)
        {
            var first = await RegisterAsync();
            await first.LinkAsync(_stores.Prove("meta", (ulong)(isKilled ? 100 + lost : lost)));
            var stored = first.RefreshToken;
            var login = PlayerLogin.FromRefreshToken(_client, first.Name, stored!);
            login.RefreshTokenChanged += token => stored = token;
            var requests = 0;
            _network.LosesResponse = _ => ++requests == lost;

            var failure = await Record.ExceptionAsync(async () =>
            {
                await login.LogInAsync();
                await login.ChangePasswordAsync(Password, NewPassword);
                await login.UnlinkAsync("meta");
            });
            _network.LosesResponse = _ => false;
            Assert.True(failure is null or GatewayException { Transient: true }, $"Response {lost}: {failure}");
            await fixture.ExecuteAsync("UPDATE logins SET renewed_at = renewed_at - INTERVAL '1 day'");

            var later = isKilled ? PlayerLogin.FromRefreshToken(_client, first.Name, stored!) : login;
            Assert.Null(await Record.ExceptionAsync(() => later.LogInAsync()) is { } ended ? $"Response {lost}: {ended}" : null);
            if (requests < lost)
                return;
        }
    }

    [Fact]
    public async Task A_killed_game_repeats_its_renewal_but_a_copy_from_before_the_renewal_cannot()
    {
        var first = await RegisterAsync();
        var stored = first.RefreshToken;
        var killed = PlayerLogin.FromRefreshToken(_client, first.Name, stored!);
        killed.RefreshTokenChanged += token => stored = token;
        _network.LosesResponse = _ => true;
        await Assert.ThrowsAsync<GatewayException>(() => killed.LogInAsync());
        _network.LosesResponse = _ => false;
        await fixture.ExecuteAsync("UPDATE logins SET renewed_at = renewed_at - INTERVAL '1 day'");

        await PlayerLogin.FromRefreshToken(_client, first.Name, stored!).LogInAsync();

        var thief = PlayerLogin.FromRefreshToken(_client, first.Name, first.RefreshToken!);
        Assert.Equal(HttpStatusCode.Unauthorized, (await Assert.ThrowsAsync<GatewayException>(() => thief.LogInAsync())).Status);
    }

    [Fact]
    public async Task A_logout_whose_request_was_lost_can_be_repeated()
    {
        var login = await RegisterAsync();
        var copy = PlayerLogin.FromRefreshToken(_client, login.Name, login.RefreshToken!);
        _network.Before = _ => throw new HttpRequestException("The request was lost.");
        await Assert.ThrowsAsync<GatewayException>(() => login.LogOutAsync());
        _network.Before = _ => Task.CompletedTask;

        await login.LogOutAsync();

        await Assert.ThrowsAsync<GatewayException>(() => copy.LogInAsync());
    }

    [Fact]
    public async Task An_access_token_that_ends_between_its_renewal_and_its_use_is_renewed_again_but_not_for_ever()
    {
        var first = await RegisterAsync();
        var login = PlayerLogin.FromRefreshToken(_client, first.Name, first.RefreshToken!);
        var ended = 1;
        _network.Before = request =>
        {
            if (request.Headers.Authorization is not null && ended-- > 0)
                request.Headers.Authorization = new("Bearer", "ended");
            return Task.CompletedTask;
        };

        Assert.Empty(await login.GetFriendsAsync());
        ended = int.MaxValue;
        Assert.Equal(HttpStatusCode.Unauthorized, (await Assert.ThrowsAsync<GatewayException>(() => login.GetFriendsAsync())).Status);
    }

    [Fact]
    public async Task A_proof_that_has_expired_during_a_sleep_is_replaced()
    {
        var clock = new FakeTimeProvider();
        var proofs = new Queue<IdentityProof>([IdentityProof.Meta(1000, "expired"), _stores.Prove("meta", 1000)]);

        var login = await PlayerLogin.BeginAsync(_client, ProveAsync, name: null, create: true, clock, default);

        Assert.NotNull(login?.RefreshToken);

        Task<IdentityProof> ProveAsync(CancellationToken cancellation)
        {
            clock.Advance(TimeSpan.FromHours(1));
            return Task.FromResult(proofs.Dequeue());
        }
    }

    private async Task<PlayerLogin> RegisterAsync()
    {
        var login = new PlayerLogin(_client, fixture.NewName(), Password);
        Assert.True(await _client.CreateAccountAsync(login.Name, Password));
        await login.LogInAsync();
        return login;
    }

    private sealed class Network() : DelegatingHandler(new SocketsHttpHandler())
    {
        public Func<HttpRequestMessage, Task> Before { get; set; } = _ => Task.CompletedTask;

        public Func<HttpRequestMessage, bool> LosesResponse { get; set; } = _ => false;

        protected override async Task<HttpResponseMessage> SendAsync(HttpRequestMessage request, CancellationToken cancellationToken)
        {
            await Before(request);
            var response = await base.SendAsync(request, cancellationToken);
            if (!LosesResponse(request))
                return response;

            response.Dispose();
            throw new HttpRequestException("The response was lost.");
        }
    }
}
