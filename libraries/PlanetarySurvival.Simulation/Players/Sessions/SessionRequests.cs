namespace PlanetarySurvival.Simulation.Players;

/// <summary>Close a client's connection, with the reason as its last byte.</summary>
public sealed record DisconnectClient(int Connection, DenyReason Reason) : SimulationRequest;

/// <summary>Mint a ticket for another server and send it to the client in a <see cref="StandbyOffer"/>.</summary>
public sealed record OfferStandby(int Connection, PlayerId Player, ulong Session, string Name, string Server, string Host, ushort Port)
    : SimulationRequest;

/// <summary>A client that came with a ticket of the Gateway sees its player, or does not get that far.</summary>
/// <param name="Player">Whose.</param>
/// <param name="Ticket">The ticket's nonce.</param>
/// <param name="TicketIssued">When the Gateway issued it, by its clock.</param>
/// <param name="Region">Where the player is; none if it has no player.</param>
/// <param name="Refused">Why it does not get that far.</param>
/// <param name="ClaimTicks">From the connection to its player, whose row is read and claimed unless it is here already.</param>
/// <param name="ShowTicks">From there until the client has a snapshot.</param>
public sealed record PlayerJoined(
    PlayerId Player, Guid Ticket, DateTimeOffset TicketIssued, RegionId Region, DenyReason Refused, uint ClaimTicks, uint ShowTicks) : SimulationEvent;

/// <summary>An idle player was logged out, because others were waiting for a seat.</summary>
public sealed record IdlePlayerLoggedOut(PlayerId Player) : SimulationEvent;
