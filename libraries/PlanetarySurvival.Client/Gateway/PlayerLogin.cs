using System.Net;
using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

/// <summary>
/// One player's login, and the gateway requests that need it. It logs in when needed and refreshes the session for as long as the gateway allows. Failures
/// throw <see cref="GatewayException"/>. Thread-safe.
/// </summary>
public sealed partial class PlayerLogin(GatewayClient gateway, string name, string password, TimeProvider? time = null)
{
    // For one request. A sleep can outlast even the access token that was renewed for it.
    private const int RenewalsMax = 2;

    // A session that is about to end is renewed before it is shown, rather than refused and asked for again.
    private static readonly TimeSpan RenewBefore = TimeSpan.FromSeconds(10);

    private readonly TimeProvider _time = time ?? TimeProvider.System;

    // Guards the fields below: concurrent renewals would look like two holders of one token.
    private readonly SemaphoreSlim _turn = new(1);
    private string? _password = password;
    private volatile GatewaySession? _session;

    // The new password of a change that the gateway has not confirmed. It may have either one.
    private string? _proposedPassword;

    // The token of a logout that the gateway has not confirmed.
    private string? _unrevoked;

    /// <summary>
    /// Raised with each new <see cref="RefreshToken"/>, which changes before and after each renewal, and with null when the login has
    /// ended. Store it before the handler returns: a use of an earlier one ends the login. The handler runs on the thread pool and must
    /// not wait for another call of this login.
    /// </summary>
    public event Action<string?>? RefreshTokenChanged;

    /// <summary>The player's name.</summary>
    public string Name { get; } = name.Trim();

    /// <summary>The secret for <see cref="FromRefreshToken"/>, valid until 30 days after the password was entered; null if not logged in.</summary>
    public string? RefreshToken => _session?.Stored;

    /// <summary>
    /// For a handler of <see cref="RefreshTokenChanged"/> that only queues the token: completes once it is stored. Until then, nothing
    /// is sent that would invalidate the token which the device still has.
    /// </summary>
    internal Task TokenStored { get; set; } = Task.CompletedTask;

    /// <summary>Continues an earlier login without the password. If it has ended, requests fail with <see cref="GatewayFailure.Unauthorized"/>.</summary>
    /// <param name="gateway">The gateway.</param>
    /// <param name="name">The player's name.</param>
    /// <param name="refreshToken">The last token from <see cref="RefreshTokenChanged"/>.</param>
    /// <param name="time">The clock, for tests; null for the system clock.</param>
    public static PlayerLogin FromRefreshToken(GatewayClient gateway, string name, string refreshToken, TimeProvider? time = null)
    {
        ArgumentException.ThrowIfNullOrWhiteSpace(refreshToken);
        return new PlayerLogin(gateway, name, "", time) { _password = null, _session = GatewaySession.OfStored(refreshToken.Trim()) };
    }

    /// <summary>Logs in now, so that a wrong password or an ended login throws immediately. Otherwise the first request logs in.</summary>
    public Task LogInAsync(CancellationToken cancellation = default) => ReplaceSessionAsync(
        async () => _password is null
            ? await RenewAsync(cancellation).ConfigureAwait(false)
            : await AuthenticateAsync(cancellation).ConfigureAwait(false),
        cancellation);

    /// <summary>
    /// Discards the session and revokes its refresh token at the gateway. Other devices stay logged in. The next request logs in again, if this login has a
    /// password or a provider. After a failure, call it again.
    /// </summary>
    public Task LogOutAsync(CancellationToken cancellation = default) => ReplaceSessionAsync(async () =>
    {
        _unrevoked = _session?.Refresh ?? _unrevoked;
        Keep(null);
        if (_unrevoked is not null)
            await gateway.LogOutAsync(_unrevoked, cancellation).ConfigureAwait(false);
        _unrevoked = null;
        return null;
    }, cancellation);

