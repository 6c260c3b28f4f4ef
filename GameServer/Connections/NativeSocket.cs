using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// The clients' UDP port. Datagrams that a relay passed on have its label before them; it is taken off here, and put before whatever goes back that way.
/// Those of one relay travel in bundles. At a time, one thread may receive, one may answer handshakes, and one may send the rest.
/// </summary>
internal sealed class NativeSocket : IDisposable
{
    private const int BytesMax = RelayBundle.BytesMax;

    private readonly DatagramPort _port;
    private readonly DatagramReader _reader;
    private readonly DatagramWriter _writer;
    private readonly RelaySeal _relays;
    private readonly ServerMetrics _metrics;
    private readonly SocketAddress _answered;
    private readonly SocketAddress _relay;
    private readonly byte[] _labelled = new byte[BytesMax];
    private readonly RelayBundler _bundler = new();

    // The entries of the last bundle that have not been received yet lie at the end.
    private readonly byte[] _entries = new byte[BytesMax];
    private int _entryBytes;
    private long _deadline = long.MaxValue;

    public NativeSocket(EndpointOptions endpoints, RelaySeal relays, ServerMetrics metrics)
    {
        (_relays, _metrics) = (relays, metrics);
        _port = new DatagramPort(endpoints.Host, error => metrics.PacketDropped(ReasonOf(error)), endpoints.BatchDatagrams);
        (_reader, _writer, _answered) = (new DatagramReader(_port, BytesMax + 1), new DatagramWriter(_port, BytesMax), _port.NewAddress());
        _relay = _port.NewAddress();
    }

    public Traffic Traffic => new(_port.BytesReceived, _port.BytesSent, _port.DatagramsReceived, _port.DatagramsSent);

    /// <inheritdoc cref="DatagramPort.IsBatched"/>
    public bool IsBatched => _port.IsBatched;

    /// <inheritdoc cref="DatagramPort.ReceiveBufferBytes"/>
    public int ReceiveBufferBytes => _port.ReceiveBufferBytes;

    /// <inheritdoc cref="DatagramReader.IsDrained"/>
    public bool IsDrained => _entryBytes == 0 && _reader.IsDrained;

    /// <summary>When the last datagram arrived, in clock microseconds.</summary>
    public long ArrivedAt => MonotonicClock.NowMicroseconds - _reader.AgeMicroseconds;

    /// <summary>Whether sending waits for room in the socket's buffer. Otherwise a datagram that finds none is lost.</summary>
    public bool MayWait { get; set; } = true;

    /// <summary>Takes the port.</summary>
    public void Bind(int port) => _port.Bind(port, nameof(EndpointOptions.Game));

    /// <summary>See <see cref="DatagramReader.TryReceive"/>. The datagram is also empty if its label is forged.</summary>
    public bool TryReceive(bool wait, out ReadOnlySpan<byte> datagram, out NetworkAddress from)
    {
        var isReceived = TryTakeNext(wait, out datagram);
        from = datagram.IsEmpty ? default : NetworkAddress.From(_reader.From);
        if (!RelayLabel.IsOn(datagram))
            return isReceived;

        if (_relays.TryRead(datagram, out var client))
        {
            from = client with { Relay = (from.High, from.Low, from.Port) };
            datagram = datagram[RelayLabel.Size..];
        }
        else
        {
            // The rest of its bundle goes too, so a forged bundle costs no more than a forged datagram.
            _metrics.PacketDropped(DropReason.Forged);
            _entryBytes = 0;
            datagram = default;
        }

        return true;
    }

    /// <summary>Sends the answer to a handshake at once.</summary>
    public void Answer(ReadOnlySpan<byte> datagram, in NetworkAddress to)
    {
        Span<byte> labelled = stackalloc byte[BytesMax];
        var labelLength = Route(to, _answered, labelled);
        datagram.CopyTo(labelled[labelLength..]);
        _port.Send(labelled[..(labelLength + datagram.Length)], _answered);
    }

    /// <summary>Sends one datagram by the next <see cref="Flush"/>, or loses and counts it.</summary>
    public void Send(ReadOnlySpan<byte> datagram, ClientRoute to, long deadline = long.MaxValue)
    {
        if (to.Label is [])
        {
            _writer.Add(datagram, to.Address);
        }
        else
        {
            to.Label.CopyTo(_labelled, 0);
            datagram.CopyTo(_labelled.AsSpan(to.Label.Length));
            _bundler.Add(_labelled.AsSpan(0, to.Label.Length + datagram.Length), NetworkAddress.From(to.Address));
        }

        _deadline = Math.Min(_deadline, deadline);
        if (_writer.Count + _bundler.Count == DatagramWriter.Capacity || _bundler.IsFull)
            Flush();
    }

    /// <summary>Sends what was collected, unless the process was paused meanwhile until a lease had expired (invariant I1).</summary>
    public void Flush()
    {
        var collected = _writer.Count + _bundler.Entries;
        if (collected > 0 && MonotonicClock.NowMicroseconds >= _deadline)
        {
            for (var i = 0; i < collected; i++)
                _metrics.PacketDropped(DropReason.PermissionGone);
            _writer.Clear();
            _bundler.Clear();
        }

        for (var i = 0; i < _bundler.Count; i++)
        {
            var bundle = _bundler.Datagram(i, out var relay);
            relay.CopyTo(_relay);
            _writer.Add(bundle, _relay);
        }

        _bundler.Clear();
        _writer.Flush(MayWait);
        _deadline = long.MaxValue;
    }

    /// <summary>The way to a client, to be kept for as long as its address stays.</summary>
    public ClientRoute RouteTo(in NetworkAddress client)
    {
        var address = _port.NewAddress();
        Span<byte> label = stackalloc byte[RelayLabel.Size];
        return new ClientRoute(address, label[..Route(client, address, label)].ToArray());
    }

    /// <inheritdoc/>
    public void Dispose() => _port.Dispose();

    private static DropReason ReasonOf(SocketError error) => error switch
    {
        SocketError.MessageSize => DropReason.TooLarge,
        SocketError.WouldBlock => DropReason.SendingBehind,
        _ => DropReason.SocketError,
    };

    // A malformed bundle is returned whole, and dropped like any datagram of an unknown kind.
    private bool TryTakeNext(bool wait, out ReadOnlySpan<byte> datagram)
    {
        if (_entryBytes == 0)
        {
            var isReceived = _reader.TryReceive(wait, out datagram);
            if (!RelayBundle.TryRead(datagram, out var entries))
                return isReceived;

            _entryBytes = entries.Length;
            entries.CopyTo(_entries.AsSpan(^_entryBytes));
        }

        ReadOnlySpan<byte> rest = _entries.AsSpan(^_entryBytes);
        datagram = RelayBundle.Take(ref rest);
        _entryBytes = rest.Length;
        return true;
    }

    // Returns the length of the label.
    private int Route(in NetworkAddress client, SocketAddress address, Span<byte> label)
    {
        if (client.Relay == default)
        {
            client.CopyTo(address);
            return 0;
        }

        _relays.Label(client, label);
        new NetworkAddress(client.Relay.High, client.Relay.Low, client.Relay.Port).CopyTo(address);
        return RelayLabel.Size;
    }
}

/// <summary>Where a client's datagrams go: to itself, or to a relay that reads the label before them.</summary>
internal sealed record ClientRoute(SocketAddress Address, byte[] Label);
