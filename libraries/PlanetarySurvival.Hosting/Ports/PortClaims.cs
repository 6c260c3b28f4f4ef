using System.Net;
using System.Net.Sockets;

namespace PlanetarySurvival.Hosting.Ports;

/// <summary>
/// Free ports that nobody else who asks in this way is given, in any process, though seconds pass until a program opens them. They come in blocks, and a
/// block is of whoever holds its first port open.
/// </summary>
internal sealed class PortClaims : IDisposable
{
    // Below the range from which Linux (32768) and others (49152) take the ports of outgoing connections.
    public const int First = 20_000;
    public const int End = 32_000;
    private const int BlockSize = 50;

    private readonly Lock _lock = new();
    private readonly List<Socket> _held = [];
    private SortedSet<int> _left = [];

    /// <summary>Whether a port of 127.0.0.1 is free now, for TCP and UDP.</summary>
    public static bool IsFree(int port)
    {
        using var tcp = TryOpen(port, SocketType.Stream);
        using var udp = TryOpen(port, SocketType.Dgram);
        return tcp is not null && udp is not null;
    }

    /// <summary>Another port; null if there is none left.</summary>
    /// <param name="offset">If not 0, the port that lies so far above it is claimed too.</param>
    public int? Next(int offset = 0)
    {
        lock (_lock)
        {
            while (_left.Count > 0 || TryClaimBlock())
            {
                var port = _left.Min;
                _left.Remove(port);
                if (IsFree(port) && (offset == 0 || (_left.Remove(port + offset) && IsFree(port + offset))))
                    return port;
            }

            return null;
        }
    }

    public void Dispose() => _held.ForEach(socket => socket.Dispose());

    // At random, so that what is left of an earlier start does not talk to this one.
    private bool TryClaimBlock()
    {
        foreach (var first in Enumerable.Sequence(First, End - 1, BlockSize).Shuffle())
        {
            if (TryOpen(first, SocketType.Dgram) is not { } claim)
                continue;

            _held.Add(claim);
            _left = new(Enumerable.Range(first + 1, BlockSize - 1));
            return true;
        }

        return false;
    }

    private static Socket? TryOpen(int port, SocketType type)
    {
        var socket = new Socket(AddressFamily.InterNetwork, type, type == SocketType.Stream ? ProtocolType.Tcp : ProtocolType.Udp);
        try
        {
            // It must not listen: a child process that starts meanwhile has a copy until its exec, which would keep the port in use.
            socket.Bind(new IPEndPoint(IPAddress.Loopback, port));
            return socket;
        }
        catch (SocketException)
        {
            socket.Dispose();
            return null;
        }
    }
}
