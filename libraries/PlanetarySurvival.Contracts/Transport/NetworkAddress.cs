using System.Buffers.Binary;
using System.Net;
using System.Net.Sockets;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>A UDP endpoint: an IPv6 or IPv4-mapped address, and a port.</summary>
/// <param name="High">The first eight bytes of the address (the network prefix), read as a big-endian number.</param>
/// <param name="Low">The last eight bytes.</param>
/// <param name="Port">The UDP port.</param>
/// <param name="Scope">The scope id of a link-local address; otherwise 0.</param>
public readonly record struct NetworkAddress(ulong High, ulong Low, ushort Port, uint Scope = 0)
{
    private const ulong MappedIPv4 = 0x0000_ffff_0000_0000;

    /// <summary>Creates an endpoint from the 4 bytes of an IPv4 address or the 16 bytes of an IPv6 address.</summary>
    public static NetworkAddress From(ReadOnlySpan<byte> address, ushort port) => address.Length == 4
        ? new NetworkAddress(0, MappedIPv4 | BinaryPrimitives.ReadUInt32BigEndian(address), port)
        : new NetworkAddress(BinaryPrimitives.ReadUInt64BigEndian(address), BinaryPrimitives.ReadUInt64BigEndian(address[8..]), port);

    /// <summary>
    /// Creates an endpoint from a socket address. It reads the raw bytes, because an <see cref="IPEndPoint"/> would cost two allocations per datagram.
    /// </summary>
    public static NetworkAddress From(SocketAddress address)
    {
        var bytes = address.Buffer.Span;
        var port = BinaryPrimitives.ReadUInt16BigEndian(bytes[2..]);
        return address.Family == AddressFamily.InterNetwork
            ? From(bytes.Slice(4, 4), port)
            : From(bytes.Slice(8, 16), port) with { Scope = BinaryPrimitives.ReadUInt32LittleEndian(bytes[24..]) };
    }

    /// <summary>The address and port of the relay through which this endpoint is reached; zeros if it is reached directly.</summary>
    public (ulong High, ulong Low, ushort Port) Relay { get; init; }

    /// <summary>The part that identifies one subscriber: an IPv4 address, or the /64 network of an IPv6 address.</summary>
    public (ulong High, ulong Low) Host => IsIPv4 ? (High, Low) : (High, 0);

    /// <summary>The surrounding subnet: the /24 network of an IPv4 address, or the /48 network of an IPv6 address.</summary>
    public (ulong High, ulong Low) Neighbourhood => IsIPv4 ? (High, Low & ~0xfful) : (High & ~0xfffful, 1);

    /// <summary>Writes the 16 bytes of the address.</summary>
    public void CopyTo(Span<byte> address)
    {
        BinaryPrimitives.WriteUInt64BigEndian(address, High);
        BinaryPrimitives.WriteUInt64BigEndian(address[8..], Low);
    }

    /// <summary>Whether a socket of this family can send to the address. An IPv6 socket can send to both kinds.</summary>
    public bool Fits(AddressFamily family) => family == AddressFamily.InterNetworkV6 || IsIPv4;

    /// <summary>Writes the address and port into a socket address, whose family must be the socket's and satisfy <see cref="Fits"/>.</summary>
    public void CopyTo(SocketAddress address)
    {
        var bytes = address.Buffer.Span;
        BinaryPrimitives.WriteUInt16BigEndian(bytes[2..], Port);
        if (address.Family == AddressFamily.InterNetwork)
        {
            BinaryPrimitives.WriteUInt32BigEndian(bytes[4..], (uint)Low);
            return;
        }

        CopyTo(bytes[8..]);
        BinaryPrimitives.WriteUInt32LittleEndian(bytes[24..], Scope);
    }

    private bool IsIPv4 => High == 0 && (Low & 0xffff_ffff_0000_0000) == MappedIPv4;
}
