using System.Numerics;
using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Client.Ground;
using PlanetarySurvival.Client.Prediction;
using PlanetarySurvival.Client.Quality;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Client;

/// <summary>
/// One player in the world. Hides the mesh: which server acts for the player, borders, deaths of servers and the way back are its own business. Call
/// <see cref="Step"/> 90 times a second and <see cref="Frame"/> before each picture, from one thread. It has no thread of its own, never waits, and throws
/// for wrong use only: what goes wrong outside is <see cref="State"/> and <see cref="Problem"/>.
/// </summary>
/// <remarks>
/// Every <see cref="Vector3"/> and <see cref="Placement"/> is in metres from <see cref="Origin"/> along the world's axes: at the north pole x to the right,
/// y up and z forward. Events are raised at the end of <see cref="Step"/> and <see cref="Poll"/> on the thread that calls them, when everything is in
/// order: a handler may call whatever it likes.
/// </remarks>
public sealed partial class GameClient : IDisposable
{
    private readonly AwakeClock _clock;
    private readonly Session _session;
    private readonly InputRing _inputs = new();
    private readonly InputSender _sender;
    private readonly PredictedPlayer _predicted;
    private readonly AcknowledgedInventory _acknowledged;
    private readonly OpenActions _actions = new();
    private readonly NetworkMeter _meter = new();
    private readonly KnownGround _ground = new();
    private readonly Queue<ChatLine> _heard = [];
    private readonly Queue<TradeOffer> _offers = [];
    private readonly PlaybackClock _playback = new();
    private readonly Surroundings _surroundings = new();
    private readonly OwnView _ownView = new();
    private readonly Func<Planet, VoxelField> _openGround;

    private ClientState _stateTold;
    private TimeSpan _followedAt;
    private ushort _yaw;
    private double _framedAt;
    private bool _isDisposed;

    /// <summary>Opens a UDP port; nothing is sent before <see cref="Connect"/>.</summary>
    /// <param name="login">Who plays, and the gateway.</param>
    /// <param name="options">Times and bounds.</param>
    /// <param name="time">The clock; for tests.</param>
    public GameClient(PlayerLogin login, GameClientOptions? options = null, TimeProvider? time = null)
    {
        ArgumentNullException.ThrowIfNull(login);
        options ??= new GameClientOptions();
        _clock = new AwakeClock(time ?? TimeProvider.System);
        _session = new Session(login, options, Statistics, OnMessage);
        _predicted = new PredictedPlayer(_inputs, _surroundings.Structures);
        _acknowledged = new AcknowledgedInventory(_inputs, _predicted);
        _sender = new InputSender(_inputs, options.PacketsPerStepMax);
        _openGround = options.OpenGround;
        Name = login.Name;
    }

    /// <summary>The state changed; <see cref="Problem"/> says why.</summary>
    public event Action<ClientState>? StateChanged;

    /// <summary>An action is answered: once for each call of <see cref="Dig"/>, <see cref="Fill"/>, <see cref="Take"/> and <see cref="Drop"/>.</summary>
    public event Action<ActionResult>? ActionAnswered;

    /// <summary>Somebody near said something, the player included; or an operator said it to all, and the player is nobody.</summary>
    public event Action<ChatLine>? Heard;

    /// <summary>
    /// Another player offers a trade: who agrees calls <see cref="Trade"/> with what is asked for and what is given. Or it is done: the other one gave
    /// something, or accepted an offer. Should the server die in that moment, nothing has changed; <see cref="Inventory"/> is what is true.
    /// </summary>
    public event Action<TradeOffer>? TradeOffered;

    /// <summary>The mesh of a chunk has to be made anew: it, or what lies next to it, was dug or filled, by whomever.</summary>
    public event Action<ChunkId>? GroundChanged;

    /// <summary>The player's name.</summary>
    public string Name { get; }

    /// <summary>How the client stands.</summary>
    public ClientState State => _session.State;

    /// <summary>What stands in the way: a reason for code, a text for people.</summary>
    public ClientProblem Problem => _session.Problem;

    /// <summary>The player's id; nobody before the first ticket.</summary>
    public PlayerId Player => _session.Player;

    /// <summary>The name of the server that acts for the player, for people who look for errors; empty if none does.</summary>
    public string Server => _session.Server;

    /// <summary>Connections to servers that may take the player over.</summary>
    internal int StandbyCount => _session.StandbyCount;

    /// <summary>How good the way to the server is, measured once a second.</summary>
    public NetworkQuality Network => _meter.Quality;

