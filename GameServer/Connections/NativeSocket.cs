using System.Net;
using System.Net.Sockets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>
/// The clients' UDP port. Datagrams that a relay passed on have its label before them; it is taken off here, and put before whatever goes back that way.
/// One thread receives and answers handshakes, another sends the rest.
/// </summary>
internal sealed class NativeSocket : IDisposable
{
    private readonly DatagramPort _port;
    private readonly RelaySeal _relays;
    private readonly ServerMetrics _metrics;
    private readonly SocketAddress _from;
    private readonly byte[] _received = new byte[RelayLabel.Size + TransportLimits.DatagramBytesMax + 1];
    private int _labelLength;

    /// <summary>For an address of this machine, localhost, or * for all.</summary>
    public NativeSocket(string host, RelaySeal relays, ServerMetrics metrics)
    {
        (_relays, _metrics) = (relays, metrics);
        _port = new DatagramPort(host, error => metrics.PacketDropped(error == SocketError.MessageSize ? DropReason.TooLarge : DropReason.SocketError));
        _from = _port.NewAddress();
    }

    public Traffic Traffic => new(_port.BytesReceived, _port.BytesSent, _port.DatagramsReceived, _port.DatagramsSent);

    /// <summary>Whether the next receive would wait.</summary>
    public bool IsDrained => _port.IsDrained;

    /// <summary>Takes the port.</summary>
    public void Bind(int port) => _port.Bind(port, nameof(EndpointOptions.Game));

    /// <summary>Waits for the next datagram. It is valid until the next call, and empty if none of use came. False if the port is closed.</summary>
    public bool TryReceive(out ReadOnlySpan<byte> datagram, out NetworkAddress from)
    {
        var length = _port.Receive(_received, _from);
        datagram = _received.AsSpan(0, Math.Max(length, 0));
        from = length > 0 ? NetworkAddress.From(_from) : default;
        _labelLength = 0;
        if (!RelayLabel.IsOn(datagram))
            return length >= 0;

        if (_relays.TryRead(datagram, out var client))
        {
            from = client with { Relay = (from.High, from.Low, from.Port) };
            _labelLength = RelayLabel.Size;
            datagram = datagram[RelayLabel.Size..];
        }
        else
        {
            _metrics.PacketDropped(DropReason.Forged);
            datagram = default;
        }

        return true;
    }

    /// <summary>Sends one datagram to who sent the last one that was received, the same way. For the thread that receives.</summary>
    public void Answer(ReadOnlySpan<byte> datagram) => Send(datagram, _from, _received.AsSpan(0, _labelLength));

    /// <summary>Sends one datagram, or loses and counts it.</summary>
    public void Send(ReadOnlySpan<byte> datagram, ClientRoute to) => Send(datagram, to.Address, to.Label);

    /// <summary>The way to a client, to be kept for as long as its address stays.</summary>
    public ClientRoute RouteTo(in NetworkAddress client)
    {
        var address = _port.NewAddress();
        if (client.Relay == default)
        {
            client.CopyTo(address);
            return new ClientRoute(address, []);
        }

        var label = new byte[RelayLabel.Size];
        _relays.Label(client, label);
        new NetworkAddress(client.Relay.High, client.Relay.Low, client.Relay.Port).CopyTo(address);
        return new ClientRoute(address, label);
    }

    /// <inheritdoc/>
    public void Dispose() => _port.Dispose();

    private void Send(ReadOnlySpan<byte> datagram, SocketAddress to, ReadOnlySpan<byte> label)
    {
        if (label.IsEmpty)
        {
            _port.Send(datagram, to);
            return;
        }

        Span<byte> labelled = stackalloc byte[RelayLabel.Size + TransportLimits.DatagramBytesMax];
        label.CopyTo(labelled);
        datagram.CopyTo(labelled[label.Length..]);
        _port.Send(labelled[..(label.Length + datagram.Length)], to);
    }
}

/// <summary>Where a client's datagrams go: to itself, or to a relay that reads the label before them.</summary>
internal sealed record ClientRoute(SocketAddress Address, byte[] Label);
