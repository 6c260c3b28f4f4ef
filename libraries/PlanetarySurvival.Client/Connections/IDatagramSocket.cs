using System.Net;

namespace PlanetarySurvival.Client;

/// <summary>
/// The client's datagram transport: a <see cref="UdpSocket"/> unless <see cref="GameClientOptions.OpenSocket"/> supplies another. Wrap one to simulate loss,
/// delay, duplication or reordering. It is called on the thread that steps the client and must not block.
/// </summary>
public interface IDatagramSocket : IDisposable
{
    /// <summary>Sends one datagram, without any delivery guarantee.</summary>
    /// <param name="datagram">At most 1232 bytes; valid only during the call.</param>
    /// <param name="to">The destination. The client never modifies this object after first passing it.</param>
    void Send(ReadOnlySpan<byte> datagram, SocketAddress to);

    /// <summary>Receives the next datagram from any sender. Returns its length, or 0 if there is none.</summary>
    /// <param name="buffer">A buffer large enough for any datagram of the protocol. Larger datagrams are dropped.</param>
    int Receive(Span<byte> buffer);

    /// <summary>
    /// Sends from a new source port from now on. The client calls it when all servers are silent, because a load balancer may have pinned the old port to a
    /// dead relay. The default does nothing; a wrapper should pass it on.
    /// </summary>
    void Rebind()
    {
    }
}
