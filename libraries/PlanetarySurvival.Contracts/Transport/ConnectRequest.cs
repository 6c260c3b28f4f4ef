using System.Security.Cryptography;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>A client's connection request, sent first without a cookie and then with the cookie from the server's challenge.</summary>
/// <param name="version">The client's protocol version.</param>
/// <param name="reason">Why the client connects.</param>
/// <param name="connection">The client's connection id.</param>
/// <param name="nonce">A random value, new for every connection.</param>
/// <param name="cookie">The cookie from the <see cref="ConnectChallenge"/>; zeros at first.</param>
/// <param name="ticket">The encrypted ticket, issued by the gateway or a game server.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind        1
///      1     2  Version     ProtocolLimits.Version
///      3     1  Reason      0 join, 1 standby, 2 resume after a lost connection
///      4     4  Connection  the client's connection id
///      8    16  Nonce       random, new for every connection
///     24    16  Cookie      from the challenge; zeros in the first request
///     40     2  Length      of the ticket, at most 256
///     42     n  Ticket      zero-padded up to offset 304
///    304    16  Proof       first half of the HMAC-SHA-256 of the preceding 304 bytes, keyed with the ticket's secret
/// </code></remarks>
public readonly ref struct ConnectRequest(ushort version, ConnectReason reason, uint connection, Guid nonce, Guid cookie, ReadOnlySpan<byte> ticket)
{
    /// <summary>The size of every request in bytes. It exceeds that of any response, which prevents traffic amplification.</summary>
    public const int Size = 320;

    private const int ProofOffset = Size - 16;

    /// <summary>The client's protocol version.</summary>
    public ushort Version { get; } = version;

    /// <summary>Why the client connects.</summary>
    public ConnectReason Reason { get; } = reason;

    /// <summary>The client's connection id.</summary>
    public uint Connection { get; } = connection;

    /// <summary>The client's nonce.</summary>
    public Guid Nonce { get; } = nonce;

    /// <summary>The cookie that validates the client's address.</summary>
    public Guid Cookie { get; } = cookie;

    /// <summary>The encrypted ticket.</summary>
    public ReadOnlySpan<byte> Ticket { get; } = ticket;

    /// <summary>Writes the request and returns its length.</summary>
    public int Write(Span<byte> buffer, in TicketSecret secret)
    {
        buffer[..Size].Clear();
        var writer = new WireWriter(buffer);
        writer.Byte((byte)DatagramKind.Request);
        writer.UInt16(Version);
        writer.Byte((byte)Reason);
        writer.UInt32(Connection);
        writer.Guid(Nonce);
        writer.Guid(Cookie);
        writer.UInt16((ushort)Ticket.Length);
        writer.Bytes(Ticket);
        Prove(buffer[..ProofOffset], secret, buffer[ProofOffset..Size]);
        return Size;
    }

    /// <summary>Reads a request. Returns false if it is malformed. The version, the cookie and the proof are not checked here.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ConnectRequest request)
    {
        request = default;
        if (bytes.Length != Size)
            return false;

        var reader = new WireReader(bytes);
        var kind = (DatagramKind)reader.Byte();
        var version = reader.UInt16();
        var reason = (ConnectReason)reader.Byte();
        var connection = reader.UInt32();
        var nonce = reader.Guid();
        var cookie = reader.Guid();
        int length = reader.UInt16();
        if (kind != DatagramKind.Request || reason > ConnectReason.Resume || length > TicketSeal.SealedSizeMax)
            return false;

        request = new ConnectRequest(version, reason, connection, nonce, cookie, reader.Bytes(length));
        return true;
    }

    /// <summary>
    /// Whether the request's proof shows that the sender knows the secret. A stolen ticket alone can therefore neither connect nor be used up.
    /// </summary>
    public static bool IsProven(ReadOnlySpan<byte> bytes, in TicketSecret secret)
    {
        Span<byte> proof = stackalloc byte[16];
        Prove(bytes[..ProofOffset], secret, proof);
        return CryptographicOperations.FixedTimeEquals(proof, bytes[ProofOffset..Size]);
    }

    private static void Prove(ReadOnlySpan<byte> bytes, in TicketSecret secret, Span<byte> proof)
    {
        Span<byte> key = stackalloc byte[TicketSecret.Size];
        Span<byte> hash = stackalloc byte[ClientCryptography.HashSize];
        secret.CopyTo(key);
        ClientCryptography.Current.Authenticate(key, bytes, hash);
        hash[..16].CopyTo(proof);
    }
}
