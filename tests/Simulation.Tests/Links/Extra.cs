using PlanetarySurvival.Bots.Motion;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>A player of a <see cref="LinkRig"/> that is only there to be seen. It stays on its server.</summary>
internal sealed class Extra
{
    private readonly LinkServer _server;
    private readonly TrackedMotion _motion;
    private readonly byte[] _buffer = new byte[InputPacket.SizeMax];

    public Extra(LinkServer server, PlayerId id, GameDefinition? game)
    {
        _server = server;
        _motion = new TrackedMotion(id.Value);
        Id = id;
        var ticket = new Ticket(id, 1, DateTimeOffset.MaxValue, default, default, false, server.Name, "extra");
        server.Simulation.ClientConnected(Connection, ticket, ConnectReason.Join);
        if (game?.Content.HasScenery == true)
            server.Simulation.ClientMessage(Connection, _buffer.AsSpan(0, new ExtensionList(false, ProtocolExtensions.Scenery).Write(_buffer)));
        if (game is not null)
            server.Simulation.ClientMessage(Connection, _buffer.AsSpan(0, new GameHello(game.Name).Write(_buffer)));
    }

    public PlayerId Id { get; }

    /// <summary>Makes the input of a sequence.</summary>
    public Func<uint, PlayerInput> Behaviour { get; set; } = _ => default;

    /// <summary>Without one, it talks with its hands.</summary>
    public QuantisedPose? Pose { get; set; }

    public Player State => _server.Simulation.Players[Id];

    // The transport's ids are positive.
    private int Connection => -1000 - (int)Id.Value;

    public void Say(string text) => _server.Simulation.ClientMessage(Connection, _buffer.AsSpan(0, new Say(text).Write(_buffer)));

    public void Step()
    {
        if (_server.Simulation.Players.Find(Id) is not { } player)
            return;

        var sequence = player.Inputs.Applied + 1;
        var seen = new SnapshotsSeen(_server.Simulation.Context.Tick, uint.MaxValue);
        var packet = new InputPacket(seen, Pose ?? _motion.Next(0, MotionKind.Gesture), sequence, [Behaviour(sequence)]);
        _server.Simulation.ClientMessage(Connection, _buffer.AsSpan(0, packet.Write(_buffer)));
    }
}
