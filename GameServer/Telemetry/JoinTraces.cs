using System.Diagnostics;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>
/// Makes this server's part of the trace of a join. The span <c>join</c> begins where the gateway's <c>ticket</c> ends, and has the parts <c>connect</c> (the
/// client's handshake), <c>claim</c> (until the player is here) and <c>show</c> (until the client has a snapshot).
/// </summary>
internal sealed partial class JoinTraces(ServerIdentity identity, SharedTraces traces, ILogger<JoinTraces> logger)
{
    /// <summary>Players wonder what is wrong: a longer one is always kept.</summary>
    private static readonly TimeSpan Slow = TimeSpan.FromSeconds(2);

    private static readonly ActivitySource Source = new("PlanetarySurvival.GameServer.Joins");

    /// <summary>Tells of one that ended, well or not.</summary>
    public void Tell(PlayerJoined join, DateTimeOffset end)
    {
        var claimed = end - Ticks.Time(join.ShowTicks);
        var connected = claimed - Ticks.Time(join.ClaimTicks);

        // The gateway's clock may be ahead.
        var began = join.TicketIssued < connected ? join.TicketIssued : connected;
        var hasFailed = join.Refused != DenyReason.None;
        using var whole = traces.Begin(
            Source, "join", SharedTraces.OfTicket(join.Ticket), began, hasFailed || end - began > Slow, ActivityKind.Server);
        SharedTraces.AddPart(Source, "connect", began, connected);
        SharedTraces.AddPart(Source, "claim", connected, claimed);
        if (!join.Region.IsNone)
            SharedTraces.AddPart(Source, "show", claimed, end);

        if (hasFailed)
            Log.Refused(logger, join.Player.ToString(), join.Refused);
        else
            Log.Joined(logger, join.Player.ToString(), join.Region.ToString(), (end - connected).TotalMilliseconds);

        whole?.SetTag("join.player", join.Player.ToString());
        whole?.SetTag("join.region", join.Region.IsNone ? null : join.Region.ToString());
        whole?.SetTag("join.server", identity.Name);
        whole?.SetStatus(hasFailed ? ActivityStatusCode.Error : ActivityStatusCode.Ok, hasFailed ? join.Refused.ToString() : null);
        whole?.SetEndTime(end.UtcDateTime);
    }

    private static partial class Log
    {
        [LoggerMessage(2340, LogLevel.Information, "Player {Player} joined region {Region}, {Milliseconds:0} ms after connecting.")]
        public static partial void Joined(ILogger logger, string player, string region, double milliseconds);

        [LoggerMessage(2341, LogLevel.Information, "Player {Player} failed to join: {Reason}.")]
        public static partial void Refused(ILogger logger, string player, DenyReason reason);
    }
}
