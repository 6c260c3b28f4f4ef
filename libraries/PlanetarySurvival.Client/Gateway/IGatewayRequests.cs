using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

/// <summary>
/// The requests that a <see cref="GameClient"/> makes of the gateway. No call blocks: the client polls the task, which may fail with a
/// <see cref="GatewayException"/>.
/// </summary>
internal interface IGatewayRequests
{
    string PlayerName { get; }

    Task<FoundServer> FindServerAsync(TicketRequest wanted, CancellationToken cancellation);

    Task<string?> GetGameNameAsync();

    Task<Dictionary<PlayerId, string>> GetNamesAsync(PlayerId[] players, CancellationToken cancellation);
}

/// <summary>A ticket, where to present it (null if the host has no address), and the relay that it names.</summary>
internal sealed record FoundServer(GameTicket Ticket, ServerPlace? Place, RelayEntrance? Relay)
{
    /// <summary>The game's own planet; null for the standard one.</summary>
    public World.Planet? Planet { get; init; }
}
