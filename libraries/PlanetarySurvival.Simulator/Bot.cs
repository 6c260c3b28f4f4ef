using System.Numerics;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Pieces;
using PlanetarySurvival.World.Plants;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulator;

/// <summary>What a simulated player's <c>GameClient</c> knows. Its place and items are predicted; the rest is a round trip old.</summary>
public sealed class Bot
{
    private const double NearMetres = 20;

    private readonly SimulatedPlayer _player;
    private readonly WholeMesh _mesh;

    internal Bot(SimulatedPlayer player, WholeMesh mesh, Func<Bot, PlayerInput> play)
    {
        _player = player;
        _mesh = mesh;
        Play = play;
    }

    /// <summary>Its player.</summary>
    public PlayerId Id => _player.Id;

    /// <summary>The input that is asked for. The client sends actions <see cref="PlayerAction.TicksBetween"/> inputs apart.</summary>
    public uint Tick => _player.Inputs + 1;

    /// <summary>Where its feet are.</summary>
    public WorldPosition Place => _player.Client.Position;

    /// <summary>The game's content.</summary>
    public GameContent Content => _mesh.Content;

    /// <summary>What it carries.</summary>
    public Stock Items => _player.Client.Items;

    internal Func<Bot, PlayerInput> Play { get; }

    /// <summary>The tails of the actions that it has made; the newest counts.</summary>
    internal Dictionary<PlayerAction, byte[]?> Tails { get; } = [];

    private GameDefinition Game => _mesh.Game!.Game;

    private Scenery? Scenery => _player.Client.Scenery;

    private DoubleVector Feet => DoubleVector.From(Place);

    /// <summary>Returns one of its own components.</summary>
    public TComponent Own<TComponent>()
        where TComponent : unmanaged => Read<TComponent>(Id);

    /// <summary>
    /// Returns a component of a player or entity in view, or of one that it subscribes to; zeros if it has not been sent.
    /// </summary>
    public TComponent Read<TComponent>(EntityId entity)
        where TComponent : unmanaged
    {
        var layout = Game.LayoutOf<TComponent>(Layout.Roles.Component);
        return layout.Decode<TComponent>(ComponentBlock.Find(_player.Client.Components.Of(entity), layout.Number));
    }

    /// <summary>Returns the nearest entity, structure or item drop in view with this name of its type or item; null if there is none.</summary>
    public Entity? Nearest(string name)
    {
        var nearest = default(Entity?);
        foreach (var body in _player.Client.HeardBodies())
        {
            var place = Game.TypeOf(body.Type) is { Motion: EntityMotion.Walking } walker
                ? Vertical.Above(body.Place, -walker.Shape.HalfY)
                : body.Place;
            var metres = place.DistanceMetres(Place);
            if (!(nearest?.Metres <= metres) && NameOf(body) == name && body.Id != HeldIn(Hand.Left) && body.Id != HeldIn(Hand.Right))
                nearest = new Entity { Id = body.Id, Place = place, Metres = metres, Owner = body.Owner };
        }

        return nearest;
    }

    /// <summary>Returns the nearest other player in view; null if there is none. That can be one of the simulator's own.</summary>
    public Entity? NearestPlayer() => PlayersInView().OrderBy(player => player.Metres).Cast<Entity?>().FirstOrDefault();

    /// <summary>Returns another player if it is in view, and otherwise null. See <see cref="MeshSimulator.IdOfBot"/>.</summary>
    public Entity? Find(PlayerId player) => PlayersInView().Where(other => other.Id == player).Cast<Entity?>().FirstOrDefault();

    /// <summary>Returns an input that walks or runs towards a place.</summary>
    public PlayerInput Towards(double x, double z, bool runs = false)
    {
        var feet = Place.RelativeTo(default);
        var yaw = (ushort)(int)(Math.Atan2(x - feet.X, z - feet.Z) / Math.Tau * 65536);
        return new PlayerInput(0, sbyte.MaxValue, yaw, 0, runs ? PlayerButtons.Run : PlayerButtons.None);
    }

    /// <summary>Returns one of the game's actions, for <see cref="PlayerInput.Action"/>.</summary>
    public PlayerAction Perform<TAction>(TAction action, EntityId target = default)
        where TAction : unmanaged
    {
        var encoded = GameAction.Of(Game.LayoutOf<TAction>(Layout.Roles.Action), action, target, Hand.Right, out var tail);
        Tails[encoded] = tail;
        return encoded;
    }

    /// <summary>Returns the nearest piece within 20 m, of one kind or any; null if there is none.</summary>
    public Piece? NearestPiece(string? kind = null) => Scenery?.PiecesNear(Feet, NearMetres)
        .Where(piece => kind is null || piece.Kind == Content.PieceNamed(kind).Number)
        .OrderBy(piece => (piece.Middle - Feet).LengthSquared).Cast<Piece?>().FirstOrDefault();

    /// <summary>Returns the nearest standing plant within about 20 m; null if there is none.</summary>
    public Plant? NearestPlant()
    {
        var plants = new List<Plant>();
        Scenery?.Plants?.AddNear(Feet, NearMetres, plants);
        return plants.Where(plant => Scenery!.Plants!.Stands(plant)).MinBy(plant => plant.Foot.DistanceMetres(Place));
    }

    /// <summary>
    /// Returns the action that places a piece where the bot looks, as <c>GameClient.SiteFor</c> finds it; none if it cannot go there.
    /// </summary>
    /// <param name="kind">The name of a piece.</param>
    /// <param name="direction">From its eyes, along the world axes: y is up.</param>
    public PlayerAction PlacePiece(string kind, Vector3 direction) =>
        _player.Client.SiteFor(Content.PieceNamed(kind), Vertical.Above(Place, 1.6).RelativeTo(_player.Client.Origin), direction)
            is { Refusal: ActionRefusal.None } site ? site.Wish(Hand.Right).From(Place) : default;

    /// <summary>Returns the action that harvests a plant, or strikes, mends or dismantles a piece.</summary>
    /// <param name="kind"><see cref="PlayerActionKind.Harvest"/>, or one of the three kinds for a piece.</param>
    /// <param name="id">Of the plant or piece.</param>
    public static PlayerAction ActOn(PlayerActionKind kind, ulong id) => new(kind, Hand.Right, default, 0, 0, 0, 0, id);

    /// <summary>Returns the entity in one of its hands; none if that is empty.</summary>
    public EntityId HeldIn(Hand hand) => _player.Client.HeldIn(hand);

    /// <summary>
    /// Logs out once its inputs are acknowledged, and comes back with <see cref="Tick"/> at 1. It stays once the faults are over.
    /// </summary>
    /// <param name="time">Up to 15 seconds.</param>
    public void LogOut(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(time.Ticks, nameof(time));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(time, TimeSpan.FromSeconds(15));
        if (_mesh.IsInStorm)
            _player.LogOut(() => _mesh.IsInStorm ? (long)time.TotalMicroseconds : Timeline.Second, waits: true);
    }

    private IEnumerable<Entity> PlayersInView() => _player.Primary!.World.Avatars.ToArray().Select(avatar =>
        new Entity { Id = avatar.Id, Place = avatar.Place, Metres = avatar.Place.DistanceMetres(Place), IsUpright = true });

    private string? NameOf(in BodyState body) => body.Type != 0
        ? Game.TypeOf(body.Type)?.Name
        : Content.FindStructure(body.ItemId.Number)?.Name ?? Content.FindItem(body.ItemId)?.Name;
}
