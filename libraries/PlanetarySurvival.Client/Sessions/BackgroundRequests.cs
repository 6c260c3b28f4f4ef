using System.Diagnostics;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client.Sessions;

/// <summary>Runs a client's gateway requests on the thread pool.</summary>
internal sealed class BackgroundRequests(PlayerLogin login, GameClientOptions options) : IGatewayRequests
{
    private static readonly TimeSpan TicketWaitMax = TimeSpan.FromSeconds(2);

    private readonly Guid _client = Guid.NewGuid();

    public string PlayerName => login.Name;

    public Task<FoundServer> FindServerAsync(TicketRequest wanted, CancellationToken cancellation) =>
        Task.Run(() => FindAsync(wanted with { Client = _client }, cancellation), CancellationToken.None);

    public Task<string?> GetGameNameAsync() => Task.Run(() => login.GetGameNameAsync());

    public Task<Dictionary<PlayerId, string>> GetNamesAsync(PlayerId[] players, CancellationToken cancellation) =>
        Task.Run(() => login.GetNamesAsync(players, cancellation), cancellation);

    private async Task<FoundServer> FindAsync(TicketRequest wanted, CancellationToken cancellation)
    {
        var warmUp = WarmUp.Done;

        // Before the first ticket, which would take the player over from another device. A queued client has passed already.
        if (options is { RequireMatchingGame: true, Game: { } game } && wanted is { Resume: null, QueuePass: null }
            && GameMatch.Compare(game, await login.GetGameAsync(cancellation).ConfigureAwait(false)) is { } difference)
            throw new GatewayException(GatewayFailure.Refused, difference) { IsOtherGame = true };

        var ticket = await login.RequestTicketAsync(wanted, cancellation).ConfigureAwait(false);
        var issued = Stopwatch.GetTimestamp();
        var planet = ticket.Planet is { } own ? await login.GetPlanetAsync(own, cancellation).ConfigureAwait(false) : null;

        // A ticket expires within seconds.
        if (planet is not null && Stopwatch.GetElapsedTime(issued) > TicketWaitMax)
            return await FindAsync(wanted with { Resume = ticket.Session }, cancellation).ConfigureAwait(false);

        await warmUp.ConfigureAwait(false);
        return await LocateAsync(ticket, cancellation).ConfigureAwait(false) with { Planet = planet };
    }

    private async Task<FoundServer> LocateAsync(GameTicket ticket, CancellationToken cancellation)
    {
        var port = options.Transport == GameTransport.LiteNetLib ? ticket.LiteNetLibPort : ticket.Port;
        if (port == 0)
        {
            throw new GatewayException(
                GatewayFailure.Refused, "The mesh does not offer the LiteNetLib transport: Endpoints:LiteNetLibOffset is not set.");
        }

        var addresses = await HostAddress.ResolveAsync(ticket.Relay?.Host ?? ticket.Host, options, cancellation).ConfigureAwait(false);
        if (addresses.Length == 0)
            return new FoundServer(ticket, null, null);
        if (ticket.Relay is not { } relay)
            return new FoundServer(ticket, ServerPlace.Direct(ticket.Server, ticket.Host, port, addresses), null);

        var entrance = new RelayEntrance(relay.Host, relay.Port, addresses, relay.Pass);
        return new FoundServer(ticket, ServerPlace.Relayed(ticket.Server, ticket.Host, port, entrance, options.Transport), entrance);
    }
}
