namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>The version and limits of the protocol between a client and a game server; <c>docs/protocol.md</c> describes it in full.</summary>
public static class ProtocolLimits
{
    /// <summary>The protocol version that this build's client uses, and the newest that its server accepts. Every layout change increments it.</summary>
    public const ushort Version = 5;

    /// <summary>The oldest version that a server accepts.</summary>
    public const ushort VersionMin = 5;

    /// <summary>
    /// The maximum size of an unreliable message in bytes, in both directions. For the whole datagram see
    /// <see cref="Transport.TransportLimits.DatagramBytesMax"/>.
    /// </summary>
    public const int DatagramBytesMax = 1200;

    /// <summary>Ticks per second on server and client.</summary>
    public const int TickRate = 90;

    /// <summary>The maximum number of inputs in one packet. More are pending only after an interruption; they follow in further packets.</summary>
    public const int InputsPerPacketMax = 32;

    /// <summary>
    /// The maximum number of inputs that a client buffers until they are durable (5.7 s). At the limit it stops generating inputs and the player stands still.
    /// </summary>
    public const int InputsOutstandingMax = 512;

    /// <summary>The maximum length of a player name in UTF-8 bytes.</summary>
    public const int NameBytesMax = 32;

    /// <summary>The maximum length of a server name in UTF-8 bytes.</summary>
    public const int ServerNameBytesMax = 63;

    /// <summary>The maximum length of a host name or address in UTF-8 bytes.</summary>
    public const int HostBytesMax = 255;

    /// <summary>The maximum length of a chat message in UTF-8 bytes.</summary>
    public const int ChatBytesMax = 200;

    /// <summary>The range of chat in metres.</summary>
    public const int EarshotMetres = 150;

    /// <summary>The maximum size in bytes of the edits in one <see cref="GroundDelta"/>. Larger chunk deltas are split across several messages.</summary>
    public const int GroundBytesMax = 60_000;

    /// <summary>The maximum number of edited chunks that a server replicates to a client at a time; the farthest are evicted.</summary>
    public const int GroundChunksMax = 250;
}

/// <summary>The first byte of every message: below 16 from client to server, 16 and above from server to client. New values are only added.</summary>
public enum MessageKind : byte
{
    /// <summary>No message.</summary>
    None = 0,

    /// <summary><see cref="InputPacket"/>, unreliable.</summary>
    Input = 1,

    /// <summary>One byte, reliable: the player is leaving the game.</summary>
    Leave = 2,

    /// <summary><see cref="Protocol.Say"/>, reliable.</summary>
    Say = 3,

    /// <summary><see cref="Protocol.GroundHeld"/>, reliable.</summary>
    GroundHeld = 4,

    /// <summary><see cref="Protocol.ChatResume"/>, reliable.</summary>
    ChatResume = 5,

    /// <summary><see cref="Protocol.NumberedSay"/>, reliable.</summary>
    NumberedSay = 6,

    /// <summary><see cref="Protocol.GameHello"/>, reliable.</summary>
    GameHello = 7,

    /// <summary>
    /// Unreliable: the sequence of an input (4), and what its <see cref="Players.PlayerActionKind.Game"/> action has beyond six bytes.
    /// </summary>
    ActionTail = 8,

    /// <summary><see cref="ExtensionList"/>, reliable.</summary>
    ExtensionsOffered = 9,

    /// <summary><see cref="Protocol.InputRun"/>, unreliable. Sent only with <see cref="ProtocolExtensions.InputRuns"/>.</summary>
    InputRun = 10,

    /// <summary><see cref="Protocol.DownlinkHint"/>, reliable.</summary>
    DownlinkHint = 11,

    /// <summary><see cref="Protocol.PlayerReport"/>, reliable.</summary>
    PlayerReport = 12,

    /// <summary><see cref="Snapshots.Snapshot"/>, unreliable.</summary>
    Snapshot = 16,

    /// <summary><see cref="Welcome"/>, reliable.</summary>
    Welcome = 17,

    /// <summary><see cref="StandbyOffer"/>, reliable.</summary>
    StandbyOffer = 18,

    /// <summary>One byte, reliable: the server's lease has expired and it is waiting for a renewal. The client should keep the connection.</summary>
    Wait = 19,

    /// <summary><see cref="Protocol.ActionAnswer"/>, reliable.</summary>
    ActionAnswer = 20,

    /// <summary><see cref="Protocol.GroundDelta"/>, bulk.</summary>
    GroundDelta = 21,

    /// <summary><see cref="Protocol.ChatLine"/>, reliable.</summary>
    ChatLine = 22,

    /// <summary><see cref="Protocol.TradeOffer"/>, reliable.</summary>
    TradeOffer = 23,

    /// <summary><see cref="Protocol.NumberedLine"/>, reliable. Sent only after a <see cref="ChatResume"/>.</summary>
    NumberedLine = 24,

    /// <summary>A list of <see cref="ComponentUpdate"/>, reliable. Sent only after a <see cref="GameHello"/>.</summary>
    ComponentUpdates = 25,

    /// <summary><see cref="ExtensionList"/>, reliable. Sent only in answer to <see cref="ExtensionsOffered"/>.</summary>
    ExtensionsAccepted = 26,

    /// <summary><see cref="Protocol.ServerStatus"/>, reliable. Sent only with <see cref="ProtocolExtensions.ServerStatus"/>.</summary>
    ServerStatus = 27,

    /// <summary><see cref="Protocol.DatagramReceipt"/>, unreliable. Sent only on LiteNetLib, after an <see cref="InputRun"/>.</summary>
    DatagramReceipt = 28,

    /// <summary><see cref="Protocol.ReportAnswer"/>, reliable. Sent only in answer to a <see cref="PlayerReport"/>.</summary>
    ReportAnswer = 29,
}

/// <summary>Why a client connects.</summary>
public enum ConnectReason : byte
{
    /// <summary>To join, with a ticket from the gateway.</summary>
    Join = 0,

    /// <summary>To open a standby connection to a server that may take the player over.</summary>
    Standby = 1,

    /// <summary>To reconnect after a lost connection, with a ticket from the gateway.</summary>
    Resume = 2,
}

/// <summary>Why a server refuses or closes a connection. Sent as one byte; new values are only appended.</summary>
public enum DenyReason : byte
{
    /// <summary>No reason was given.</summary>
    None = 0,

    /// <summary>
    /// The client's version is outside the server's <see cref="ProtocolLimits.VersionMin"/> to <see cref="ProtocolLimits.Version"/>, or the server requires a
    /// game that the client lacks.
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
