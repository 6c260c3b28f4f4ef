using System.Diagnostics.Metrics;
using System.Security.Claims;
using System.Text.Json.Serialization;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Gateway.Accounts;
using PlanetarySurvival.Gateway.Edge;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Tickets;

/// <summary>Finds the server that a player belongs to and seals a ticket for it.</summary>
internal sealed class TicketOffice(
    Whereabouts whereabouts, AccountStore accounts, JoinTraces traces, IOptions<TicketOptions> options, IOptions<EndpointOptions> endpoints, TimeProvider time,
    IMeterFactory meters) : IDisposable
{
    private readonly Lock _sealing = new();
    private readonly TicketSeal _seal = new(options.Value.Secret);
    private readonly Counter<long> _issued = meters.Create("PlanetarySurvival.Gateway").CreateCounter<long>(
        "gateway_tickets_issued_total", description: "Tickets issued for joining a game server.");

    /// <summary>
    /// A ticket, or why there is none at the moment. Each ticket is a new session of the player, which ends the one before. Both are null if
    /// <see cref="AccountStore.RaiseSessionAsync"/> refuses the session.
    /// </summary>
    public async Task<(TicketReply? Ticket, LoginDelay? Wait)> IssueAsync(
        ClaimsPrincipal user, PlayerId player, string name, Guid? client, long? resume, DateTimeOffset since,
        CancellationToken cancellation)
    {
        var began = time.GetUtcNow();
        var (server, wait) = await whereabouts.FindAsync(player, since, cancellation);
        if (server is null)
            return (null, wait);
        if (await accounts.RaiseSessionAsync(player, client, resume, cancellation) is not { } session)
            return (null, null);

        var expires = time.GetUtcNow() + Ticket.LifetimeMax;
        var ticket = new Ticket(player, session, expires, Guid.NewGuid(), TicketSecret.Create(), Standby: false, server.Name, name)
        {
            Login = PlayerTokens.LoginIdOf(user),
        };
        byte[] bytes;
        lock (_sealing)
            bytes = _seal.Seal(ticket);

        _issued.Add(1);
        traces.Tell(ticket, PlayerTokens.LoginOf(user), began);
        return (new TicketReply(
            server.Name, server.GameHost, server.GamePort, Convert.ToBase64String(bytes), Convert.ToBase64String(ticket.Secret.ToArray()),
            expires, session, player.ToString(), server.GamePort + endpoints.Value.LiteNetLibOffset), null);
    }

    public void Dispose() => _seal.Dispose();
}

/// <summary>
/// The game server's address, the encrypted ticket and its secret (both Base64), and the ticket's expiry. The LiteNetLib port is absent if that transport is
/// turned off.
/// </summary>
internal sealed record TicketReply(
    string Server, string Host, int Port, string Ticket, string Secret, DateTimeOffset Expires, ulong Session, string Player,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] int? LiteNetLibPort = null)
{
    /// <summary>The UDP relay to connect through; null if the client connects to the server directly.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public RelayReply? Relay { get; init; }

    /// <summary>Null for the standard planet.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public PlanetReply? Planet { get; init; }
}
