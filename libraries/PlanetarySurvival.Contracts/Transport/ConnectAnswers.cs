using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>The server's address-validation challenge. The client must repeat its request with this cookie.</summary>
/// <param name="Connection">The client's connection id.</param>
/// <param name="Nonce">The client's nonce.</param>
/// <param name="Cookie">The cookie, to be returned from the same address within 8 s.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind        2
///      1     4  Connection  the client's connection id
///      5    16  Nonce       the client's
///     21    16  Cookie      valid for at least 8 s, for this address and nonce
/// </code></remarks>
public readonly record struct ConnectChallenge(uint Connection, Guid Nonce, Guid Cookie)
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Size = 37;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)DatagramKind.Challenge);
        writer.UInt32(Connection);
        writer.Guid(Nonce);
        writer.Guid(Cookie);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ConnectChallenge answer)
    {
        var reader = new WireReader(bytes);
        var kind = (DatagramKind)reader.Byte();
        answer = new ConnectChallenge(reader.UInt32(), reader.Guid(), reader.Guid());
        return reader.Complete && kind == DatagramKind.Challenge;
    }
}

/// <summary>The server's refusal of a connection. The client accepts it only with its own nonce, which an off-path attacker cannot know.</summary>
/// <param name="Connection">The client's connection id.</param>
/// <param name="Nonce">The client's nonce.</param>
/// <param name="Reason">Why the connection is refused.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind        4
///      1     4  Connection  the client's connection id
///      5    16  Nonce       the client's
///     21     1  Reason
/// </code></remarks>
public readonly record struct ConnectRefused(uint Connection, Guid Nonce, DenyReason Reason)
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Size = 22;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)DatagramKind.Refused);
        writer.UInt32(Connection);
        writer.Guid(Nonce);
        writer.Byte((byte)Reason);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ConnectRefused answer)
    {
        var reader = new WireReader(bytes);
        var kind = (DatagramKind)reader.Byte();
        answer = new ConnectRefused(reader.UInt32(), reader.Guid(), (DenyReason)reader.Byte());
        return reader.Complete && kind == DatagramKind.Refused;
    }
}

/// <summary>
/// The server's acceptance of a connection. Both sides derive the connection keys from the ticket's secret, the two nonces and the incarnation.
/// </summary>
/// <param name="Connection">The client's connection id.</param>
/// <param name="ServerConnection">The server's connection id, which the client writes into its datagrams.</param>
/// <param name="ServerNonce">A random value, new for every connection.</param>
/// <param name="Incarnation">The incarnation of the server process.</param>
/// <param name="Proof">The tag of an empty plaintext, encrypted as the server's datagram 0 with all preceding bytes as associated data.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind              3
///      1     4  Connection        the client's connection id
///      5     4  ServerConnection  the server's connection id
///      9    16  ServerNonce       random, new for every connection
///     25    16  Incarnation       of the server process
///     41    16  Proof             tag of an empty plaintext, encrypted as datagram 0 with the preceding 41 bytes as associated data
/// </code></remarks>
public readonly record struct ConnectAccepted(uint Connection, uint ServerConnection, Guid ServerNonce, Guid Incarnation, Guid Proof)
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Size = 57;

    /// <summary>The offset of the proof, which authenticates all bytes before it.</summary>
    public const int ProofOffset = 41;

    /// <summary>Writes the message and returns its length.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)DatagramKind.Accepted);
        writer.UInt32(Connection);
        writer.UInt32(ServerConnection);
        writer.Guid(ServerNonce);
        writer.Guid(Incarnation);
        writer.Guid(Proof);
        return writer.Length;
    }

    /// <summary>Reads the message. Returns false if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ConnectAccepted answer)
    {
        var reader = new WireReader(bytes);
        var kind = (DatagramKind)reader.Byte();
        answer = new ConnectAccepted(reader.UInt32(), reader.UInt32(), reader.Guid(), reader.Guid(), reader.Guid());
        return reader.Complete && kind == DatagramKind.Accepted;
    }
}
