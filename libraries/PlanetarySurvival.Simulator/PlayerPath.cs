using System.Runtime.CompilerServices;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Both ends of a client's connection to one server, in place of the transport. Unreliable messages may be lost or reordered, the others
/// arrive in order, and none arrives twice. Both ends use the congestion control that they use on LiteNetLib.
/// </summary>
internal sealed class PlayerPath(
    WholeMesh mesh, SimulatedPlayer player, ServerPlace place, ConnectReason reason, TimeSpan now, TrafficCount traffic)
    : ReceiptConnection(place, reason, now)
{
    private const long SilenceMax = 5 * Timeline.Second;
    private const long RepeatEvery = 60 * Timeline.Millisecond;
    private const long MeasureEvery = 100 * Timeline.Millisecond;

    private readonly Timeline _time = mesh.Time;
    private readonly Queue<StrongBox<Action>>[] _toClient = [[], [], []];
    private readonly Queue<StrongBox<Action>> _toServer = [];
    private readonly Queue<(long LeftAt, byte[] Message)> _inbox = [];
    private readonly ReceiptLog _snapshots = new(mesh.Time.Now);
    private (long LeftAt, byte[] Message) _taken;
    private uint _packetsSent;
    private SnapshotsSeen _packetsArrived;
    private long _measuredAt;
    private long _heardAt = mesh.Time.Now;
    private DenyReason? _ended;
    private bool _isOpen;
    private bool _isConnected;

    public int Connection { get; } = mesh.NextConnection();

    public GameServerProcess Process { get; private set; } = mesh.Servers[place.Server];

    /// <summary>One end has dropped the connection, and sends and receives nothing on it any more.</summary>
    public bool IsOver { get; set; }

    /// <summary>When the message that the client is processing left the server.</summary>
    public long LeftServerAt => _taken.LeftAt;

    public override bool Connected => _isConnected;

    public override DenyReason? Ended => _ended;

    /// <summary>Repeats the request until a process of the server's name is there to accept it.</summary>
    public PlayerPath Open(byte[] ticket)
    {
        Process = mesh.Servers[Server];
        if (Process.IsAlive)
            ToServer(bytes: 0, Accept);
        else if (!IsOver)
            _time.After(TransportLimits.RequestMicros, () => Open(ticket));
        return this;

        void Accept()
        {
            _isOpen = Ticket.TryRead(ticket, out var read);
            Process.ClientUp(this, read, Reason);
            ToClient(Delivery.Reliable, bytes: 0, () => { });
        }
    }

    public override bool TryTake(out ReadOnlySpan<byte> message)
    {
        message = _inbox.TryDequeue(out _taken) ? _taken.Message : default;
        return !message.IsEmpty;
    }

    public override bool HasRoom() => base.HasRoom() || mesh.Script is not null;

    public override void Send(ReadOnlySpan<byte> message, Delivery delivery)
    {
        var bytes = message.ToArray();
        var number = delivery == Delivery.Unreliable ? ++_packetsSent : 0;
        if (number > 0)
            Receipts.Sent(number, bytes.Length + SealedConnection.Overhead + CongestionControl.HeaderBytes, Micros(PolledAt));
        for (var left = player.CopiesOf((MessageKind)bytes[0]); left > 0; left--)
        {
            if (number == 0)
                ToServer(bytes.Length, Receive);
            else if (player.Link.ArrivalAt(Server, bytes.Length) is { } arrival)
                _time.At(arrival, () => Process.Do(Receive));
        }

        void Receive()
        {
            _packetsArrived = number == 0 ? _packetsArrived : _packetsArrived.With(number);
            _snapshots.ReceivedFromClient(bytes, _time.Now);
            Process.ClientMessage(this, bytes);
        }
    }

    /// <summary>The server learns of the end in any case, if only by its time-out.</summary>
    public override void Dispose()
    {
        IsOver = true;
        ToServer(bytes: 0, () => Process.ClientDown(this));
    }

    /// <summary>The client's transport reports that the connection has failed.</summary>
    public void Break() => _ended = DenyReason.None;

    /// <summary>A tick's message leaves the server, with a receipt for the client's packets.</summary>
    public void ToClient(byte[] message, Delivery delivery)
    {
        var leftAt = _time.Now;
        var receipt = _packetsArrived;
        _snapshots.SentToClient(message, delivery, leftAt);
        ToClient(delivery, message.Length, () =>
        {
            Receipts.Received(receipt, Micros(PolledAt));
            _inbox.Enqueue((leftAt, message));
        });
    }

    public void Offer(OfferStandby offer) => ToClient(player.Gateway.Write(offer), Delivery.Reliable);

    /// <summary>The server ends the connection.</summary>
    public void End(DenyReason reason) => ToClient(Delivery.Reliable, bytes: 0, () => player.OnDenied(this, (_ended = reason).Value));

    /// <summary>Both ends send keep-alives. The server drops a silent client, and measures the path to the others.</summary>
    protected override void SendDue(TimeSpan now)
    {
        if (!_isOpen || IsOver || _time.Now - _measuredAt < MeasureEvery)
            return;

        _measuredAt = _time.Now;
        _heardAt = player.Link.IsHeardBy(Server) ? _time.Now : _heardAt;
        if (_time.Now - _heardAt > SilenceMax)
        {
            IsOver = true;
            Process.Do(() => Process.ClientDown(this));
        }
        else if (Process.IsRunning)
        {
            if (_isConnected && !mesh.Network.IsCut(Server, player.Name))
                NoteSignOfLife();
            _snapshots.Pass(_time.Now);
            if (mesh.Script is null)
                Process.ClientPathChanged(this, ClientPath.Of(_snapshots.Control, bulkBytesWaiting: 0, _time.Now - _heardAt));
        }
    }

    private void ToClient(Delivery delivery, int bytes, Action arrive)
    {
        if (delivery != Delivery.Unreliable)
            SendInOrder(_toClient[(int)delivery], () => IsOver ? _time.Now : player.Link.ArrivalFrom(Server, bytes), Arrive);
        else if (!IsOver && player.Link.ArrivalFrom(Server, bytes) is { } arrival)
            _time.At(arrival, Arrive);

        void Arrive()
        {
            if (IsOver || _ended is not null)
                return;

            _isConnected = true;
            NoteSignOfLife();
            traffic.Received(bytes + SealedConnection.Overhead);
            arrive();
        }
    }

    private void ToServer(int bytes, Action arrive) =>
        SendInOrder(_toServer, () => player.Link.ArrivalAt(Server, bytes), () => Process.Do(arrive));

    // A lost message is repeated, and holds up the later ones of its stream.
    private void SendInOrder(Queue<StrongBox<Action>> stream, Func<long?> send, Action deliver)
    {
        var slot = new StrongBox<Action>();
        stream.Enqueue(slot);
        Try();

        void Try()
        {
            if (send() is { } arrival)
                _time.At(arrival, Arrive);
            else if (Process.IsAlive)
                _time.After(RepeatEvery, Try);
        }

        void Arrive()
        {
            slot.Value = deliver;
            while (stream.TryPeek(out var next) && next.Value is not null)
                stream.Dequeue().Value!();
        }
    }
}
