using System.Numerics;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>A client of a <see cref="GameRig"/>, which reads what it is sent with the SDK's own decoders.</summary>
/// <param name="rig">Its server.</param>
/// <param name="connection">Also its player's id.</param>
/// <param name="game">Null for a client that does not show the game.</param>
internal sealed class RigPlayer(GameRig rig, int connection, GameDefinition? game)
{
    /// <summary>What it sends as the tail of its action.</summary>
    public byte[]? Tail;

    private readonly SeenWorld _world = new();
    private readonly byte[] _buffer = new byte[InputPacket.SizeMax];
    private SnapshotsSeen _seen;
    private Snapshot _last;
    private PlayerAction _action;
    private uint _actionInput;
    private uint _sent;
    private ActionAnswer? _answer;

    public int Connection => connection;

    public PlayerId Id { get; init; } = new((ulong)connection);

    public KnownComponents Components { get; } = new(game);

    /// <summary>What it does in each tick.</summary>
    public PlayerInput Input { get; set; }

    public QuantisedPose Pose { get; set; } = QuantisedPose.Standing;

    public DenyReason Denied { get; set; }

    public bool IsSilent { get; set; }

    /// <summary>Whether its inputs name the movement factors that it has been sent.</summary>
    public bool Marks { get; set; } = true;

    public List<string> Heard { get; } = [];

    /// <summary>Gets all that it is sent.</summary>
    public Action<byte[]>? Received { get; set; }

    /// <summary>What the server has of it.</summary>
    public Player State => rig.Owner.Players[Id];

    public bool IsWelcomed { get; private set; }

    public WorldPosition Place => WorldPosition.From(_last.Region.Origin, _last.Body.Position);

    public BodyState[] Bodies => _world.Bodies.ToArray();

    /// <summary>The units of an item that it carries.</summary>
    public uint this[string item] => new Stock(_last.Inventory, Components.Bag)[rig.Owner.Context.Content.ItemNamed(item).Id];

    public TComponent Own<TComponent>()
        where TComponent : unmanaged => Read<TComponent>(Id);

    public TComponent Read<TComponent>(EntityId entity)
        where TComponent : unmanaged
    {
        var layout = Layout.Of<TComponent>(Layout.Roles.Component);
        return layout.Decode<TComponent>(ComponentBlock.Find(Components.Of(entity), layout.Number));
    }

    /// <summary>Sends one of the game's actions, and returns its refusal.</summary>
    public ActionRefusal Perform<TAction>(TAction action, EntityId target = default)
        where TAction : unmanaged =>
            Do(GameAction.Of(Layout.Of<TAction>(Layout.Roles.Action), action, target, Hand.Right, out Tail)).Refusal;

    /// <summary>Sends an action, repeats it as the SDK would, and runs until the next one may follow.</summary>
    public ActionAnswer Do(PlayerAction action)
    {
        for (var attempt = 1; ; attempt++)
        {
            _action = action;
            _actionInput = _sent + 1;
            _answer = null;
            rig.RunUntil(() => _answer is not null);
            rig.Run(PlayerAction.TicksBetween);
            if (_answer!.Value is not { Refusal: ActionRefusal.TooSoon or ActionRefusal.Elsewhere } || attempt == 8)
                return _answer.Value;
        }
    }

    /// <summary>Acts on a place, by default its own.</summary>
    public ActionAnswer Do(PlayerActionKind kind, ulong target = 0, WorldPosition? place = null, byte size = 0)
    {
        var way = (place ?? Place).RelativeTo(Place) * WorldPosition.UnitsPerMetre;
        return Do(new PlayerAction(kind, Hand.Right, default, size, (short)way.X, (short)way.Y, (short)way.Z, target));
    }

    /// <summary>Puts it at a place in its region, falling at some speed.</summary>
    public void Put(WorldPosition place, float falling = 0)
    {
        var down = -Vector3.Normalize(place.RelativeTo(default));
        State.Body = State.Body with { Position = place.RelativeTo(State.Region.Origin), Velocity = down * falling, Flags = default };
        rig.Run(2);
    }

    public void Leave() => rig.Owner.ClientMessage(connection, [(byte)MessageKind.Leave]);

    public void SayHello()
    {
        var offer = new ExtensionList(IsAnswer: false, ProtocolExtensions.Scenery);
        if (game is { Content.HasScenery: true } && rig.OffersScenery)
            rig.Owner.ClientMessage(connection, _buffer.AsSpan(0, offer.Write(_buffer)));
        if (rig.NamesPlanet)
            rig.Owner.ClientMessage(connection, _buffer.AsSpan(0, new PlanetHello(rig.Owner.Context.Planet.Key).Write(_buffer)));
        if (game is not null)
            rig.Owner.ClientMessage(connection, _buffer.AsSpan(0, new GameHello(game.Name).Write(_buffer)));
    }

    // It stays one input ahead of the server, also in the tick between two snapshots.
    public void Step()
    {
        if (_last.Tick == 0 || IsSilent)
            return;

        var between = rig.Owner.Context.Tick == _last.Tick + 1 ? rig.Owner.Players.Find(Id) : null;
        _sent = (between?.Inputs.Applied ?? _last.AppliedInput) + 1;
        if (_sent == _actionInput && Tail is not null)
            rig.Owner.ClientMessage(connection, GameAction.TailMessage(_sent, Tail, _buffer));

        var input = Input with { Action = _sent == _actionInput ? _action : default };
        var packet = new InputPacket(_seen, Pose, _sent, [Marks ? Components.Movement.Mark(input) : input]);
        rig.Owner.ClientMessage(connection, _buffer.AsSpan(0, packet.Write(_buffer)));
    }

    public void Receive(ReadOnlySpan<byte> message)
    {
        if ((MessageKind)message[0] == MessageKind.ComponentUpdates && !Components.TryTake(message, Id))
            throw new InvalidDataException($"Player {Id} cannot read its component updates.");

        Received?.Invoke(message.ToArray());
        IsWelcomed |= Welcome.TryRead(message, out _);
        if (ChatLine.TryRead(message, out var line))
            Heard.Add(line.Text);
        if (ActionAnswer.TryRead(message, out var answer))
            _answer ??= answer;
        if (!_world.TryRead(message, out var snapshot))
            return;

        _last = snapshot;
        _seen = _seen.With(snapshot.Tick);
    }
}
