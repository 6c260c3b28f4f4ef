namespace PlanetarySurvival.Contracts.Transport;

/// <summary>The first byte of every datagram. New values are only appended.</summary>
internal enum DatagramKind : byte
{
    /// <summary><see cref="ConnectRequest"/>, from a client.</summary>
    Request = 1,

    /// <summary><see cref="ConnectChallenge"/>.</summary>
    Challenge = 2,

    /// <summary><see cref="ConnectAccepted"/>.</summary>
    Accepted = 3,

    /// <summary><see cref="ConnectRefused"/>.</summary>
    Refused = 4,

    /// <summary>An encrypted datagram of a <see cref="SealedConnection"/>: all traffic after the handshake, in both directions.</summary>
    Sealed = 5,

    /// <summary>A <see cref="RelayRoute"/> followed by another datagram, from a client to a relay.</summary>
    Relayed = 6,

    /// <summary>A <see cref="RelayLabel"/> followed by another datagram, between relays and game servers.</summary>
    Labelled = 7,

    /// <summary>A LiteNetLib packet, encrypted by a <see cref="PacketCipher"/>.</summary>
    LiteNetPacket = 8,

    /// <summary>The same with an address-validation cookie, which the server sends to a new client address and the client returns from there.</summary>
    LiteNetCookie = 9,
    /// <summary>A connection id (4) that a game server sends to the relay of a silent client, and that the relay sends back.</summary>
    RelayProbe = 10,

    /// <summary>A <see cref="RelayBundle"/>, between relays and game servers.</summary>
    Bundle = 11,
}
