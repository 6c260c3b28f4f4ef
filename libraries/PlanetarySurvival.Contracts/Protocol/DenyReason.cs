namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>Why a server refuses or closes a connection. Sent as one byte; new values are only appended.</summary>
public enum DenyReason : byte
{
    /// <summary>No reason was given.</summary>
    None = 0,

    /// <summary>
    /// The client's version is outside the server's <see cref="ProtocolLimits.VersionMin"/> to <see cref="ProtocolLimits.Version"/>, or the server requires a
    /// game or a planet that the client lacks.
    /// </summary>
    Version = 1,

    /// <summary>The request is malformed.</summary>
    Malformed = 2,

    /// <summary>The ticket failed validation: it was not issued for this mesh or this kind of connection, or the proof of its secret is wrong.</summary>
    TicketInvalid = 3,

    /// <summary>The ticket has expired.</summary>
    TicketExpired = 4,

    /// <summary>The ticket was already used.</summary>
    TicketUsed = 5,

    /// <summary>The ticket is for another server.</summary>
    TicketElsewhere = 6,

    /// <summary>The server is full.</summary>
    Full = 7,

    /// <summary>The player or the region is not, or no longer, on this server. Request a new ticket from the gateway.</summary>
    Elsewhere = 8,

    /// <summary>The account connected again with a newer session.</summary>
    Replaced = 9,

    /// <summary>The server is shutting down.</summary>
    ShuttingDown = 10,

    /// <summary>The connection timed out, or a standby connection is no longer needed.</summary>
    Idle = 11,

    /// <summary>The player's record could not be loaded or claimed. Request a new ticket from the gateway.</summary>
    Unavailable = 12,

    /// <summary>The player asked to leave, or was idle while others waited for a seat.</summary>
    Left = 13,

    /// <summary>The client exceeded the violation limit by sending inputs faster than real time, packet floods or malformed packets.</summary>
    Misconduct = 14,

    /// <summary>The peer acknowledged data too slowly, and the send queue overflowed.</summary>
    TooSlow = 15,

    /// <summary>An operator kicked the player. The gateway decides whether the player may rejoin.</summary>
    Kicked = 16,

    /// <summary>The player or its region is isolated, usually because it crashed servers. A login asks the mesh to try it again.</summary>
    Isolated = 17,
}
