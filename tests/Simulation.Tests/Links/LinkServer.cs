using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>A server of a <see cref="LinkRig"/>. Its journal and database answer in the next tick.</summary>
internal sealed class LinkServer : RigServer
{
    private const string Secret = "a secret of the link tests";

    // As the game server's ClientSender and ConnectionLimits.
    private const int TicksPerReport = 9;
    private const long SilenceMicrosMax = 5_000_000;

    private readonly LinkRig _rig;
    private readonly ServerHandshake _handshake;
    private readonly Dictionary<int, (SealedConnection End, LinkPlayer Player)> _connections = [];
    private readonly byte[] _datagram = new byte[TransportLimits.DatagramBytesMax];
    private long _ticksDue;

    public LinkServer(LinkRig rig, int index, SimulationOptions options) : base(
        new($"game-server-{index}", new Guid(index + 1, 0, 0, new byte[8]), GameRig.Planet, options, new() { RadiusMetres = 8 }, rig.Game),
        rig.Stored, rig.Places)
    {
        _rig = rig;
        Port = (ushort)(7000 + index);
        _handshake = new ServerHandshake(Name, Incarnation, Secret, new byte[32]);
    }

    public ushort Port { get; }

    /// <summary>With 2, it leaves out every other tick.</summary>
    public int TicksPerStep { get; set; } = 1;

    public List<Extra> Extras { get; } = [];

    /// <summary>Lets a test change what a client has sent, as a modified client would. An empty result drops the message.</summary>
    public Func<byte[], byte[]>? Tampers { get; set; }

    public void Start()
    {
        if (_rig.Game is not null)
            Simulation.ActivateGame();
        Simulation.JournalBegun();
        foreach (var peer in _rig.Servers.Where(peer => peer != this))
            Link(peer);
        Simulation.MapChanged(_rig.Map);
    }

    public (byte[] Ticket, TicketSecret Secret) TicketFor(PlayerId player, ulong session, bool standby)
    {
        var ticket = new Ticket(player, session, _rig.GetUtcNow() + Ticket.LifetimeMax, Guid.NewGuid(), TicketSecret.Create(), standby, Name, "ada");
        using var seal = new TicketSeal(Secret);
        return (seal.Seal(ticket), ticket.Secret);
    }

    public void Receive(ReadOnlySpan<byte> datagram, LinkPlayer player)
    {
        if (!SealedConnection.TryReadAddressee(datagram, out var id))
        {
            Admit(datagram, player);
        }
        else if (_connections.TryGetValue((int)id, out var connection))
        {
            connection.End.Receive(datagram, player.Address, _rig.Micros);
            while (connection.End.TryTake(out var message, out _))
                Simulation.ClientMessage((int)id, Tampers is null ? message : Tampers(message.ToArray()));
        }
    }

    public void Tick()
    {
        if (++_ticksDue % TicksPerStep != 0)
            return;

        Tick(_rig.Micros, _rig.GetUtcNow());
        foreach (var (id, (end, player)) in _connections)
            Update(id, end, player);
    }

    public override void DrainClients() => Extras.ForEach(extra => extra.Step());

    public override void SendToClient(in OutputEntry entry, ReadOnlySpan<byte> message) => Send(entry.Connection, message, entry.Delivery);

    public override void Offer(OfferStandby request) => Answer(() =>
    {
        var target = _rig.Servers.Single(peer => peer.Name == request.Server);
        var (ticket, secret) = target.TicketFor(request.Player, request.Session, standby: true);
        var bytes = new byte[StandbyOffer.SizeMax];
        var length = new StandbyOffer(request.Server, request.Host, request.Port, secret, ticket).Write(bytes);
        Send(request.Connection, bytes.AsSpan(0, length), Delivery.Reliable);
    });

    public override void Disconnect(DisconnectClient request) =>
        Answer(() => _connections.GetValueOrDefault(request.Connection).End?.Close(request.Reason, _rig.Micros));

    public override void Record(SimulationEvent occurred)
    {
        if (occurred is HandlerFailed failed)
            throw new InvalidOperationException($"The handler {failed.Handler} failed.", failed.Cause);
    }

    private void Admit(ReadOnlySpan<byte> request, LinkPlayer player)
    {
        var outcome = _handshake.Answer(request, player.Address, _rig.Micros, _rig.GetUtcNow(), isFull: false, _datagram);
        Send(outcome.Length, player, player.Address);
        if (outcome.Admission is not { } admission)
            return;

        _connections[(int)admission.Connection] = (admission.Sealed, player);
        Simulation.ClientConnected((int)admission.Connection, admission.Ticket, admission.Reason);
    }

    private void Send(int id, ReadOnlySpan<byte> message, Delivery delivery)
    {
        if (!_connections.TryGetValue(id, out var connection))
            return;

        var (end, player) = connection;
        if (delivery == Delivery.Unreliable)
            Send(end.Write(message, _datagram, _rig.Micros), player, end.Address);
        else if (!end.TrySend(message, delivery))
            end.Close(DenyReason.TooSlow, _rig.Micros);
    }

    private void Send(int length, LinkPlayer player, in NetworkAddress to)
    {
        if (length > 0 && to == player.Address)
            player.Deliver(_datagram.AsSpan(0, length));
    }

    private void Update(int id, SealedConnection end, LinkPlayer player)
    {
        var now = _rig.Micros;
        while (end.WriteDue(_datagram, now) is > 0 and var length)
            Send(length, player, end.Address);
        Send(end.WriteChallenge(_datagram, now, out var to), player, to);
        if (Simulation.Context.Tick % TicksPerReport == 0)
            Simulation.ClientPathChanged(id, ClientPath.Of(end, now));
        if (end.Ended is null && !end.HasLingered(now) && now - end.HeardAt <= SilenceMicrosMax)
            return;

        _connections.Remove(id);
        Simulation.ClientDisconnected(id);
    }
}
