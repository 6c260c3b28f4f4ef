using System.Diagnostics;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Gateway.Tokens;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Tickets;

/// <summary>
/// Makes the gateway's part of the trace of a join: <c>login</c>, if the player has just logged in, and <c>ticket</c>. The game server that the ticket is for
/// tells the rest.
/// </summary>
internal sealed class JoinTraces(SharedTraces traces, TimeProvider time)
{
    /// <summary>What takes longer is always kept.</summary>
    private static readonly TimeSpan Slow = TimeSpan.FromSeconds(1);

    /// <summary>An older login is not why a player waits.</summary>
    private static readonly TimeSpan LoginAgeMax = TimeSpan.FromMinutes(1);

    private static readonly ActivitySource Source = new("PlanetarySurvival.Gateway.Joins");

    /// <summary>Tells of a ticket that was issued just now.</summary>
    public void Tell(in Ticket ticket, LoginTimes? login, DateTimeOffset began)
    {
        var (trace, end) = (SharedTraces.OfTicket(ticket.Nonce), time.GetUtcNow());
        if (login is { } recent && began - recent.Ended < LoginAgeMax)
            Tell("login", trace, recent.Began, recent.Ended, ticket);
        Tell("ticket", trace, began, end, ticket);
    }

    private void Tell(string name, ActivityTraceId trace, DateTimeOffset began, DateTimeOffset ended, in Ticket ticket)
    {
        using var span = traces.Begin(Source, name, trace, began, ended - began > Slow, ActivityKind.Server);
        span?.SetTag("join.player", ticket.Player.ToString());
        span?.SetTag("join.server", ticket.Server);
        span?.SetEndTime(ended.UtcDateTime);
    }
}
