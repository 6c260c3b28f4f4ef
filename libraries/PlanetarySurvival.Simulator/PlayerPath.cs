using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// One player's connection to one server, as the transport makes it: what is unreliable may get lost or be overtaken, the rest comes once and in order, and
/// nothing comes twice. The server's congestion control is the one that it uses for LiteNetLib.
/// </summary>
internal sealed class PlayerPath(WholeMesh mesh, SimulatedPlayer player, GameServerProcess server, int connection)
{
    private const long SilenceMax = 5 * Timeline.Second;
    private const long RepeatEvery = 60 * Timeline.Millisecond;
    private const long MeasureEvery = 100 * Timeline.Millisecond;

    private readonly Timeline _time = mesh.Time;
    private readonly long[] _arrivals = new long[3];
    private readonly ReceiptLog _snapshots = new(mesh.Time.Now);
    private long _measuredAt;
    private long _heardAt = mesh.Time.Now;
    private long _arrivalAtServer;
    private long? _timedOutAt;
    private bool _isOpen;
    private bool _isOver;

    public int Connection { get; } = connection;

    public GameServerProcess Server { get; } = server;

    /// <summary>What this connection's snapshots have shown.</summary>
    public SeenWorld World { get; } = new();

    public SnapshotsSeen Seen { get; set; }

    /// <summary>The server has dropped this connection, and sends and receives nothing on it any more.</summary>
    public bool HasTimedOut => _timedOutAt is not null;

    /// <summary>How long ago the server dropped this connection after a time-out; 0 while it sends keep-alives.</summary>
    public long SilentFor => _time.Now - _timedOutAt ?? 0;

    public void Open(Ticket ticket, ConnectReason reason) => ToServer(bytes: 0, () =>
    {
        _isOpen = true;
        Server.ClientUp(this, ticket, reason);
    });

    /// <summary>Inputs: the next packet repeats what is lost.</summary>
    public void Send(byte[] message)
    {
        if (ArrivalAtServer(message.Length) is not { } arrival)
            return;

        _time.At(arrival, () => Server.Do(() =>
        {
            _snapshots.ReceivedFromClient(message, _time.Now);
            Server.ClientMessage(this, message);
        }));
    }

    public void SendReliably(byte[] message) => ToServer(message.Length, () => Server.ClientMessage(this, message));

    /// <summary>The client has had enough.</summary>
    public void Close()
    {
        _isOver = true;
        ToServer(bytes: 0, () => Server.ClientDown(this));
    }

    /// <summary>A tick's message leaves the server.</summary>
    public void ToClient(byte[] message, Delivery delivery)
    {
        var leftAt = _time.Now;
        _snapshots.SentToClient(message, delivery, leftAt);
        if (delivery != Delivery.Unreliable)
            ToClient((int)delivery, message.Length, () => player.Receive(this, leftAt, message));
        else if (ArrivalAtClient(message.Length) is { } arrival)
            _time.At(arrival, () => player.Receive(this, leftAt, message));
    }

    public void Offer(OfferStandby offer) => ToClient((int)Delivery.Reliable, StandbyOffer.SizeMax / 2, () => player.Offered(this, offer));

    /// <summary>The server ends it.</summary>
    public void End(DenyReason reason) => ToClient((int)Delivery.Reliable, bytes: 0, () => player.Ended(this, reason));

    /// <summary>Both ends say that they are there, also when there is nothing else to say. A server forgets who is silent.</summary>
    public void Tend()
    {
        if (!mesh.Network.IsCut(player.Name, Server.Name))
            _heardAt = _time.Now;
        if (_isOpen && _time.Now - _heardAt > SilenceMax)
        {
            (_isOpen, _timedOutAt) = (false, _time.Now);
            Server.Do(() => Server.ClientDown(this));
        }

        if (_isOpen && mesh.Script is null && Server.IsRunning && _time.Now - _measuredAt >= MeasureEvery)
        {
            _measuredAt = _time.Now;
            _snapshots.Pass(_time.Now);
            Server.ClientPathChanged(this, ClientPath.Of(_snapshots.Control, bulkBytesWaiting: 0, silenceMicros: _time.Now - _heardAt));
        }
    }

    private long? ArrivalAtClient(int bytes) => mesh.Network.IsCut(Server.Name, player.Name) ? null : player.Link.ArrivalAtPlayer(bytes);

    private long? ArrivalAtServer(int bytes) => mesh.Network.IsCut(player.Name, Server.Name) ? null : player.Link.ArrivalAtServer(bytes);

    private void ToClient(int channel, int bytes, Action arrive)
    {
        if (HasTimedOut)
            return;

        if (ArrivalAtClient(bytes) is { } arrival)
            _time.At(_arrivals[channel] = Math.Max(_arrivals[channel] + 1, arrival), arrive);
        else if (Server.IsAlive && !_isOver)
            _time.After(RepeatEvery, () => ToClient(channel, bytes, arrive));
    }

    private void ToServer(int bytes, Action arrive)
    {
        if (ArrivalAtServer(bytes) is { } arrival)
            _time.At(_arrivalAtServer = Math.Max(_arrivalAtServer + 1, arrival), () => Server.Do(arrive));
        else if (Server.IsAlive)
            _time.After(RepeatEvery, () => ToServer(bytes, arrive));
    }
}