    /// <summary>What was counted.</summary>
    public ClientStatistics Statistics { get; } = new();

    /// <summary>
    /// The place from which everything is counted that this client says in metres: where the player came in, unless the game sets it. It never changes by
    /// itself, so that nothing jumps at a border. A game that travels far sets it now and then and moves its scene by the difference.
    /// </summary>
    public WorldPosition Origin { get; set; }

    /// <summary>Where the player's feet are, exactly as predicted.</summary>
    public Vector3 Feet => Region.IsNone ? Vector3.Zero : WorldPosition.Rebase(Body.Position, Region.Origin, Origin);

    /// <summary>The player as it is to be drawn: <see cref="Feet"/> without the jumps of corrections. As of the last <see cref="Frame"/>.</summary>
    public AvatarView Me { get; private set; }

    /// <summary>The other players around, a little in the past and smooth. As of the last <see cref="Frame"/>, and valid until the next.</summary>
    public ReadOnlySpan<AvatarView> Others => _surroundings.Avatars;

    /// <summary>The balls and boxes around, likewise.</summary>
    public ReadOnlySpan<BodyView> Bodies => _surroundings.Bodies;

    /// <summary>Where the player's feet are in the world, as predicted.</summary>
    public WorldPosition Position => _predicted.Position;

    /// <summary>The region that the player is in.</summary>
    public RegionId Region => _predicted.Region;

    /// <summary>The predicted body, relative to <see cref="Region"/>.</summary>
    public ref readonly PlayerBody Body => ref _predicted.Body;

    /// <summary>What the player carries, as predicted.</summary>
    public ref readonly Inventory Inventory => ref _predicted.Inventory;

    /// <summary>What the player has learned, as predicted.</summary>
    public ref readonly Progress Progress => ref _predicted.Progress;

    /// <summary>Where the player's head, hands and fingers are, relative to the body. <see cref="Track"/> sets it from placements in the scene.</summary>
    public QuantisedPose Pose { get; set; } = QuantisedPose.Standing;

    /// <summary>The planet; null before the first welcome.</summary>
    public Planet? Planet => Field?.Planet;

    /// <summary>
    /// The ground with all edits that are known; null before the first welcome. It needs no chunks, but who draws some may give them to it
    /// (<see cref="VoxelField.Install"/>) and so spare their computing: on the thread that steps this client, which alone may touch it.
    /// </summary>
    public VoxelField? Field { get; private set; }

    /// <summary>Begins to come in; after <see cref="ClientState.Left"/> or <see cref="ClientState.Failed"/>, again.</summary>
    public void Connect()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (State is not (ClientState.Idle or ClientState.Left or ClientState.Failed))
            throw new InvalidOperationException($"{Name} is {State} already: call Connect once, and again only after Left or Failed.");