    /// <summary>
    /// Changes the password, which ends the player's logins on all other devices. A wrong old password is
    /// <see cref="GatewayFailure.Unauthorized"/>, and an unacceptable new one <see cref="GatewayFailure.Refused"/>. After
    /// <see cref="GatewayException.Transient"/> failures, either password may be the valid one; this login goes on in both cases.
    /// </summary>
    public Task ChangePasswordAsync(string oldPassword, string newPassword, CancellationToken cancellation = default) =>
        ChangeCredentialsAsync(HttpMethod.Put, "password", oldPassword, newPassword, cancellation);

    /// <summary>Returns the names of the player's friends, who may use the player's structures.</summary>
    public async Task<IReadOnlyList<string>> GetFriendsAsync(CancellationToken cancellation = default) =>
        [.. (await GetFriendDetailsAsync(cancellation).ConfigureAwait(false)).Select(friend => friend.Name)];

    /// <summary>Returns the player's friends with their ids, and who of them is online.</summary>
    public Task<IReadOnlyList<Friend>> GetFriendDetailsAsync(CancellationToken cancellation = default) =>
        AskAsync(session => gateway.GetFriendsAsync(session, cancellation), cancellation);

    /// <summary>Adds a friend. Returns false if no other player has that name. More than 100 friends are <see cref="GatewayFailure.Refused"/>.</summary>
    public Task<bool> AddFriendAsync(string friend, CancellationToken cancellation = default) =>
        AskAsync(session => gateway.ChangeListAsync(session, HttpMethod.Put, "friends", friend, cancellation), cancellation);

    /// <summary>Removes a friend. Returns false if the player has no friend of that name.</summary>
    public Task<bool> RemoveFriendAsync(string friend, CancellationToken cancellation = default) =>
        AskAsync(session => gateway.ChangeListAsync(session, HttpMethod.Delete, "friends", friend, cancellation), cancellation);

    /// <summary>Returns the names of the players whose chat this player does not receive.</summary>
    public Task<IReadOnlyList<string>> GetBlockedAsync(CancellationToken cancellation = default) =>
        AskAsync(session => gateway.GetBlocksAsync(session, cancellation), cancellation);

    /// <summary>
    /// Blocks a player's chat and voice. Returns false if no other player has that name. A full list is
    /// <see cref="GatewayFailure.Refused"/>.
    /// </summary>
    public Task<bool> BlockAsync(string player, CancellationToken cancellation = default) =>
        AskAsync(session => gateway.ChangeListAsync(session, HttpMethod.Put, "blocks", player, cancellation), cancellation);

    /// <summary>Ends a block. Returns false if no player of that name is blocked.</summary>
    public Task<bool> UnblockAsync(string player, CancellationToken cancellation = default) =>
        AskAsync(session => gateway.ChangeListAsync(session, HttpMethod.Delete, "blocks", player, cancellation), cancellation);

    /// <summary>
    /// Asks for the player to be moved to a spawn point after a delay; the move raises <see cref="GameClient.Teleported"/>. Asking again before the move
    /// returns the time left. The cool-down afterwards is a result, not an exception.
    /// </summary>
    public Task<SpawnReturn> ReturnToSpawnAsync(CancellationToken cancellation = default) =>
        AskAsync(session => gateway.ReturnToSpawnAsync(session, cancellation), cancellation);

    /// <summary>Returns the players with the most experience, highest first.</summary>
    /// <param name="top">How many, 1 to 100; other values are <see cref="GatewayFailure.Refused"/>.</param>
    /// <param name="cancellation">Cancels the request.</param>
    public Task<IReadOnlyList<RankedPlayer>> GetLeaderboardAsync(int top = 10, CancellationToken cancellation = default) =>
        AskAsync(session => gateway.GetLeaderboardAsync(session, top, cancellation), cancellation);

    internal Task<Dictionary<PlayerId, string>> GetNamesAsync(PlayerId[] players, CancellationToken cancellation) =>
        AskAsync(session => gateway.GetNamesAsync(session, players, cancellation), cancellation);

    internal Task<string?> GetGameNameAsync(CancellationToken cancellation = default) =>
        AskAsync(session => gateway.GetGameNameAsync(session, cancellation), cancellation);

