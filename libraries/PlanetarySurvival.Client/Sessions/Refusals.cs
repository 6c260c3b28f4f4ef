using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Sessions;

/// <summary>What a server's one byte of reason means to a player.</summary>
internal static class Refusals
{
    /// <summary>Whether another try can only end the same way.</summary>
    public static bool IsFinal(this DenyReason deny) =>
        deny is DenyReason.Version or DenyReason.Malformed or DenyReason.TicketInvalid or DenyReason.Replaced or DenyReason.Misconduct or
            DenyReason.Kicked;

    /// <summary>The problem in a sentence that begins with the server's name.</summary>
    public static ClientProblem Describe(this DenyReason deny, string beginning) => deny switch
    {
        DenyReason.None => new(ProblemReason.ServerGone, $"{beginning}: the connection failed."),
        DenyReason.Version => new(
            ProblemReason.UpdateNeeded,
            $"{beginning}: it does not support protocol version {ProtocolLimits.Version}, or requires a game or planet that this " +
            "client lacks; update the game."),
        DenyReason.Malformed => new(ProblemReason.UpdateNeeded, $"{beginning}: it could not parse the request; update the game."),
        DenyReason.TicketInvalid => new(ProblemReason.TicketRefused, $"{beginning}: the ticket is not valid for this mesh."),
        DenyReason.TicketExpired => new(ProblemReason.TicketRefused, $"{beginning}: the ticket has expired."),
        DenyReason.TicketUsed => new(ProblemReason.TicketRefused, $"{beginning}: the ticket was already used."),
        DenyReason.TicketElsewhere => new(ProblemReason.TicketRefused, $"{beginning}: the ticket is for another server."),
        DenyReason.Full => new(ProblemReason.ServerFull, $"{beginning}: it is full."),
        DenyReason.Elsewhere => new(ProblemReason.PlayerMoving, $"{beginning}: the player is on another server."),
        DenyReason.Replaced => new(ProblemReason.PlayedElsewhere, $"{beginning}: the account has logged in from another client."),
        DenyReason.ShuttingDown => new(ProblemReason.ServerGone, $"{beginning}: it is shutting down."),
        DenyReason.Idle => new(ProblemReason.ServerGone, $"{beginning}: the connection timed out."),
        DenyReason.Unavailable => new(ProblemReason.PlayerMoving, $"{beginning}: the player's record is not available."),
        DenyReason.Left => new(ProblemReason.ServerGone, $"{beginning}: the player left the game."),
        DenyReason.Misconduct => new(ProblemReason.RulesBroken, $"{beginning}: the client sent too much invalid input."),
        DenyReason.TooSlow => new(ProblemReason.ServerGone, $"{beginning}: the connection could not keep up with the data sent."),
        DenyReason.Kicked => new(ProblemReason.Kicked, $"{beginning}: an operator kicked the player."),
        DenyReason.Isolated => new(
            ProblemReason.Isolated,
            $"{beginning}: the player or its area is closed because of a server fault. Nothing is lost; try again later."),
        _ => new(ProblemReason.ServerGone, $"{beginning}: reason code {(byte)deny}."),
    };
}
