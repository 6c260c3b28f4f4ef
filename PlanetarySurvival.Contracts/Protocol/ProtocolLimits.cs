namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>The protocol between a client and a game server; <c>docs/protocol.md</c> describes it in full.</summary>
public static class ProtocolLimits
{
    /// <summary>Raised by every change of a layout. The version that this build's client speaks, and the newest that its server accepts.</summary>
    public const ushort Version = 5;

    /// <summary>The oldest version that a server accepts.</summary>
    public const ushort VersionMin = 5;

    /// <summary>The largest datagram payload in bytes, in both directions.</summary>
    public const int DatagramBytesMax = 1200;

    /// <summary>Ticks a second on server and client.</summary>
    public const int TickRate = 90;

    /// <summary>Inputs in one packet. More than these are waiting only after an interruption; they follow in the next packets.</summary>
    public const int InputsPerPacketMax = 32;

    /// <summary>
    /// Inputs that a client keeps because no server has said that they are safe (5.7 s). At the bound it makes no new ones and stands still.
    /// </summary>
    public const int InputsOutstandingMax = 512;

    /// <summary>UTF-8 bytes of a player's name.</summary>
    public const int NameBytesMax = 32;

    /// <summary>UTF-8 bytes of a server's name.</summary>
    public const int ServerNameBytesMax = 63;

    /// <summary>UTF-8 bytes of a host name or address.</summary>
    public const int HostBytesMax = 255;

    /// <summary>UTF-8 bytes of what a player says at once.</summary>
    public const int ChatBytesMax = 200;

    /// <summary>Metres within which a player is heard.</summary>
    public const int EarshotMetres = 150;

    /// <summary>Bytes of edits in one <see cref="GroundDelta"/>. The edits of a chunk that need more come in several.</summary>
    public const int GroundBytesMax = 60_000;

    /// <summary>Edited chunks that a client has of its server at a time; the farthest give way.</summary>
    public const int GroundChunksMax = 250;
}

/// <summary>The first byte of every message. Client to server below 16, server to client from 16. Values are only ever added.</summary>
public enum MessageKind : byte
{
    /// <summary>No message.</summary>
    None = 0,

    /// <summary><see cref="InputPacket"/>, unreliable.</summary>
    Input = 1,

    /// <summary>One byte, reliable: the player leaves on purpose.</summary>
    Leave = 2,

    /// <summary><see cref="Protocol.Say"/>, reliable.</summary>
    Say = 3,

    /// <summary><see cref="Protocol.GroundHeld"/>, reliable.</summary>
    GroundHeld = 4,

    /// <summary><see cref="Snapshots.Snapshot"/>, unreliable.</summary>
    Snapshot = 16,

    /// <summary><see cref="Welcome"/>, reliable.</summary>
    Welcome = 17,

    /// <summary><see cref="StandbyOffer"/>, reliable.</summary>
    StandbyOffer = 18,

    /// <summary>One byte, reliable: the server lost its permission to act and waits; keep the connection.</summary>
    Wait = 19,

    /// <summary><see cref="Protocol.ActionAnswer"/>, reliable.</summary>
    ActionAnswer = 20,

    /// <summary><see cref="Protocol.GroundDelta"/>, bulk.</summary>
    GroundDelta = 21,

    /// <summary><see cref="Protocol.ChatLine"/>, reliable.</summary>
    ChatLine = 22,

    /// <summary><see cref="Protocol.TradeOffer"/>, reliable.</summary>
    TradeOffer = 23,
}

/// <summary>Why a client connects.</summary>
public enum ConnectReason : byte
{
    /// <summary>With a ticket of the Gateway.</summary>
    Join = 0,

    /// <summary>Beforehand, to a server that may take the player over.</summary>
    Standby = 1,

    /// <summary>With a ticket of the Gateway, after a connection was lost.</summary>
    Resume = 2,
}

/// <summary>Why a server refuses or ends a connection; the one byte of the refusal. Values are only ever added.</summary>
public enum DenyReason : byte
{
    /// <summary>Nothing was given.</summary>
    None = 0,

    /// <summary>The client's version is outside the server's <see cref="ProtocolLimits.VersionMin"/> to <see cref="ProtocolLimits.Version"/>.</summary>
    Version = 1,

    /// <summary>The request could not be read.</summary>
    Malformed = 2,

    /// <summary>The ticket is not one of ours.</summary>
    TicketInvalid = 3,

    /// <summary>The ticket is too old.</summary>
    TicketExpired = 4,

    /// <summary>The ticket was used before.</summary>
    TicketUsed = 5,

    /// <summary>The ticket names another server.</summary>
    TicketElsewhere = 6,

    /// <summary>The server is full.</summary>
    Full = 7,

    /// <summary>The player or the place is not here (any more): ask the Gateway for a new ticket.</summary>
    Elsewhere = 8,

    /// <summary>The account connected again with a newer session.</summary>
    Replaced = 9,

    /// <summary>The server shuts down.</summary>
    ShuttingDown = 10,

    /// <summary>Nothing was heard for too long, or a standby connection is no longer needed.</summary>
    Idle = 11,

    /// <summary>The player's record could not be read or claimed: ask the Gateway again.</summary>
    Unavailable = 12,

    /// <summary>Goodbye, as the player asked.</summary>
    Left = 13,

    /// <summary>The client went on breaking the rules: inputs faster than time, floods, or packets that nobody can read.</summary>
    Misconduct = 14,

    /// <summary>The other side did not take what it was sent.</summary>
    TooSlow = 15,

    /// <summary>An operator has put the player out. Whether it may come back, the Gateway says.</summary>
    Kicked = 16,
}
