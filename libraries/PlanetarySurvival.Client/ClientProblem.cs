namespace PlanetarySurvival.Client;

/// <summary>Why the client is not playing: a reason code and a human-readable message.</summary>
/// <param name="Reason">The reason code; <see cref="ProblemReason.None"/> if there is no problem.</param>
/// <param name="Text">A sentence with the relevant names and values; empty if there is no problem.</param>
public readonly record struct ClientProblem(ProblemReason Reason, string Text)
{
    /// <summary>No problem.</summary>
    public static ClientProblem None { get; } = new(ProblemReason.None, "");

    /// <summary>Returns <see cref="Text"/>.</summary>
    public override string ToString() => Text;
}

/// <summary>Why a client is not playing or has given up. Its <see cref="ClientState"/> tells whether it retries automatically.</summary>
public enum ProblemReason
{
    /// <summary>No problem.</summary>
    None,

    /// <summary>The gateway does not respond: it is not running, or the network is down.</summary>
    GatewayUnreachable,

    /// <summary>The gateway is temporarily unavailable or is rate-limiting the client.</summary>
    GatewayBusy,

    /// <summary>The gateway denied access: the name, password or proof of identity is wrong, or the stored login has ended.</summary>
    WrongPassword,

    /// <summary>The gateway rejected the request, or the response is not a valid gateway response.</summary>
    GatewayRefused,

    /// <summary>The game server does not support this client's protocol version: the game must be updated.</summary>
    UpdateNeeded,

    /// <summary>The game server rejected the ticket.</summary>
    TicketRefused,

    /// <summary>The game server is full.</summary>
    ServerFull,

    /// <summary>The game server is unreachable, has closed the connection or is shutting down.</summary>
    ServerGone,

    /// <summary>The game server has stopped responding.</summary>
    ServerSilent,

    /// <summary>The game server is waiting for its lease to be renewed; the player stands still.</summary>
    ServerWaits,

    /// <summary>The player is being transferred to another server, or the player's record is temporarily unavailable.</summary>
    PlayerMoving,

    /// <summary>Too many inputs have not been confirmed as durable; the player stands still.</summary>
    InputsNotSafe,

    /// <summary>The account has logged in from another client.</summary>
    PlayedElsewhere,

    /// <summary>The server disconnected the client for repeated invalid input: the game was modified or has a bug.</summary>
    RulesBroken,

    /// <summary>The device was suspended, or the game did not step the client for a long time.</summary>
    Slept,

    /// <summary>An operator kicked the player. If the player is banned, the next connection attempt reports until when.</summary>
    Kicked,

    /// <summary>The game does not call <see cref="GameClient.Step"/> 90 times a second. Only <see cref="GameClient.Warning"/> has this reason.</summary>
    WrongStepRate,

    /// <summary>The account is banned. The text gives the reason and the end of the ban.</summary>
    Banned,

    /// <summary>The player's server is full, and the player waits for its turn; see <see cref="GameClient.QueuePosition"/>.</summary>
    Queued,
    /// <summary>The server logged the player out, because it was idle while others waited for a seat.</summary>
    Idle,

    /// <summary>The world runs another game than this client. A warning, unless <c>RequireMatchingGame</c> is set.</summary>
    OtherGame,

    /// <summary>
    /// The player or its region is closed because of a server fault. Its data is kept, and the mesh tries it again by itself.
    /// </summary>
    Isolated,
}
