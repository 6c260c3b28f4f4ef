using System.Collections.Concurrent;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// The game port. The tick receives in batches, which saves a wake-up for each datagram. The receive thread answers handshakes, and takes over under a flood,
/// while the tick stalls, and on a port without batches. The cheap checks come first, so anything but a good datagram costs one look-up and leaves no state.
/// </summary>
internal sealed partial class NativeTransport(
    EndpointOptions endpoints, RelaySeal relays, ConcurrentDictionary<int, ClientConnection> connections, ClientAdmission admission, ClientInbox inbox,
    Func<int> connectionCount, ServerMetrics metrics, ILogger logger) : IClientTransport
{
    /// <summary>Waking the thread costs more than a datagram does. With this many in a millisecond, it lets them gather for one.</summary>
    private const int BusyDatagramsPerMillisecond = 2;

    private const int RateWindowMicroseconds = 100_000;
    private const int StallMicroseconds = 100_000;
    private const int PollDatagramsMin = 512;

    /// <summary>Beyond that, the tick receives this many for each connection: those of a few ticks, if it was late.</summary>
    private const int PollDatagramsPerConnection = 4;

    /// <summary>A small datagram takes about 1 KB of the socket's buffer, which should hold those of several ticks.</summary>
    private const int BufferBytesPerPolledDatagram = 4096;

    private readonly NativeSocket _socket = new(endpoints, relays, metrics);
    private readonly byte[] _answer = new byte[TransportLimits.DatagramBytesMax];
    private readonly byte[] _sent = new byte[TransportLimits.DatagramBytesMax];
    private readonly BoundedQueue<(byte[] Buffer, int Length, NetworkAddress From)> _requests = new(PollDatagramsMin);
    private readonly BufferPool _buffers = new();
    private readonly AutoResetEvent _wake = new(false);
    private readonly Lock _receiving = new();
    private Thread? _thread;
    private int _bufferedMax;
    private long _polledAt;
    private volatile bool _isFlooded;
    private volatile bool _isClosed;

    public Traffic Traffic => _socket.Traffic;

    /// <summary>Whether the tick received everything at its last <see cref="Poll"/>, so that the receive thread is idle.</summary>
    public bool IsPolled { get; private set; }

    /// <inheritdoc cref="NativeSocket.MayWait"/>
    public bool MayWait { set => _socket.MayWait = value; }

    private int PollMax => Math.Min(_bufferedMax, Math.Max(PollDatagramsMin, PollDatagramsPerConnection * connectionCount()));

    private bool MayTickReceive => !_isFlooded && MonotonicClock.NowMicroseconds - Volatile.Read(ref _polledAt) < StallMicroseconds;

    public void Start()
    {
        _socket.Bind(endpoints.Game);
        _bufferedMax = _socket.IsBatched ? Math.Max(_socket.ReceiveBufferBytes / BufferBytesPerPolledDatagram, 1) : 0;
        _thread = new Thread(Run) { Name = "Receive", IsBackground = true };
        _thread.Start();
        Log.Listening(logger, endpoints.Host, endpoints.Game);
    }

    /// <summary>Receives a bounded number of the datagrams that wait, unless the thread is receiving. Called by the tick thread; never waits.</summary>
    public void Poll()
    {
        if (_bufferedMax == 0)
            return;

        Volatile.Write(ref _polledAt, MonotonicClock.NowMicroseconds);
        IsPolled = _receiving.TryEnter();
        if (!IsPolled)
            return;

        try
        {
            _isFlooded = !TryDrain();
        }
        finally
        {
            _receiving.Exit();
        }

        // The receive thread is about to take the connections' locks, and the tick must not wait for those.
        IsPolled = !_isFlooded;
        if (_isFlooded || _requests.Count > 0)
            _wake.Set();
    }

    public void Flush() => _socket.Flush();

    public void Dispose()
    {
        if (_isClosed)
            return;

        _isClosed = true;
        _wake.Set();
        _socket.Dispose();
        _thread?.Join();
    }

    private bool TryDrain()
    {
        for (var left = PollMax; left > 0; left--)
        {
            if (!_socket.TryReceive(wait: false, out var datagram, out var from))
                return true;

            Take(datagram, from, isOnTick: true);
            if (_socket.IsDrained)
                return true;
        }

        return false;
    }

    private void Run()
    {
        // Here it receives all inputs. Elsewhere it mostly receives floods, which must not starve the rest of the process.
        if (!_socket.IsBatched)
            HighPriority.Begin();
        while (!_isClosed)
        {
            AnswerRequests();
            if (MayTickReceive)
            {
                _wake.WaitOne(TimeSpan.FromMicroseconds(StallMicroseconds));
                continue;
            }

            lock (_receiving)
            {
                AnswerRequests();
                ReceiveUntilTickMay();
            }
        }
    }

    private void ReceiveUntilTickMay()
    {
        var (windowStart, count, isBusy) = (MonotonicClock.NowMicroseconds, 0L, false);
        while (!MayTickReceive && _socket.TryReceive(wait: true, out var datagram, out var from))
        {
            var now = MonotonicClock.NowMicroseconds;
            Take(datagram, from, isOnTick: false);
            count++;
            if (now - windowStart >= RateWindowMicroseconds)
            {
                var perSecond = 1_000_000 * count / (now - windowStart);
                (windowStart, count, isBusy) = (now, 0, perSecond >= 1000 * BusyDatagramsPerMillisecond);
                _isFlooded = perSecond > PollMax * ProtocolLimits.TickRate / 2;
            }

            if (isBusy && _socket.IsDrained)
                Thread.Sleep(1);
        }
    }

    private void AnswerRequests()
    {
        while (_requests.TryDequeue(out var request))
        {
            if (Answer(request.Buffer.AsSpan(0, request.Length), request.From) is { } reason)
                metrics.PacketDropped(reason);
            _buffers.Return(request.Buffer);
        }
    }

    private void Take(ReadOnlySpan<byte> datagram, in NetworkAddress from, bool isOnTick)
    {
        var reason = datagram switch
        {
            [] => null,
            { Length: > TransportLimits.DatagramBytesMax } => DropReason.TooLarge,
            [(byte)DatagramKind.Request, ..] => isOnTick ? Defer(datagram, from) : Answer(datagram, from),
            _ => RelayProbe.TryTake(datagram, from, connections) ? null : TakeSealed(datagram, from),
        };
        if (reason is { } dropped)
            metrics.PacketDropped(dropped);
    }

    private DropReason? Defer(ReadOnlySpan<byte> request, in NetworkAddress from)
    {
        if (_requests.IsFull)
            return DropReason.HandshakeIgnored;

        var buffer = _buffers.Rent(request.Length);
        request.CopyTo(buffer);
        _requests.EnqueueAlways((buffer, request.Length, from));
        return null;
    }

    // Null if the datagram was of use.
    private DropReason? TakeSealed(ReadOnlySpan<byte> datagram, in NetworkAddress from)
    {
        if (!SealedConnection.TryReadAddressee(datagram, out var id))
            return DropReason.Malformed;
        if (connections.GetValueOrDefault((int)id) is not NativeConnection connection)
            return DropReason.Unconnected;

        return inbox.ReasonToDrop(connection) ?? Take(connection, datagram, from);
    }

    private DropReason? Take(NativeConnection connection, ReadOnlySpan<byte> datagram, in NetworkAddress from)
    {
        lock (connection.Lock)
        {
            if (connection.IsOver)
                return DropReason.Unconnected;

            var end = connection.End;
            var now = _socket.ArrivedAt;
            if (end.Receive(datagram, from, now).ToDropReason() is { } reason)
                return reason;

            while (end.TryTake(out var message, out _))
                inbox.Add(connection, message);

            if (!end.IsBroken || end.IsClosing)
                return null;

            end.Close(DenyReason.Malformed, now);
            return DropReason.TooLarge;
        }
    }

    private DropReason? Answer(ReadOnlySpan<byte> datagram, in NetworkAddress from)
    {
        var outcome = admission.Answer(datagram, from, _answer);

        // In place before the answer leaves: the client may speak at once, and so may the tick.
        if (outcome.Admission is { } accepted)
        {
            var connection = new NativeConnection((int)accepted.Connection, accepted.Sealed, _socket, _sent);
            connections[connection.Id] = connection;
            admission.Admit(connection, accepted.Ticket, accepted.Reason, outcome.Protocol);
        }

        if (outcome.Length == 0)
            return DropReason.HandshakeIgnored;

        _socket.Answer(_answer.AsSpan(0, outcome.Length), from);
        return null;
    }

    private static partial class Log
    {
        [LoggerMessage(2000, LogLevel.Information, "Listening for clients on {Host}, UDP port {Port}.")]
        public static partial void Listening(ILogger logger, string host, int port);
    }
}
