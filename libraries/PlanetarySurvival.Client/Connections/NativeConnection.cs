using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Client.Connections;

/// <summary>A connection on the native transport. All of them share the client's socket, and <see cref="ServerConnections"/> receives for them.</summary>
internal sealed class NativeConnection(
    ServerPlace place, ConnectReason reason, TimeSpan now, ClientHandshake handshake, IDatagramSocket socket, TrafficCount traffic)
    : ServerConnection(place, reason, now)
{
    // Room for a routing header, and then the datagram.
    private readonly byte[] _buffer = new byte[RelayRoute.Size + TransportLimits.DatagramBytesMax];
    private long _now = Micros(now);

    /// <summary>The client's connection id, which the server writes into each datagram.</summary>
    public uint Number => handshake.Number;

    public override bool Connected => handshake.Connection is not null;

    public override DenyReason? Ended => handshake.Refused ?? handshake.Connection?.Ended;

    public override (ulong Sent, ulong Received) Incoming => handshake.Connection?.Incoming ?? default;

    public override TimeSpan SignOfLifeAt => handshake.Connection is { } end ? TimeSpan.FromMicroseconds(end.HeardAt) : OpenedAt;

    public override CongestionControl? Control => handshake.Connection?.Control;

    protected override TimeSpan AnsweredAt => handshake.Connection is { } end ? TimeSpan.FromMicroseconds(end.AcknowledgedAt) : OpenedAt;

    private Span<byte> Datagram => _buffer.AsSpan(RelayRoute.Size);

    /// <summary>Processes a datagram. <see cref="TryTake"/> returns its messages.</summary>
    public void Receive(ReadOnlySpan<byte> datagram, TimeSpan now)
    {
        _now = Micros(now);
        handshake.Read(datagram, _now);
        handshake.Connection?.Receive(datagram, default, _now);
    }

    public override void Poll(TimeSpan now) => _now = Micros(now);

    public override bool HasRoom()
    {
        Control?.Pass(_now);
        return Control is { HasRoomForMessage: true };
    }

    public override bool TryTake(out ReadOnlySpan<byte> message)
    {
        message = default;
        return handshake.Connection?.TryTake(out message, out _) ?? false;
    }

    public override void Send(ReadOnlySpan<byte> message, Delivery delivery)
    {
        if (handshake.Connection is not { } end)
            return;

        if (delivery == Delivery.Unreliable)
            Send(end.Write(message, Datagram, _now));
        else if (!end.TrySend(message, delivery))
            end.Close(DenyReason.TooSlow, _now);
    }

    // Nobody drives the connection afterwards, so all repetitions of the close frame leave at once.
    public override void SayClosed()
    {
        handshake.Connection?.Close(DenyReason.Idle, _now);
        for (var i = 0; i < SealedConnection.ClosesMin; i++)
            SendDue(TimeSpan.FromMicroseconds(_now + SealedConnection.CloseMicros));
    }

    public override void Dispose() => handshake.Connection?.Dispose();

    protected override void SendDue(TimeSpan now)
    {
        _now = Micros(now);
        Send(handshake.Write(Datagram, _now));
        handshake.Connection?.SendsClock = Extensions.HasFlag(ProtocolExtensions.Clocks);
        handshake.Connection?.KeepAliveMicros = IsProbing(now) ? 1000 * ProbeMilliseconds : TransportLimits.KeepAliveMicros;
        while (handshake.Connection?.WriteDue(Datagram, _now) is > 0 and var length)
            Send(length);
    }

    private void Send(int length)
    {
        if (length == 0)
            return;

        Way.Route?.Write(_buffer);
        var datagram = _buffer.AsSpan((Way.Route is null ? RelayRoute.Size : 0)..(RelayRoute.Size + length));
        socket.Send(datagram, Way.Serialize());
        traffic.Sent(datagram.Length);
    }
}
