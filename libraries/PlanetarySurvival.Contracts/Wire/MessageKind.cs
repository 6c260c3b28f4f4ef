namespace PlanetarySurvival.Contracts.Protocol;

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

    /// <summary><see cref="Protocol.PlanetHello"/>, reliable.</summary>
    PlanetHello = 13,

    /// <summary>Reliable: the structures that the client has. Sent only with <see cref="ProtocolExtensions.Structures"/>.</summary>
    StructuresHeld = 14,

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

    /// <summary><see cref="Protocol.ServerTime"/>, reliable. Sent only with <see cref="ProtocolExtensions.ServerTime"/>.</summary>
    ServerTime = 30,

    /// <summary><see cref="Protocol.PlantedKinds"/>, reliable. Sent only with <see cref="ProtocolExtensions.Scenery"/>.</summary>
    PlantedKinds = 31,

    /// <summary>Reliable: structures that have appeared, changed or gone. Sent only after a <see cref="StructuresHeld"/>.</summary>
    StructureUpdates = 32,
}
