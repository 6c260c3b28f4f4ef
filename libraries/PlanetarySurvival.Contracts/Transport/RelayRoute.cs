using System.Buffers.Binary;
using System.Text;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>The routing header that a client puts before each datagram that it sends through a relay.</summary>
/// <param name="Server">The destination server; see <see cref="NumberOf"/>.</param>
/// <param name="Pass">The relay token from the gateway.</param>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind      6
///      1     8  Server    the first bytes of the SHA-256 of the server's name
///      9    16  Pass      the relay token from the gateway
///     25     n  Datagram  the datagram as it would be sent directly to the server
/// </code></remarks>
public readonly record struct RelayRoute(ulong Server, RelayPass Pass)
{
    /// <summary>The header size in bytes.</summary>
    public const int Size = 9 + RelayPass.Size;

    /// <summary>Returns the number that identifies a server: the first eight bytes of the SHA-256 of its name.</summary>
    public static ulong NumberOf(string server)
    {
        Span<byte> hash = stackalloc byte[ClientCryptography.HashSize];
        ClientCryptography.Current.Hash(Encoding.UTF8.GetBytes(server), hash);
        return BinaryPrimitives.ReadUInt64LittleEndian(hash);
    }

    /// <summary>Returns the number that identifies a server's LiteNetLib port: that of its name followed by <c>/litenetlib</c>.</summary>
    public static ulong LiteNetNumberOf(string server) => NumberOf(server + "/litenetlib");

    /// <summary>Writes the header.</summary>
    public void Write(Span<byte> buffer)
    {
        buffer[0] = (byte)DatagramKind.Relayed;
        BinaryPrimitives.WriteUInt64LittleEndian(buffer[1..], Server);
        Pass.Write(buffer[9..]);
    }

    /// <summary>Reads the header. Returns false if the datagram is of another kind, too large or without payload. The token is not verified here.</summary>
    public static bool TryRead(ReadOnlySpan<byte> datagram, out RelayRoute route)
    {
        var isOne = datagram.Length is > Size and <= TransportLimits.DatagramBytesMax && datagram[0] == (byte)DatagramKind.Relayed;
        route = isOne ? new RelayRoute(BinaryPrimitives.ReadUInt64LittleEndian(datagram[1..]), RelayPass.Read(datagram[9..])) : default;
        return isOne;
    }
}
