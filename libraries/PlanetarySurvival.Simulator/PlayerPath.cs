using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// One player's connection to one server, as the transport makes it: what is unreliable may get lost or be overtaken, the rest comes once and in order, and
/// nothing comes twice.
/// </summary>
internal sealed class PlayerPath(WholeMesh mesh, SimulatedPlayer player, GameServerProcess server, int connection)
{
    private const long SilenceMax = 5 * Timeline.Second;
    private const long RepeatEvery = 60 * Timeline.Millisecond;

    private readonly Timeline _time = mesh.Time;
    private readonly long[] _arrivals = new long[3];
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

    public void Open(Ticket ticket, ConnectReason reason) => ToServer(() =>
    {
        _isOpen = true;
        Server.ClientUp(this, ticket, reason);
    });

    /// <summary>Inputs: the next packet repeats what is lost.</summary>
    public void Send(byte[] message)
    {
        if (mesh.Network.Loses() || mesh.Network.IsCut(player.Name, Server.Name))
            return;

        _time.After(mesh.Network.Far(), () => Server.Do(() => Server.ClientMessage(this, message)));
    }

    public void SendReliably(byte[] message) => ToServer(() => Server.ClientMessage(this, message));

    /// <summary>The client has had enough.</summary>
    public void Close()
    {
        _isOver = true;
        ToServer(() => Server.ClientDown(this));
    }

    /// <summary>A tick's message leaves the server.</summary>
    public void ToClient(byte[] message, Delivery delivery)
    {
        var leftAt = _time.Now;
        if (delivery != Delivery.Unreliable)
            ToClient((int)delivery, () => player.Receive(this, leftAt, message));
        else if (!mesh.Network.Loses() && !mesh.Network.IsCut(Server.Name, player.Name))
            _time.After(mesh.Network.Far(), () => player.Receive(this, leftAt, message));
    }

    public void Offer(OfferStandby offer) => ToClient((int)Delivery.Reliable, () => player.Offered(this, offer));

    /// <summary>The server ends it.</summary>
    public void End(DenyReason reason) => ToClient((int)Delivery.Reliable, () => player.Ended(this, reason));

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
    }

    private void ToClient(int channel, Action arrive)
    {
        if (HasTimedOut)
            return;

        if (mesh.Network.IsCut(Server.Name, player.Name) || mesh.Network.Loses())
        {
            if (Server.IsAlive && !_isOver)
                _time.After(RepeatEvery, () => ToClient(channel, arrive));
            return;
        }

        _arrivals[channel] = Math.Max(_arrivals[channel] + 1, _time.Now + mesh.Network.Far());
        _time.At(_arrivals[channel], arrive);
    }

    private void ToServer(Action arrive)
    {
        if (mesh.Network.IsCut(player.Name, Server.Name) || mesh.Network.Loses())
        {
            if (Server.IsAlive)
                _time.After(RepeatEvery, () => ToServer(arrive));
            return;
        }

        _arrivalAtServer = Math.Max(_arrivalAtServer + 1, _time.Now + mesh.Network.Far());
        _time.At(_arrivalAtServer, () => Server.Do(arrive));
    }
}
