using System.Net;
using System.Net.Sockets;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>A UDP port that is open to everybody, IPv4 and IPv6 in one. One thread receives, any number may send.</summary>
public sealed class DatagramPort : IDisposable
{
    // A tick of 500 clients arrives at once; Linux gives what net.core.rmem_max allows.
    private const int BufferBytes = 8 * 1024 * 1024;

    private readonly IPAddress _address;
    private readonly Socket _socket;
    private readonly Action<SocketError> _lost;
    private long _bytesReceived;
    private long _bytesSent;
    private long _datagramsReceived;
    private long _datagramsSent;

    /// <summary>For an address of this machine, localhost, or * for all; <paramref name="lost"/> hears of each datagram that could not come or go.</summary>
    public DatagramPort(string host, Action<SocketError> lost, bool batches = false)
    {
        (_address, _lost) = (AddressOf(host), lost);
        _socket = new Socket(_address.AddressFamily, SocketType.Dgram, ProtocolType.Udp);
        GrowBuffer(_socket.ReceiveBufferSize, bytes => _socket.ReceiveBufferSize = bytes);
        GrowBuffer(_socket.SendBufferSize, bytes => _socket.SendBufferSize = bytes);
        if (_address.Equals(IPAddress.IPv6Any))
            _socket.DualMode = true;
        IsBatched = batches && DatagramBatch.IsSupported;
        if (IsBatched)
            DatagramBatch.AskForTimestamps(_socket);
    }

    /// <summary>Whether a <see cref="DatagramReader"/> and a <see cref="DatagramWriter"/> move several datagrams with one system call.</summary>
    public bool IsBatched { get; }

    /// <summary>The size of the receive buffer that the system has granted.</summary>
    public int ReceiveBufferBytes => _socket.ReceiveBufferSize;

    internal SafeSocketHandle Handle => _socket.SafeHandle;

    /// <summary>UDP payload bytes that were received.</summary>
    public long BytesReceived => Volatile.Read(ref _bytesReceived);

    /// <summary>UDP payload bytes that were sent.</summary>
    public long BytesSent => Volatile.Read(ref _bytesSent);

    /// <summary>Datagrams that were received.</summary>
    public long DatagramsReceived => Volatile.Read(ref _datagramsReceived);

    /// <summary>Datagrams that were sent.</summary>
    public long DatagramsSent => Volatile.Read(ref _datagramsSent);

    /// <summary>Whether no datagram is waiting. False if the port is closed, which <see cref="Receive"/> then reports.</summary>
    public bool IsDrained
    {
        get
        {
            try
            {
                return _socket.Available == 0;
            }
            catch (Exception exception) when (exception is ObjectDisposedException or SocketException)
            {
                return false;
            }
        }
    }

    /// <summary>Takes a port; 0 takes a free one.</summary>
    /// <param name="port">Which.</param>
    /// <param name="name">Its setting under <c>Endpoints</c>.</param>
    public void Bind(int port, string name)
    {
        try
        {
            _socket.Bind(new IPEndPoint(_address, port));
        }
        catch (SocketException exception)
        {
            throw new InvalidOperationException(
                $"Cannot open UDP port {port} on {_address} ({exception.SocketErrorCode}); another process may be using it. " +
                $"Set Endpoints:{name} to another port.",
                exception);
        }
    }

    /// <summary>Room for an address of a sender or receiver.</summary>
    public SocketAddress NewAddress() => new(_socket.AddressFamily);

    /// <summary>Waits for the next datagram. Its length, cut at the buffer's; 0 if none came, -1 if the port is closed.</summary>
    public int Receive(Span<byte> buffer, SocketAddress from)
    {
        try
        {
            var length = _socket.ReceiveFrom(buffer, SocketFlags.None, from);
            CountReceived(length);
            return length;
        }
        catch (ObjectDisposedException)
        {
            return -1;
        }
        catch (SocketException exception)
        {
            if (exception.SocketErrorCode is SocketError.OperationAborted or SocketError.Interrupted or SocketError.NotSocket)
                return -1;

            // Windows tells here that an earlier datagram did not arrive, or that this one is too large.
            _lost(exception.SocketErrorCode);
            return 0;
        }
    }

    /// <summary>Sends one datagram, or loses it.</summary>
    public void Send(ReadOnlySpan<byte> datagram, SocketAddress to)
    {
        try
        {
            _socket.SendTo(datagram, SocketFlags.None, to);
            CountSent(datagram.Length);
        }
        catch (SocketException exception)
        {
            _lost(exception.SocketErrorCode);
        }
        catch (ObjectDisposedException)
        {
            _lost(SocketError.NotSocket);
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _socket.Dispose();

    /// <summary>Sets the largest buffer size that the system accepts.</summary>
    internal static void GrowBuffer(int presentBytes, Action<int> setBytes)
    {
        for (var bytes = BufferBytes; bytes > presentBytes; bytes /= 2)
        {
            try
            {
                setBytes(bytes);
                return;
            }
            catch (SocketException refusal) when (refusal.SocketErrorCode == SocketError.NoBufferSpaceAvailable)
            {
                // Older macOS kernels refuse a size above their limit, where other systems reduce it.
            }
        }
    }

    /// <summary>The address to bind for <c>Endpoints:Host</c>.</summary>
    public static IPAddress AddressOf(string host) => host switch
    {
        "*" => Socket.OSSupportsIPv6 ? IPAddress.IPv6Any : IPAddress.Any,
        "localhost" => IPAddress.Loopback,
        _ when IPAddress.TryParse(host, out var address) => address,
        _ => throw new InvalidOperationException($"Endpoints:Host is '{host}'; it must be an IP address, localhost or *."),
    };

    internal void CountReceived(int bytes)
    {
        Volatile.Write(ref _bytesReceived, _bytesReceived + bytes);
        Volatile.Write(ref _datagramsReceived, _datagramsReceived + 1);
    }

    internal void CountSent(int bytes)
    {
        Interlocked.Add(ref _bytesSent, bytes);
        Interlocked.Increment(ref _datagramsSent);
    }

    internal void CountLost(SocketError error) => _lost(error);
}
