using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Native.Tests;

/// <summary>The real simulation behind a real socket, for one player. It has the standard planet, and the regions at its pole.</summary>
internal sealed class SimulatedServer : MemoryServer, IDisposable
{
    private const int Connection = 1;

    private static readonly WorldPosition Start = TestGameServer.Planet.SpawnPlace(Scene.Player);

    private readonly TestListener _listener;
    private long _ticks;

    public SimulatedServer(string name, ushort port, GameDefinition game)
        : base(new(name, Guid.NewGuid(), TestGameServer.Planet, new(), new() { RadiusMetres = 8 }, game))
    {
        var ticket = new Ticket(Scene.Player, 1, DateTimeOffset.MaxValue, Guid.NewGuid(), TicketSecret.Create(), false, name, "ada");
        _listener = new TestListener(name, Incarnation, port)
        {
            Connected = reason => Simulation.ClientConnected(Connection, ticket, reason),
            Received = message =>
            {
                Received?.Invoke(message);
                Simulation.ClientMessage(Connection, message);
            },
        };
        Simulation.ActivateGame();
        Simulation.Plant(game.Content.AllPlants);
        Simulation.JournalBegun();
        var regions =
            from x in new[] { -100, 100 }
            from y in new[] { -100, 100 }
            from z in new[] { -100, 100 }
            let id = RegionId.At(WorldPosition.FromMetres(x, TestGameServer.RadiusMetres + y, z), 0)
            select new RegionView(id, 1, name, Incarnation, null, default, IsReplicaSynced: false, Open: true, Moving: false);
        Simulation.MapChanged(new MeshView(1, [new ServerView(name, Incarnation, true, true, "127.0.0.1", port, "")], regions));
        for (var i = 0; i < 30; i++)
            Tick(DateTimeOffset.UtcNow);
    }

    /// <summary>Sees each message of the client.</summary>
    public Action<ReadOnlySpan<byte>>? Received { get; set; }

    public void Tick(DateTimeOffset date)
    {
        var now = ++_ticks * 1_000_000 / ProtocolLimits.TickRate;
        _listener.Receive(now);
        Tick(now, date);
        _listener.Update();
    }

    public override void SendToClient(in OutputEntry entry, ReadOnlySpan<byte> message)
    {
        if (_listener.Peer is not null)
            _listener.Send(message, entry.Delivery);
    }

    public override void Disconnect(DisconnectClient request) => Answer(() => _listener.Close(request.Reason));

    public void Dispose() => _listener.Dispose();

    protected override PlayerLoad Read(LoadPlayer request) =>
        new(request.Connection, request.Player, request.Session, LoadOutcome.Claimed, 1, RegionId.At(Start, 0), Start, default);
}
