namespace PlanetarySurvival.Client;

/// <summary>
/// One player's login. It logs in, refreshes the session for as long as the gateway allows, and requests tickets. Use it for one request at a time.
/// </summary>
public sealed class PlayerLogin(GatewayClient gateway, string name, string password, TimeProvider? time = null)
{
    // A session that is about to end is renewed before it is shown, rather than refused and asked for again.
    private static readonly TimeSpan RenewBefore = TimeSpan.FromSeconds(10);

    private readonly TimeProvider _time = time ?? TimeProvider.System;
    private GatewaySession? _session;

    /// <summary>The player's name.</summary>
    public string Name { get; } = name;

    /// <summary>Logs in now, so that a wrong password throws <see cref="GatewayException"/> immediately. Otherwise the first ticket request logs in.</summary>
    public async Task LogInAsync(CancellationToken cancellation = default) =>
        _session = await gateway.LogInAsync(Name, password, cancellation).ConfigureAwait(false);

    /// <summary>
    /// Discards the session and revokes its refresh token at the gateway. Other devices stay logged in. The next ticket request logs in with the password
    /// again.
    /// </summary>
    public async Task LogOutAsync(CancellationToken cancellation = default)
    {
        var refresh = _session?.Refresh;
        _session = null;
        if (refresh is not null)
            await gateway.LogOutAsync(refresh, cancellation).ConfigureAwait(false);
    }

    /// <summary>Asks for a ticket, logging in first where that is needed. Fails with <see cref="GatewayException"/>.</summary>
    internal async Task<GameTicket> RequestTicketAsync(TicketRequest wanted, CancellationToken cancellation = default)
    {
        if (_session is { } known && known.Expires - RenewBefore > _time.GetUtcNow())
        {
            try
            {
                return await gateway.RequestTicketAsync(known, wanted, cancellation).ConfigureAwait(false);
            }
            catch (GatewayException exception) when (exception.Failure == GatewayFailure.Unauthorized)
            {
                // The token ended early (the gateways have new keys): what follows decides whether the player may come in.
            }
        }

        var session = await RenewAsync(cancellation).ConfigureAwait(false);
        _session = session;
        return await gateway.RequestTicketAsync(session, wanted, cancellation).ConfigureAwait(false);
    }

    private async Task<GatewaySession> RenewAsync(CancellationToken cancellation)
    {
        if (_session?.Refresh is { } refresh)
        {
            try
            {
                return await gateway.RefreshAsync(refresh, cancellation).ConfigureAwait(false);
            }
            catch (GatewayException exception) when (exception.Failure == GatewayFailure.Unauthorized)
            {
                // That login is over: the password begins another one.
                _session = null;
            }
        }

        return await gateway.LogInAsync(Name, password, cancellation).ConfigureAwait(false);
    }
}
