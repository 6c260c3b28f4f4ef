using System.Numerics;
using System.Text;
using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Client.Chat;
using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Ground;
using PlanetarySurvival.Client.Names;
using PlanetarySurvival.Client.Pacing;
using PlanetarySurvival.Client.Prediction;
using PlanetarySurvival.Client.Quality;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Client.Streams;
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
/// The client of one player. It handles server selection, region transfers, failover and reconnection. Call
/// <see cref="Update(in PlayerInput)"/> once per rendered frame, from one thread. It has no thread of its own, never blocks, and throws
/// only on misuse; <see cref="State"/> and <see cref="Problem"/> report network and server failures.
/// </summary>
/// <remarks>
/// Every <see cref="Vector3"/> and <see cref="Placement"/> is in metres from <see cref="Origin"/> along the world axes: at the north pole,
/// x is right, y is up and z is forward. Events are raised at the end of <see cref="Update(in PlayerInput)"/>, <see cref="Step"/> and
/// <see cref="Poll"/> on the calling thread, when the state is consistent, so a handler may call any member.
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
    private readonly NetworkMeter _meter;
    private readonly FramePoses _poses = new();
    private readonly KnownGround _ground = new();
    private readonly ChatChannel _chat;
    private readonly OpenReport _report;
    private readonly Queue<TradeOffer> _offers = [];
    private readonly PlaybackClock _playback = new();
    private readonly KnownComponents _components;
    private readonly Surroundings _surroundings;
    private readonly OwnView _ownView = new();
    private readonly RoomScale _room = new();
    private readonly FixedSteps _steps = new();
    private readonly DisplayClock _display = new();
    private readonly StepRate _stepRate = new();
    private readonly NameCache _names;
    private readonly WorldGameCheck _worldGame;
    private readonly Func<Planet, VoxelField> _openGround;
    private readonly bool _seesOthers;
    private readonly WorldClock _worldClock = new();

    private ClientState _stateTold;
    private ClientProblem _warningTold = ClientProblem.None;
    private TimeSpan _followedAt;
    private TimeSpan _sweepAt;
    private ushort _yaw;
    private double _framedAt;
    private float _framePart = 1;
    private byte? _teleportCount;
    private bool _wasTeleported;
    private bool _isDisposed;

    /// <summary>Creates the client and its socket. Nothing is sent before <see cref="Connect"/>.</summary>
    /// <param name="login">The player's credentials and the gateway.</param>
    /// <param name="options">The options; null for the defaults.</param>
    /// <param name="time">The clock, for tests; null for the system clock.</param>
    public GameClient(PlayerLogin login, GameClientOptions? options = null, TimeProvider? time = null)
        : this(
            new BackgroundRequests(login ?? throw new ArgumentNullException(nameof(login)), options ??= new()), options,
            time ?? TimeProvider.System)
    {
    }

    internal GameClient(IGatewayRequests gateway, GameClientOptions options, TimeProvider time)
    {
        _clock = new AwakeClock(time);
        _session = new Session(gateway, options, Statistics, OnMessage);
        SendToPrimary send = message => _session.Primary?.Send(message, Delivery.Reliable);
        _chat = new ChatChannel(send, options.Random);
        _report = new OpenReport(send);
        _components = new KnownComponents(options.Game);
        _surroundings = new Surroundings(_components);
        _predicted = new PredictedPlayer(_inputs, _surroundings.Structures, _components);
        _acknowledged = new AcknowledgedInventory(_inputs, _predicted);
        _spoken = new SpokenStreams(options.Random, () => Statistics.StreamFramesDropped++) { Declared = options.Game?.Streams ?? [] };
        _heard = new HeardStreams { Declared = _spoken.Declared };
        _sender = new InputSender(_inputs, _playback, _spoken);
        _meter = new NetworkMeter(_inputs, _sender, _playback);
        _names = new NameCache(gateway);
        _worldGame = new WorldGameCheck(gateway, _components);
        _openGround = options.OpenGround;
        _seesOthers = options.SeesOthers;
        Name = gateway.PlayerName;
    }

    /// <summary>Raised when <see cref="State"/> changes. <see cref="Problem"/> gives the cause.</summary>
    public event Action<ClientState>? StateChanged;

    /// <summary>Raised when a <see cref="Warning"/> appears. Without a handler, the warning is written to standard error.</summary>
    public event Action<ClientProblem>? Warned;

    /// <summary>
    /// Raised with the final result of an action, exactly once for each call of <see cref="Dig"/>, <see cref="Craft"/> or another action method.
    /// </summary>
    public event Action<ActionResult>? ActionAnswered;

    /// <summary>
    /// Raised for a chat message from a nearby player, including this one, once and in each speaker's order. The player id is 0 for an operator's announcement,
    /// and for the notice that this player is muted.
    /// </summary>
    public event Action<ChatLine>? Heard;

    /// <summary>Raised exactly once for each <see cref="Report"/> that returned true, after at most 20 s.</summary>
    public event Action<ReportResult>? ReportAnswered;

    /// <summary>
    /// Raised when another player offers a trade; to accept, call <see cref="Trade"/> with the given and asked goods swapped. Also raised when a trade
    /// completes: a gift, or the acceptance of this player's offer. A server crash at that moment can undo the trade; <see cref="Inventory"/> shows the real
    /// state.
    /// </summary>
    public event Action<TradeOffer>? TradeOffered;

    /// <summary>Raised when a chunk must be remeshed because any player edited the terrain in it or next to it.</summary>
    public event Action<ChunkId>? GroundChanged;

    /// <summary>
    /// Raised when the player was teleported, however short the way, or corrected by more than 5 m. <see cref="Me"/> jumps there. The
    /// handler may set <see cref="Origin"/> to <see cref="Position"/>; the views of this frame then follow.
    /// </summary>
    public event Action? Teleported;

    /// <summary>The player's name.</summary>
    public string Name { get; }

    /// <summary>The connection state.</summary>
    public ClientState State => _session.State;

    /// <summary>Why the client is not playing: a reason code and a human-readable message.</summary>
    public ClientProblem Problem => _stepRate.Explain(_session.Problem);

    /// <summary>The player's position in the login queue of a full server, from 1; null if it does not wait in one. It is updated every few seconds.</summary>
    public int? QueuePosition => _session.QueuePosition;

    /// <summary>
    /// A problem that does not stop the client: <see cref="Step"/> has been called at a wrong rate for three seconds, the world runs
    /// another game, or the gateway refuses the lookups of <see cref="NameOf"/>.
    /// </summary>
    public ClientProblem Warning => _stepRate.Warning.Reason != ProblemReason.None ? _stepRate.Warning
        : _worldGame.Warning.Reason != ProblemReason.None ? _worldGame.Warning
        : _names.Warning;

    /// <summary>The player's id; 0 before the first ticket.</summary>
    public PlayerId Player => _session.Player;

    /// <summary>The name of the server that is authoritative for the player, for diagnostics; empty if there is none.</summary>
    public string Server => _session.Server;

    /// <summary>Connections to servers that may take the player over.</summary>
    internal int StandbyCount => _session.StandbyCount;

    /// <summary>The ticket request in progress, if any. Tests wait for it before they advance a simulated clock.</summary>
    internal Task? PendingTicket => _session.PendingTicket;

    /// <summary>The quality of the connection to the server, updated once a second.</summary>
    public NetworkQuality Network => _meter.Quality;

    /// <summary>The client's counters.</summary>
    public ClientStatistics Statistics { get; } = new();

    /// <summary>
    /// The floating origin of all positions that this client takes and returns in metres. The first snapshot sets it to the player's position; after that only
    /// the game changes it, so nothing jumps at a region boundary. A game in which players travel far should move it occasionally and shift its scene by the
    /// difference.
    /// </summary>
    public WorldPosition Origin { get; set; }

    /// <summary>The predicted position of the player's feet, without smoothing.</summary>
    public Vector3 Feet => Region.IsNone ? Vector3.Zero : WorldPosition.Rebase(Body.Position, Region.Origin, Origin);

    /// <summary>The player's own avatar for rendering: <see cref="Feet"/> with corrections smoothed out. Updated by <see cref="Frame"/>.</summary>
    public AvatarView Me { get; private set; }

    /// <summary>
    /// Where a game that calls <c>TrackInPlayArea</c> puts its play area (the XR origin) in this frame. Updated by <see cref="Frame"/>.
    /// </summary>
    public Placement PlayArea { get; private set; } = Placement.None;

    /// <summary>
    /// How far <see cref="Me"/> and <see cref="PlayArea"/> are pushed back to keep the tracked head out of something solid; 0 while it is
    /// free. A game may darken the view by it, and must if it places its camera by neither. Updated by <see cref="Frame"/>.
    /// </summary>
    public float HeadBlockedMetres { get; private set; }

    /// <summary>The nearby players, interpolated and therefore slightly in the past. Updated by <see cref="Frame"/> and valid until its next call.</summary>
    public ReadOnlySpan<AvatarView> Others => _surroundings.Avatars;

    /// <summary>
    /// The further players in view, where the link cannot carry all of them as <see cref="Others"/>. Draw them with a cheap model, such
    /// as by instancing: there can be a thousand. A player moves between the two lists without a jump. Updated by <see cref="Frame"/>
    /// and valid until its next call.
    /// </summary>
    /// <remarks>
    /// Their positions are extrapolated, and may be a metre or two off after a turn. They stop before whatever is solid, and a shot is
    /// judged where they are shown. Heads and hands move only roughly, fingers are straight, and their components are not known.
    /// </remarks>
    public ReadOnlySpan<AvatarView> Crowd => _surroundings.FarAvatars;

    /// <summary>
    /// The nearby item drops, structures and entities of the game, interpolated like <see cref="Others"/>. It has all structures in range,
    /// which can be thousands. Updated by <see cref="Frame"/> and valid until its next call.
    /// </summary>
    public ReadOnlySpan<BodyView> Bodies => _surroundings.Bodies;

    /// <summary>The predicted world position of the player's feet.</summary>
    public WorldPosition Position => _predicted.Position;

    /// <summary>The region that the player is in.</summary>
    public RegionId Region => _predicted.Region;

    /// <summary>The predicted body, relative to <see cref="Region"/>.</summary>
    public ref readonly PlayerBody Body => ref _predicted.Body;

    /// <summary>The player's predicted inventory.</summary>
    public ref readonly Inventory Inventory => ref _predicted.Inventory;

    /// <summary>The player's predicted experience and technologies.</summary>
    public ref readonly Progress Progress => ref _predicted.Progress;

    /// <summary>The pose of the player's head, hands and fingers in body space. <see cref="Track"/> sets it from scene placements.</summary>
    public QuantisedPose Pose
    {
        get => _poses.Current;
        set => _poses.Set(value);
    }

    /// <summary>
    /// The time that a game's handlers read as <c>Now</c>, for day and night; null until a server has sent it, just after the welcome. It
    /// does not depend on the device's calendar.
    /// </summary>
    public DateTimeOffset? WorldTime => _worldClock.At(_clock.Now);

    /// <summary>The planet; null before the first welcome.</summary>
    public Planet? Planet => Field?.Planet;

    /// <summary>
    /// The terrain with all known edits; null before the first welcome. It works without loaded chunks, but a game that generates chunks for rendering can add
    /// them with <see cref="VoxelField.Install"/> to speed up queries. Use it only on the thread that steps this client.
    /// </summary>
    public VoxelField? Field { get; private set; }

    /// <summary>
    /// Compiles the SDK on the thread pool, once per process. Optional: the first <see cref="Connect"/> does it otherwise, and takes about a second longer.
    /// </summary>
    public static Task WarmUpAsync() => WarmUp.Done;

    /// <summary>
    /// Starts connecting, and takes the player over from any other device; automatic reconnects never do. Call it once, and again only after
    /// <see cref="ClientState.Left"/> or <see cref="ClientState.Failed"/>.
    /// </summary>
    /// <exception cref="InvalidOperationException">The client is connecting, connected or leaving.</exception>
    public void Connect()
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        if (State is not (ClientState.Idle or ClientState.Left or ClientState.Failed))
            throw new InvalidOperationException($"{Name} is already {State}: call Connect once, and again only after Left or Failed.");

        if (Problem.Reason == ProblemReason.PlayedElsewhere)
            _acknowledged.Forget();
        _teleportCount = null;
        _components.Clear();
        ForgetListedStructures();
        _names.Restart();
        _worldGame.Restart();
        _chat.Restart();
        _session.Connect();
    }

    /// <summary>Converts a direction in the scene to the yaw and pitch of a <see cref="PlayerInput"/> that looks and walks that way.</summary>
    public (ushort Yaw, short Pitch) Heading(Vector3 direction) => Upright.Looking(Position, direction);

    /// <summary>
    /// Returns a player's name, or null while it is unknown. It never blocks: unknown names are looked up at the gateway in the background while the client
    /// plays, and then cached. Call it in each frame that shows the name.
    /// </summary>
    public string? NameOf(PlayerId player) => player.IsNone ? null : player == Player ? Name : _names.Find(player);

    /// <summary>Digs out a sphere of terrain and adds its materials to the inventory.</summary>
    /// <param name="place">The centre, at most 6 m from the hand.</param>
    /// <param name="radiusMetres">The radius, 0.5 to 2; other values throw.</param>
    /// <param name="hand">The hand that holds the tool.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Dig(Vector3 place, float radiusMetres, Hand hand = Hand.Right) =>
        Act(ActionWish.Ball(PlayerActionKind.Dig, hand, InWorld(place), radiusMetres, default));

    /// <summary>Fills a sphere with carried material, until the material runs out.</summary>
    /// <param name="place">The centre, at most 6 m from the hand.</param>
    /// <param name="radiusMetres">The radius, 0.5 to 2; other values throw.</param>
    /// <param name="material">The material to fill with.</param>
    /// <param name="hand">The hand that holds the tool.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Fill(Vector3 place, float radiusMetres, Material material, Hand hand = Hand.Right) =>
        Act(ActionWish.Ball(PlayerActionKind.Fill, hand, InWorld(place), radiusMetres, material));

    /// <summary>Picks up an item drop that is within 6 m of the hand, now or as <see cref="Bodies"/> shows it.</summary>
    /// <param name="body">The id of the item drop.</param>
    /// <param name="hand">The hand that reaches for it.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Take(BodyId body, Hand hand = Hand.Right) => Act(new ActionWish(PlayerActionKind.Take, hand, default, 0, Position, body.Value));

    /// <summary>Drops carried items. The new item drop absorbs the player's own drop of that item within 1.5 m.</summary>
    /// <param name="place">The position, at most 6 m from the hand.</param>
    /// <param name="item">The item; a <see cref="Material"/> converts implicitly.</param>
    /// <param name="units">
    /// 64 to 16320 for a material, rounded down to a multiple of 64; 1 to 255 for a crafted item. Other values throw. If the player carries less, all of it is
    /// dropped.
    /// </param>
    /// <param name="hand">The hand that drops it.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Drop(Vector3 place, ItemId item, int units, Hand hand = Hand.Right) =>
        Act(ActionWish.Items(PlayerActionKind.Drop, hand, InWorld(place), item, units));

    /// <summary>
    /// Crafts a recipe from carried items. The result is predicted: if it succeeds, <see cref="Inventory"/> shows it from the step that sends the action.
    /// </summary>
    /// <param name="recipe">One of <see cref="GameContent.Recipes"/> of <see cref="Content"/>.</param>
    /// <param name="times">How many times to craft, 1 to 255; other values throw. Either all succeed or none.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Craft(Recipe recipe, int times = 1)
    {
        ArgumentNullException.ThrowIfNull(recipe);
        return Act(ActionWish.Craft(recipe, times, Position));
    }

    /// <summary>
    /// Spends experience to unlock a technology. The result is predicted: if it succeeds, <see cref="Progress"/> shows it from the step that sends the action.
    /// </summary>
    /// <param name="technology">One of <see cref="GameContent.Technologies"/> of <see cref="Content"/>.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Learn(Technology technology)
    {
        ArgumentNullException.ThrowIfNull(technology);
        return Act(new ActionWish(PlayerActionKind.Learn, Hand.Right, default, 0, Position, (ulong)technology.Number));
    }

    /// <summary>
    /// Gives goods to another player within 2.5 m. If goods are asked in return, this is an offer: the other client raises <see cref="TradeOffered"/> and can
    /// accept within ten seconds with the mirrored trade.
    /// </summary>
    /// <param name="other">The other player.</param>
    /// <param name="given">The goods to give.</param>
    /// <param name="asked">The goods asked in return; none for a gift.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Trade(PlayerId other, Goods given, Goods asked = default) =>
        Act(ActionWish.Of(PlayerActionKind.Trade, Hand.Right, given, Position, other.Value) with { Asked = asked });

    /// <summary>Builds a structure that faces the player. It then appears in <see cref="Bodies"/> and never moves.</summary>
    /// <param name="place">The position of its base, on fairly even terrain and at most 6 m from the hand.</param>
    /// <param name="kind">One of <see cref="GameContent.Structures"/> of <see cref="Content"/>.</param>
    /// <param name="hand">The hand that holds the tool.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Build(Vector3 place, StructureKind kind, Hand hand = Hand.Right)
    {
        ArgumentNullException.ThrowIfNull(kind);
        return Act(new ActionWish(PlayerActionKind.Build, hand, default, 0, InWorld(place), kind.Item.Number));
    }

    /// <summary>Queries a structure's contents, which arrive in <see cref="ActionResult.Contents"/>.</summary>
    /// <param name="structure">A structure within 6 m of the hand.</param>
    /// <param name="hand">The hand that opens it.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Open(BodyId structure, Hand hand = Hand.Right) =>
        Act(new ActionWish(PlayerActionKind.Store, hand, default, 0, Position, structure.Value));

    /// <summary>Puts carried items into any player's structure, as many as fit.</summary>
    /// <param name="structure">A structure within 6 m of the hand.</param>
    /// <param name="item">The item to store.</param>
    /// <param name="units">The quantity, as for <see cref="Drop"/>.</param>
    /// <param name="hand">The hand that opens it.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Store(BodyId structure, ItemId item, int units, Hand hand = Hand.Right) =>
        Act(ActionWish.Items(PlayerActionKind.Store, hand, Position, item, units, structure));

    /// <summary>Takes items out of a structure built by this player, or by one who lists this player as a friend.</summary>
    /// <param name="structure">A structure within 6 m of the hand.</param>
    /// <param name="item">The item to take.</param>
    /// <param name="units">The quantity, as for <see cref="Drop"/>. If the structure holds less, all of it is taken.</param>
    /// <param name="hand">The hand that opens it.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Fetch(BodyId structure, ItemId item, int units, Hand hand = Hand.Right) =>
        Act(ActionWish.Items(PlayerActionKind.Fetch, hand, Position, item, units, structure));

    /// <summary>
    /// Dismantles a structure that the player built and returns its building materials and contents. It is rejected if they would overload the player.
    /// </summary>
    /// <param name="structure">A structure within 6 m of the hand.</param>
    /// <param name="hand">The hand that holds the tool.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Dismantle(BodyId structure, Hand hand = Hand.Right) =>
        Act(new ActionWish(PlayerActionKind.Dismantle, hand, default, 0, Position, structure.Value));

    /// <summary>
    /// Deals one damage point to any player's structure. At <see cref="StructureKind.Strength"/> points it is destroyed, and its building materials and
    /// contents become item drops.
    /// </summary>
    /// <param name="structure">A structure within 6 m of the hand.</param>
    /// <param name="hand">The hand that strikes.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Strike(BodyId structure, Hand hand = Hand.Right) =>
        Act(new ActionWish(PlayerActionKind.Strike, hand, default, 0, Position, structure.Value));

    /// <summary>Repairs some of the damage to a structure built by this player, or by one who lists this player as a friend.</summary>
    /// <param name="structure">A structure within 6 m of the hand.</param>
    /// <param name="hand">The hand that holds the tool.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Mend(BodyId structure, Hand hand = Hand.Right) =>
        Act(new ActionWish(PlayerActionKind.Mend, hand, default, 0, Position, structure.Value));

    /// <summary>
    /// Sets the recipe of a machine built by this player, or by one who lists this player as a friend. Its current cycle restarts and its contents stay.
    /// </summary>
    /// <param name="machine">A machine within 6 m of the hand.</param>
    /// <param name="recipe">A recipe that the machine supports and whose technology the player has unlocked.</param>
    /// <param name="hand">The hand that operates it.</param>
    /// <returns>The action number, which identifies the result in <see cref="ActionAnswered"/>.</returns>
    public uint Instruct(BodyId machine, Recipe recipe, Hand hand = Hand.Right)
    {
        ArgumentNullException.ThrowIfNull(recipe);
        var wish = new ActionWish(PlayerActionKind.Instruct, hand, default, (byte)recipe.Number, Position, machine.Value);
        return Act(recipe.Number > byte.MaxValue ? wish with { WideNumber = (ushort)recipe.Number } : wish);
    }

    /// <summary>Sends a chat message to the players within 150 m.</summary>
    /// <param name="text">
    /// 1 to 200 bytes of UTF-8 without control characters; any other text throws. Other characters that <see cref="PlayerText"/> forbids
    /// become spaces.
    /// </param>
    /// <returns>False if nothing is sent: the player is not in the game now, or exceeds two messages a second after a burst of five.</returns>
    public bool Say(string text)
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        ArgumentNullException.ThrowIfNull(text);
        if (!Contracts.Protocol.Say.IsSayable(text))
        {
            var length = Encoding.UTF8.GetByteCount(text);
            throw new ArgumentException(
                $"A chat message must be 1 to {ProtocolLimits.ChatBytesMax} bytes of UTF-8 without control characters; this one has {length} bytes.",
                nameof(text));
        }

        return _session is { Acts: true, Primary.Connected: true } && _chat.Say(text, _clock.Now);
    }

    /// <summary>
    /// Reports another player to the operators, online or not. The server adds the chat that this player has recently received.
    /// <see cref="ReportAnswered"/> says whether the report was stored; wait for it before <see cref="Leave"/>.
    /// </summary>
    /// <param name="player">The player to report.</param>
    /// <param name="reason">Up to 200 bytes of UTF-8; more throws. Characters that <see cref="PlayerText"/> forbids become spaces.</param>
    /// <returns>False if nothing is sent: the player is not in the game, or its previous report has not been answered yet.</returns>
    public bool Report(PlayerId player, string reason = "")
    {
        ObjectDisposedException.ThrowIf(_isDisposed, this);
        ArgumentNullException.ThrowIfNull(reason);
        if (Encoding.UTF8.GetByteCount(reason) is > ProtocolLimits.ChatBytesMax and var length)
        {
            throw new ArgumentException(
                $"The reason has {length} bytes of UTF-8: the limit is {ProtocolLimits.ChatBytesMax}.", nameof(reason));
        }

        var plays = State is ClientState.Playing or ClientState.Waiting or ClientState.Reconnecting;
        return plays && _report.TryBegin(player, reason, _clock.Now);
    }

    /// <summary>
    /// Starts leaving the game. Keep calling <see cref="Poll"/> until the state is <see cref="ClientState.Left"/>, which takes one round trip
    /// and at most 1.5 s.
    /// </summary>
    public void Leave()
    {
        if (!_isDisposed && State is not (ClientState.Idle or ClientState.Left or ClientState.Failed or ClientState.Leaving))
            _session.Leave();
    }

    /// <summary>Closes all connections immediately. Without a preceding <see cref="Leave"/> the servers treat this as a lost connection.</summary>
    public void Dispose()
    {
        if (_isDisposed)
            return;

        _isDisposed = true;
        _names.Dispose();
        _session.Dispose();
    }
}