        if (Problem.Reason == ProblemReason.PlayedElsewhere)
            _acknowledged.Forget();
        _session.Connect();
    }

    /// <summary>
    /// One tick (1/90 s): takes in what arrived, makes the input and predicts it if the player may move, and sends.
    /// </summary>
    /// <returns>False if the player stands still and the input was not made.</returns>
    public bool Step(in PlayerInput input)
    {
        Receive();
        var made = Make(input);
        Send();
        Tell();
        return made;
    }

    /// <summary>The same without an input: for menus, and while leaving.</summary>
    public void Poll()
    {
        Receive();
        Send();
        Tell();
    }

    /// <summary>Places <see cref="Me"/>, <see cref="Others"/> and <see cref="Bodies"/> for the picture that is drawn next.</summary>
    /// <param name="stepPart">
    /// How much of the time from the last step to the next has passed, 0 to 1: what engines call the physics interpolation fraction. 1 for a game that draws
    /// once a step.
    /// </param>
    public void Frame(float stepPart = 1)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        var now = Ticks(_clock.Peek());
        var passed = Math.Max(0, now - _framedAt);
        _framedAt = now;
        _playback.Advance(now);
        _surroundings.Place(_playback.Shown, passed, Origin);
        if (!_predicted.IsKnown)
            return;

        var body = new Placement(_ownView.Place(Feet, Math.Clamp(stepPart, 0, 1), passed), Upright.Facing(Position, _yaw));
        Me = AvatarView.Of(Player, body, Pose);
    }

    /// <summary>Tells where headset and controllers are in the scene, for <see cref="Pose"/>. Before <see cref="Step"/>, as often as one likes.</summary>
    public void Track(in Placement head, in Placement left, in Placement right, in FingerBends fingers = default)
    {
        var body = new Placement(Me.Body.Position, Upright.Facing(Position, _yaw));
        Pose = AvatarView.PoseOf(body, head, left, right, fingers);
    }

    /// <summary>The heading and pitch for a <see cref="PlayerInput"/> that looks, and walks, in a direction of the scene.</summary>
    public (ushort Yaw, short Pitch) Heading(Vector3 direction) => Upright.Looking(Position, direction);

    /// <summary>Takes ground out of a ball; what it was made of comes into the inventory.</summary>
    /// <param name="place">The middle; at most 6 m from the hand.</param>
    /// <param name="radiusMetres">0.5 to 2.</param>
    /// <param name="hand">That holds the tool.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Dig(Vector3 place, float radiusMetres, Hand hand = Hand.Right) =>
        Act(ActionWish.Ball(PlayerActionKind.Dig, hand, InWorld(place), radiusMetres, default));

    /// <summary>Fills a ball with carried material, as far as there is any.</summary>
    /// <param name="place">The middle; at most 6 m from the hand.</param>
    /// <param name="radiusMetres">0.5 to 2.</param>
    /// <param name="material">Of what.</param>
    /// <param name="hand">That holds the tool.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Fill(Vector3 place, float radiusMetres, Material material, Hand hand = Hand.Right) =>
        Act(ActionWish.Ball(PlayerActionKind.Fill, hand, InWorld(place), radiusMetres, material));

    /// <summary>Picks up a body within 6 m of the hand.</summary>
    /// <param name="body">Which.</param>
    /// <param name="hand">That reaches for it.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Take(BodyId body, Hand hand = Hand.Right) => Act(new ActionWish(PlayerActionKind.Take, hand, default, 0, Position, body.Value));

    /// <summary>Lays carried items down as a body.</summary>
    /// <param name="place">Where; at most 6 m from the hand.</param>
    /// <param name="item">What; a <see cref="Material"/> is one, too.</param>
    /// <param name="units">Of a material 64 to 16320, in steps of 64; of what is made 1 to 255. If less is carried, all of it.</param>
    /// <param name="hand">That lays it down.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Drop(Vector3 place, Item item, int units, Hand hand = Hand.Right) =>
        Act(ActionWish.Items(PlayerActionKind.Drop, hand, InWorld(place), item, units));

    /// <summary>Makes something of what is carried. <see cref="Inventory"/> shows it with the next step, unless it cannot be.</summary>
    /// <param name="recipe">One of <see cref="GameContent.Recipes"/> of <see cref="GameContent.Standard"/>.</param>
    /// <param name="times">1 to 255: all of it or nothing.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Craft(Recipe recipe, int times = 1)
    {
        ArgumentNullException.ThrowIfNull(recipe);
        return Act(ActionWish.Craft(recipe, times, Position));
    }

    /// <summary>Spends experience on a technology. <see cref="Progress"/> shows it with the next step, unless it cannot be.</summary>
    /// <param name="technology">One of <see cref="GameContent.Technologies"/> of <see cref="GameContent.Standard"/>.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Learn(Technology technology)
    {
        ArgumentNullException.ThrowIfNull(technology);
        return Act(new ActionWish(PlayerActionKind.Learn, Hand.Right, default, 0, Position, (ulong)technology.Number));
    }

    /// <summary>
    /// Gives something to another player within 2.5 m. If something is asked for in return, it is an offer, which the other one can accept within ten seconds
    /// by the same in return: <see cref="TradeOffered"/> says so. Of two with a border between them one goes over first: after
    /// <see cref="ActionRefusal.Elsewhere"/>, try again.
    /// </summary>
    /// <param name="other">Who gets it.</param>
    /// <param name="given">What the other one gets.</param>
    /// <param name="asked">What is asked for; nothing makes it a gift.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Trade(PlayerId other, Goods given, Goods asked = default) =>
        Act(new ActionWish(PlayerActionKind.Trade, Hand.Right, given.Item, given.Size, Position, other.Value) { Asked = asked });

    /// <summary>Builds a structure that faces the player. It is one of <see cref="Bodies"/> then, and never moves.</summary>
    /// <param name="place">On which it stands, on fairly even ground; at most 6 m from the hand.</param>
    /// <param name="kind">One of <see cref="GameContent.Structures"/> of <see cref="GameContent.Standard"/>.</param>
    /// <param name="hand">That holds the tool.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Build(Vector3 place, StructureKind kind, Hand hand = Hand.Right)
    {
        ArgumentNullException.ThrowIfNull(kind);
        return Act(new ActionWish(PlayerActionKind.Build, hand, default, 0, InWorld(place), kind.Item.Number));
    }

    /// <summary>Looks what is in a structure: <see cref="ActionResult.Contents"/> of the answer.</summary>
    /// <param name="structure">Within 6 m of the hand.</param>
    /// <param name="hand">That opens it.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Open(BodyId structure, Hand hand = Hand.Right) =>
        Act(new ActionWish(PlayerActionKind.Store, hand, default, 0, Position, structure.Value));

    /// <summary>Puts carried items into a structure, anybody's, as far as there is room.</summary>
    /// <param name="structure">Within 6 m of the hand.</param>
    /// <param name="item">What.</param>
    /// <param name="units">As for <see cref="Drop"/>.</param>
    /// <param name="hand">That opens it.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Store(BodyId structure, Item item, int units, Hand hand = Hand.Right) =>
        Act(ActionWish.Items(PlayerActionKind.Store, hand, Position, item, units, structure));

    /// <summary>Takes items out of a structure that the player has built.</summary>
    /// <param name="structure">Within 6 m of the hand.</param>
    /// <param name="item">What.</param>
    /// <param name="units">As for <see cref="Drop"/>; all there is if that is less.</param>
    /// <param name="hand">That opens it.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Fetch(BodyId structure, Item item, int units, Hand hand = Hand.Right) =>
        Act(ActionWish.Items(PlayerActionKind.Fetch, hand, Position, item, units, structure));

    /// <summary>Takes a structure apart that the player has built. All that it was made of and all that is in it comes back, if it can be carried.</summary>
    /// <param name="structure">Within 6 m of the hand.</param>
    /// <param name="hand">That holds the tool.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Dismantle(BodyId structure, Hand hand = Hand.Right) =>
        Act(new ActionWish(PlayerActionKind.Dismantle, hand, default, 0, Position, structure.Value));

    /// <summary>
    /// Hits a structure, anybody's. After <see cref="StructureKind.Strength"/> blows it falls apart, and all that it was made of and that is in it lies there.
    /// </summary>
    /// <param name="structure">Within 6 m of the hand.</param>
    /// <param name="hand">That hits.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Strike(BodyId structure, Hand hand = Hand.Right) =>
        Act(new ActionWish(PlayerActionKind.Strike, hand, default, 0, Position, structure.Value));

    /// <summary>Mends some of the blows that a structure has taken, which the player or a friend has built.</summary>
    /// <param name="structure">Within 6 m of the hand.</param>
    /// <param name="hand">That holds the tool.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Mend(BodyId structure, Hand hand = Hand.Right) =>
        Act(new ActionWish(PlayerActionKind.Mend, hand, default, 0, Position, structure.Value));

    /// <summary>Has a machine that the player has built follow another recipe. The cycle that it is in begins anew; what is in it stays there.</summary>
    /// <param name="machine">Within 6 m of the hand.</param>
    /// <param name="recipe">One of those of its kind, whose technology the player has learned.</param>
    /// <param name="hand">That does it.</param>
    /// <returns>The number under which <see cref="ActionAnswered"/> answers.</returns>
    public uint Instruct(BodyId machine, Recipe recipe, Hand hand = Hand.Right)
    {
        ArgumentNullException.ThrowIfNull(recipe);
        return Act(new ActionWish(PlayerActionKind.Instruct, hand, default, (byte)recipe.Number, Position, machine.Value));
    }

    /// <summary>Says something to the players within 150 m.</summary>
    /// <param name="text">1 to 200 bytes of UTF-8, without control characters.</param>
    /// <returns>False if the player does not play now; then nobody hears it.</returns>
    public bool Say(string text)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        ArgumentNullException.ThrowIfNull(text);
        return _session.Say(new Say(text));
    }

    /// <summary>Says goodbye. Go on polling until the state is <see cref="ClientState.Left"/>: it takes a round trip, at most 1.5 s.</summary>
    public void Leave()
    {
        if (!_isDisposed && State is not (ClientState.Idle or ClientState.Left or ClientState.Failed or ClientState.Leaving))
            _session.Leave();
    }

    /// <summary>Closes everything at once; without <see cref="Leave"/> the servers take it for a lost connection.</summary>
    public void Dispose()
    {
        if (_isDisposed)
            return;

        _isDisposed = true;
        _session.Dispose();
    }
}
