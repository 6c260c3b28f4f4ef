using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Client;

/// <summary>What lets a client in at one game server, once, within seconds. The ticket itself is sealed.</summary>
/// <param name="Server">The server's name.</param>
/// <param name="Host">Its name or address.</param>
/// <param name="Port">Its UDP port.</param>
/// <param name="Ticket">To be shown as it is.</param>
/// <param name="Secret">Of the ticket: never shown, the connection is sealed with what comes of it.</param>
/// <param name="Expires">Until when it is good.</param>
/// <param name="Session">Counts the player's logins: servers send connections of an older one away.</param>
/// <param name="Player">Whom it lets in.</param>
/// <param name="Relay">Through whom; null if the client connects to the server itself.</param>
internal sealed record GameTicket(
    string Server, string Host, ushort Port, byte[] Ticket, TicketSecret Secret, DateTimeOffset Expires, ulong Session, PlayerId Player,
    RelayTicket? Relay = null)
{
    /// <summary>The server's UDP port for LiteNetLib; 0 if it has none.</summary>
    public ushort LiteNetLibPort { get; init; }

    /// <summary>What to download before connecting; null for the standard planet.</summary>
    public PlanetAnswer? Planet { get; init; }
}

/// <summary>The way through a relay.</summary>
/// <param name="Host">Its name or address.</param>
/// <param name="Port">Its UDP port.</param>
/// <param name="Pass">To be shown with each datagram.</param>
internal sealed record RelayTicket(string Host, ushort Port, RelayPass Pass);