    internal Task<GameAnswer> GetGameAsync(CancellationToken cancellation) =>
        AskAsync(session => gateway.GetGameAsync(session, cancellation), cancellation);

    internal Task<World.Planet> GetPlanetAsync(PlanetAnswer planet, CancellationToken cancellation) => gateway.Planet.GetAsync(
        planet, part => AskAsync(session => gateway.GetPlanetPartAsync(session, planet.Id, part, cancellation), cancellation),
        cancellation);

    internal Task<GameTicket> RequestTicketAsync(TicketRequest wanted, CancellationToken cancellation = default) =>
        AskAsync(session => gateway.RequestTicketAsync(session, wanted, cancellation), cancellation);

    private async Task<T> AskAsync<T>(Func<GatewaySession, Task<T>> request, CancellationToken cancellation)
    {
        var session = _session;
        var needsRenewal = session is null || session.Expires - RenewBefore <= _time.GetUtcNow();
        for (var renewals = 0; ; needsRenewal = true)
        {
            if (needsRenewal)
            {
                session = await ReplaceSessionAsync(
                    async () => _session is { Retry: null } newer && newer != session
                        ? newer
                        : await RenewAsync(cancellation).ConfigureAwait(false),
                    cancellation).ConfigureAwait(false);
                renewals++;
            }

            try
            {
                return await request(session!).ConfigureAwait(false);
            }
            catch (GatewayException exception) when (exception.Status == HttpStatusCode.Unauthorized && renewals < RenewalsMax)
            {
                // The access token has ended: its login has, the gateways have new keys, or the device has slept since it was issued.
            }
        }
    }

    private async Task<GatewaySession?> ReplaceSessionAsync(Func<Task<GatewaySession?>> next, CancellationToken cancellation)
    {
        await _turn.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            Keep(await next().ConfigureAwait(false));
            return _session;
        }
        finally
        {
            _turn.Release();
        }
    }

    private async Task<GatewaySession> RenewAsync(CancellationToken cancellation)
    {
        if (_session is { Refresh: { } refresh } session)
        {
            // The game stores the random value first, so that it can repeat the request even if it is killed.
            var retry = session.Retry ?? Convert.ToHexString(RandomNumberGenerator.GetBytes(16));
            Keep(session with { Retry = retry });
            await TokenStored.WaitAsync(cancellation).ConfigureAwait(false);
            try
            {
                return await gateway.RefreshAsync(refresh, retry, cancellation).ConfigureAwait(false);
            }
            catch (GatewayException exception) when (exception.Status == HttpStatusCode.Unauthorized)
            {
                // That login is over: the password or a new proof begins another one.
                Keep(null);
            }
        }

        return await AuthenticateAsync(cancellation).ConfigureAwait(false);
    }

    private async Task<GatewaySession> AuthenticateAsync(CancellationToken cancellation)
    {
        if (_password is not null)
        {
            try
            {
                return await gateway.LogInAsync(Name, _password, cancellation).ConfigureAwait(false);
            }
            catch (GatewayException exception) when (exception.Status == HttpStatusCode.Unauthorized && _proposedPassword is not null)
            {
                _password = _proposedPassword;
                _proposedPassword = null;
                return await gateway.LogInAsync(Name, _password, cancellation).ConfigureAwait(false);
            }
        }

        if (_prove is null)
            throw Denied($"The stored login of {Name} has expired or was revoked. Log in again.");

        // The device's user may have changed, and a running game must not continue as somebody else.
        var (session, provider) = await PresentProofAsync(gateway, _prove, null, create: false, _time, cancellation).ConfigureAwait(false);
        return session is not null && session.Name == Name ? session : throw Denied($"This {provider} identity is not linked to {Name}.");
    }

    private static GatewayException Denied(string message) => new(GatewayFailure.Unauthorized, message) { Status = HttpStatusCode.Unauthorized };

    private void Keep(GatewaySession? session)
    {
        var before = RefreshToken;
        _session = session;
        if (RefreshToken != before)
            RefreshTokenChanged?.Invoke(RefreshToken);
    }
}
