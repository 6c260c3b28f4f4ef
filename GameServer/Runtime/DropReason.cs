using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>Why a packet was not used: the label <c>reason</c> of <c>packets_dropped_total</c>.</summary>
internal enum DropReason
{
    /// <summary>A client's message is over its limit.</summary>
    TooLarge,

    /// <summary>A datagram from outside cannot be one of ours.</summary>
    Malformed,

    /// <summary>A client's datagram came before, or far too late.</summary>
    Repeated,

    /// <summary>A datagram was not sealed by the client that it names, or was changed on its way.</summary>
    Forged,

    /// <summary>A client sends more of a stream than the server takes at once.</summary>
    BeyondWindow,

    /// <summary>A handshake that cannot be one, or one too many from its address.</summary>
    HandshakeIgnored,

    /// <summary>The send thread is behind, or the socket's buffer is full.</summary>
    SendingBehind,

    /// <summary>A client's message is none that clients send.</summary>
    UnknownKind,

    /// <summary>A client sends more than the ticks take.</summary>
    ClientTooFast,

    /// <summary>All clients together send more than the ticks take.</summary>
    QueueFull,

    /// <summary>A datagram outside of any connection.</summary>
    Unconnected,

    /// <summary>The socket reported an error.</summary>
    SocketError,

    /// <summary>The permission that an output was made under ran out before it left.</summary>
    PermissionGone,

    /// <summary>A frame for a peer to which there is no link.</summary>
    NoLink,

    /// <summary>A frame for or from a peer whose queue is full; the link is broken and made again.</summary>
    PeerQueueFull,

    /// <summary>A peer's frames of voice or tracking, while the tick is behind with that peer's other frames.</summary>
    PeerBehind,

    /// <summary>Coordinators' answers that came faster than the ticks took them.</summary>
    MeshQueueFull,
}

internal static class DatagramFates
{
    /// <summary>Null if the datagram was taken.</summary>
    public static DropReason? ToDropReason(this DatagramFate fate) => fate switch
    {
        DatagramFate.Taken => null,
        DatagramFate.Repeated => DropReason.Repeated,
        DatagramFate.Forged => DropReason.Forged,
        DatagramFate.BeyondWindow => DropReason.BeyondWindow,
        _ => DropReason.Malformed,
    };
}
