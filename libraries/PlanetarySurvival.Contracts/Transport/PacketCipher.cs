using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// Encryption and replay protection for the packets of one LiteNetLib connection, at one end. It works in place and does not allocate. Not thread-safe.
/// </summary>
/// <param name="sealing">The key of the datagrams that this end sends; the cipher takes ownership.</param>
/// <param name="opening">The key of the datagrams that it receives; the cipher takes ownership.</param>
/// <param name="remote">The other end's connection id.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind        8, or 9 with a cookie
///      1     4  Connection  the receiver's connection id
///      5     4  Sequence    each side counts its datagrams from 1
///      9    16  Cookie      only in kind 9; encrypted from here on
///      .     n  Packet      as LiteNetLib wrote it; empty in the server's kind 9
///      .    16  Tag
/// </code></remarks>
public sealed class PacketCipher(SealKey sealing, SealKey opening, uint remote) : IDisposable
{
    /// <summary>The number of bytes that a datagram without a cookie adds to a packet.</summary>
    public const int Overhead = HeaderSize + SealKey.TagSize;

    /// <summary>The number of bytes that a cookie adds.</summary>
    public const int CookieSize = 16;

    private const int HeaderSize = 9;

    private uint _sent;
    private ReplayWindow _replay;

    /// <summary>The sequence number of the last datagram that was encrypted.</summary>
    internal uint Sent => _sent;

    /// <summary>The datagrams that the other end has sent, as far as is known, and how many of them have come.</summary>
    internal (ulong Sent, ulong Received) Incoming => (_replay.Newest, _replay.Count);

    /// <summary>The newest datagrams that have come.</summary>
    internal SnapshotsSeen Received { get; private set; }

    /// <summary>Reads the receiver's connection id. Returns false if the kind or length is not that of an encrypted LiteNetLib packet.</summary>
    public static bool TryReadAddressee(ReadOnlySpan<byte> datagram, out uint connection)
    {
        var isOne = datagram.Length is >= Overhead and <= TransportLimits.DatagramBytesMax && (DatagramKind)datagram[0] switch
        {
            DatagramKind.LiteNetPacket => true,
            DatagramKind.LiteNetCookie => datagram.Length >= Overhead + CookieSize,
            _ => false,
        };
        connection = isOne ? BinaryPrimitives.ReadUInt32LittleEndian(datagram[1..]) : 0;
        return isOne;
    }

    /// <summary>Encrypts a packet into a datagram, which may overlap it. Returns the length, or 0 once all sequence numbers are used.</summary>
    public int Seal(ReadOnlySpan<byte> packet, Guid? cookie, Span<byte> datagram)
    {
        if (_sent == uint.MaxValue)
            return 0;

        var start = HeaderSize + (cookie is null ? 0 : CookieSize);
        packet.CopyTo(datagram[start..]);
        datagram[0] = (byte)(cookie is null ? DatagramKind.LiteNetPacket : DatagramKind.LiteNetCookie);
        BinaryPrimitives.WriteUInt32LittleEndian(datagram[1..], remote);
        BinaryPrimitives.WriteUInt32LittleEndian(datagram[5..], ++_sent);
        cookie?.TryWriteBytes(datagram[HeaderSize..]);

        Span<byte> nonce = stackalloc byte[SealKey.NonceSize];
        BinaryPrimitives.WriteUInt64LittleEndian(nonce[4..], _sent);
        var end = start + packet.Length;
        sealing.Seal(nonce, datagram[HeaderSize..end], datagram[HeaderSize..end], datagram.Slice(end, SealKey.TagSize), datagram[..HeaderSize]);
        return end + SealKey.TagSize;
    }

    /// <summary>Decrypts a datagram in place. The outputs are valid only if the result is <see cref="DatagramFate.Taken"/>.</summary>
    public DatagramFate Open(Span<byte> datagram, out Span<byte> packet, out Guid? cookie)
    {
        packet = default;
        cookie = null;
        if (!TryReadAddressee(datagram, out _))
            return DatagramFate.Malformed;

        var sequence = BinaryPrimitives.ReadUInt32LittleEndian(datagram[5..]);
        if (!_replay.IsNew(sequence))
            return DatagramFate.Repeated;

        Span<byte> nonce = stackalloc byte[SealKey.NonceSize];
        BinaryPrimitives.WriteUInt64LittleEndian(nonce[4..], sequence);
        var text = datagram[HeaderSize..^SealKey.TagSize];
        if (!opening.TryOpen(nonce, text, datagram[^SealKey.TagSize..], text, datagram[..HeaderSize]))
            return DatagramFate.Forged;

        _replay.Add(sequence);
        Received = Received.With(sequence);
        cookie = datagram[0] == (byte)DatagramKind.LiteNetCookie ? new Guid(text[..CookieSize]) : null;
        packet = cookie is null ? text : text[CookieSize..];
        return DatagramFate.Taken;
    }

    /// <inheritdoc/>
    public void Dispose()
    {
        sealing.Dispose();
        opening.Dispose();
    }
}
