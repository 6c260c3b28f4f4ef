using System.Net;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Both ends of a client's connection to one server, in place of the transport. Unreliable messages may be lost or reordered, the others
/// arrive in order, and none arrives twice. Both ends use the congestion control that they use on LiteNetLib.
/// </summary>
internal sealed class PlayerPath(
    WholeMesh mesh, SimulatedPlayer player, ServerPlace place, ConnectReason reason, TimeSpan now, TrafficCount traffic)
    : ServerConnection(place, reason, now)
{
    private const long SilenceMax = 5 * Timeline.Second;
    private const long RepeatEvery = 60 * Timeline.Millisecond;
    private const long MeasureEvery = 100 * Timeline.Millisecond;

    private readonly Timeline _time = mesh.Time;
    private readonly long[] _arrivals = new long[3];
    private readonly Queue<(long LeftAt, byte[] Message)> _inbox = [];
    private readonly ReceiptLog _snapshots = new(mesh.Time.Now);
    private readonly ReceiptLog _inputs = new(mesh.Time.Now);
    private uint _inputsSent;
    private SnapshotsSeen _inputsArrived;
    private long _measuredAt;
    private long _heardAt = mesh.Time.Now;
    private long _arrivalAtServer;
    private TimeSpan _polledAt = now;
    private TimeSpan _signOfLifeAt = now;
    private DenyReason? _ended;
    private bool _isOpen;
    private bool _isConnected;

    public int Connection { get; } = mesh.NextConnection();

    public GameServerProcess Process { get; private set; } = mesh.Servers[place.Server];

    /// <summary>The server has dropped this connection, and sends and receives nothing on it any more.</summary>
    public bool HasTimedOut { get; private set; }

    /// <summary>The client has closed this connection, or is gone.</summary>
    public bool IsClosed { get; set; }

    /// <summary>When the message that the client has taken last left the server.</summary>
    public long TakenLeftAt { get; private set; }

    public override bool Connected => _isConnected;

    public override DenyReason? Ended => _ended;

    public override TimeSpan RoundTrip => TimeSpan.FromMicroseconds(Control.RoundTripMicros);

    public override (ulong Sent, ulong Received) Incoming => default;

    public override CongestionControl Control => _inputs.Control;

    public override TimeSpan SignOfLifeAt => _signOfLifeAt;

    protected override TimeSpan AnsweredAt => _signOfLifeAt;

    public static ServerPlace PlaceOf(string server) => ServerPlace.Direct(server, $"{IPAddress.Loopback}", 1, [IPAddress.Loopback]);

    /// <summary>Repeats the request until a process of the server's name accepts it.</summary>
    public void Open(Ticket ticket) => ToServer(bytes: 0, () =>
    {
        _isOpen = true;
        Process.ClientUp(this, ticket, Reason);
        ToClient(Delivery.Reliable, bytes: 0, () => { });
    }, () =>
    {
        Process = mesh.Servers[Server];
        Open(ticket);
    });

    public override void Poll(TimeSpan now) => _polledAt = now;

    public override bool TryTake(out ReadOnlySpan<byte> message)
    {
        var hasOne = _inbox.TryDequeue(out var next);
        TakenLeftAt = next.LeftAt;
        message = next.Message;
        return hasOne;
    }

    public override bool HasRoom()
    {
        _inputs.Pass(_time.Now);
        return mesh.Script is not null || Control.HasRoomForMessage;
    }

    public override void Send(ReadOnlySpan<byte> message, Delivery delivery)
    {
        var bytes = message.ToArray();
        var number = delivery == Delivery.Unreliable ? ++_inputsSent : default(uint?);
        if (number is not null)
            _inputs.Sent(number.Value, bytes.Length + SealedConnection.Overhead + CongestionControl.HeaderBytes, _time.Now);
        for (var left = player.CopiesOf((MessageKind)bytes[0]); left > 0; left--)
        {
            if (number is null)
                ToServer(bytes.Length, () => Receive(bytes, number));
            else if (ArrivalAtServer(bytes.Length) is { } arrival)
                _time.At(arrival, () => Process.Do(() => Receive(bytes, number)));
        }
    }

    public override void SayClosed()
    {
    }

    /// <summary>The server learns of the end in any case, if only by its time-out.</summary>
    public override void Dispose()
    {
        IsClosed = true;
        ToServer(bytes: 0, () => Process.ClientDown(this));
    }

    /// <summary>The client's transport reports that the connection has failed.</summary>
    public void Break()
    {
        _inbox.Clear();
        _ended = DenyReason.None;
    }

    /// <summary>A tick's message leaves the server. It acknowledges the client's packets.</summary>
    public void ToClient(byte[] message, Delivery delivery)
    {
        var (leftAt, acknowledged) = (_time.Now, _inputsArrived);
        _snapshots.SentToClient(message, delivery, leftAt);
        ToClient(delivery, message.Length, () =>
        {
            _inputs.Received(acknowledged, _time.Now);
            _inbox.Enqueue((leftAt, message));
        });
    }

    public void Offer(OfferStandby offer)
    {
        var ticket = SimulatedGateway.Issue(mesh, player.Id, player.Name, offer.Session, offer.Server, isStandby: true);
        var message = new byte[StandbyOffer.SizeMax];
        var length = new StandbyOffer(offer.Server, $"{IPAddress.Loopback}", 1, default, ticket).Write(message);
        ToClient(message[..length], Delivery.Reliable);
    }

    /// <summary>The server ends the connection.</summary>
    public void End(DenyReason reason) => ToClient(Delivery.Reliable, bytes: 0, () =>
    {
        _ended = reason;
        player.OnDenied(this, reason);
    });

    /// <summary>Both ends send keep-alives. The server drops a silent client, and measures the path to the others.</summary>
    protected override void SendDue(TimeSpan now)
    {
        if (!_isOpen || _time.Now - _measuredAt < MeasureEvery)
            return;

        _measuredAt = _time.Now;
        if (!mesh.Network.IsCut(player.Name, Server))
            _heardAt = _time.Now;
        if (_time.Now - _heardAt > SilenceMax)
        {
            _isOpen = false;
            HasTimedOut = true;
            Process.Do(() => Process.ClientDown(this));
        }

        if (!_isOpen || !Process.IsRunning)
            return;

        if (_isConnected && !mesh.Network.IsCut(Server, player.Name))
            _signOfLifeAt = now;
        _snapshots.Pass(_time.Now);
        if (mesh.Script is null)
            Process.ClientPathChanged(this, ClientPath.Of(_snapshots.Control, bulkBytesWaiting: 0, silenceMicros: _time.Now - _heardAt));
    }

    private void Receive(byte[] message, uint? number)
    {
        _inputsArrived = number is null ? _inputsArrived : _inputsArrived.With(number.Value);
        _snapshots.ReceivedFromClient(message, _time.Now);
        Process.ClientMessage(this, message);
    }

    private long? ArrivalAtServer(int bytes) => mesh.Network.IsCut(player.Name, Server) ? null : player.Link.ArrivalAtServer(bytes);

    private void ToClient(Delivery delivery, int bytes, Action arrive)
    {
        if (HasTimedOut || IsClosed)
            return;

        if ((mesh.Network.IsCut(Server, player.Name) ? null : player.Link.ArrivalAtPlayer(bytes)) is not { } arrival)
        {
            if (delivery != Delivery.Unreliable && Process.IsAlive)
                _time.After(RepeatEvery, () => ToClient(delivery, bytes, arrive));
            return;
        }

        if (delivery != Delivery.Unreliable)
            arrival = _arrivals[(int)delivery] = Math.Max(_arrivals[(int)delivery] + 1, arrival);
        _time.At(arrival, () =>
        {
            if (IsClosed || _ended is not null)
                return;

            _isConnected = true;
            _signOfLifeAt = _polledAt;
            traffic.Received(bytes + SealedConnection.Overhead);
            arrive();
        });
    }

    private void ToServer(int bytes, Action arrive, Action? ifDead = null)
    {
        if (!Process.IsAlive)
        {
            if (ifDead is not null && !IsClosed)
                _time.After(TransportLimits.RequestMicros, ifDead);
        }
        else if (ArrivalAtServer(bytes) is { } arrival)
        {
            _time.At(_arrivalAtServer = Math.Max(_arrivalAtServer + 1, arrival), () => Process.Do(arrive));
        }
        else
        {
            _time.After(RepeatEvery, () => ToServer(bytes, arrive, ifDead));
        }
    }
}
