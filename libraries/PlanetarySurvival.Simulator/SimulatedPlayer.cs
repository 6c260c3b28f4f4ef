using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Client.Sessions;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Simulator;

/// <summary>Plays a <see cref="GameClient"/> in virtual time, and tells the oracles what it receives and believes.</summary>
internal class SimulatedPlayer : IClientObserver
{
    private const long ConnectAgainAfter = 500 * Timeline.Millisecond;

    private readonly WholeMesh _mesh;
    private Snapshot _last;
    private long _heardAt;
    private long _connectAt;
    private long _safeBroken;
    private Func<long>? _logsOutFor;

    public SimulatedPlayer(WholeMesh mesh, ulong id, Role role, Func<Bot, PlayerInput>? play = null)
    {
        _mesh = mesh;
        Role = role;
        Id = new PlayerId(id);
        Gateway = new SimulatedGateway(mesh, Id, $"player-{id}");
        Link = new PlayerLink(mesh, Name, mesh.Time.Pick(int.MaxValue));
        Bot = play is null ? null : new Bot(this, mesh, play);
        Client = NewClient();
        if (mesh.Script is null)
            mesh.Time.After(mesh.Time.Between(0, Script.TickLength), StepInTime);
    }

    public PlayerId Id { get; }

    public string Name => Gateway.PlayerName;

    public Role Role { get; }

    public PlayerLink Link { get; }

    public SimulatedGateway Gateway { get; }

    /// <summary>Null if its client does not show the game.</summary>
    public Bot? Bot { get; }

    /// <summary>Replaced when the player logs out or changes its device.</summary>
    public GameClient Client { get; private set; }

    /// <summary>Moves its head and hands, given its speed; null if they rest.</summary>
    public Func<float, QuantisedPose>? Motion { get; set; }

    /// <summary>The sequence of its newest input.</summary>
    public uint Inputs => Client.Inputs.Made;

    /// <summary>Where it heads, and the input before which it does not turn again.</summary>
    public (ushort Yaw, uint Input) Turn { get; set; } = (16384, 0);

    /// <summary>When an input was last acknowledged.</summary>
    public long AcknowledgedAt { get; private set; }

    /// <summary>The newest state of its own that a server has sent and the client has believed.</summary>
    public ref readonly Snapshot Last => ref _last;

    public WorldPosition Place => WorldPosition.From(_last.Region.Origin, _last.Body.Position);

    /// <summary>It makes no inputs any more, and only has the last ones applied.</summary>
    public bool IsDone { get; set; }

    /// <summary>All of its inputs are applied and durable.</summary>
    public bool IsSettled => _last.SafeInput == Inputs && IsPlaying;

    /// <summary>A server is authoritative for it, and its client knows that.</summary>
    public bool IsPlaying => Client.Session.Acts && Primary is { IsOver: false, Ended: null } &&
        _mesh.Time.Now - _heardAt < 200 * Timeline.Millisecond;

    /// <summary>The connection on which it sends its inputs.</summary>
    public PlayerPath? Primary => (PlayerPath?)Client.Session.Primary;

    /// <summary>The server at its end; null while the client looks for another.</summary>
    public GameServerProcess? Server => Client.State is ClientState.Playing or ClientState.Waiting ? Primary?.Process : null;

    protected virtual bool WantsToPlay => true;

    protected IEnumerable<PlayerPath> Paths => Client.Session.Connections.Open.Cast<PlayerPath>();

    /// <summary>Its network is gone for a moment, and with it all connections.</summary>
    public virtual void LoseEverything(long microseconds = Timeline.Second)
    {
        Gateway.UnreachableUntil = _mesh.Time.Now + microseconds;
        foreach (var path in Paths)
            path.Break();
    }

    /// <summary>It leaves, and comes back with a new client.</summary>
    /// <param name="awayFor">Asked when it leaves, which may be after the faults have ended.</param>
    /// <param name="waits">Whether it waits until its inputs are acknowledged, and then for the answer to its goodbye.</param>
    public void LogOut(Func<long> awayFor, bool waits)
    {
        _logsOutFor = awayFor;
        if (waits)
            return;

        SayGoodbye();
        Client.Dispose();
        ReplaceClient();
    }

    /// <summary>It logs in on another device. The first one freezes with its connections open.</summary>
    public void ChangeDevice()
    {
        _mesh.Time.Tell($"{Name} logs in on another device");
        _connectAt = _mesh.Time.Now;
        foreach (var path in Paths)
            path.IsOver = true;
        ReplaceClient();
    }

    /// <summary>How often the transport sends each of the client's messages of a kind.</summary>
    public virtual int CopiesOf(MessageKind kind) => 1;

    /// <summary>A server has refused or ended a connection.</summary>
    public virtual void OnDenied(PlayerPath path, DenyReason reason) => _mesh.Time.Tell($"{Name} is sent away by {path.Server}: {reason}");

    /// <summary>Runs one tick of the client.</summary>
    public virtual void Step()
    {
        if (_logsOutFor is not null && _last.Tick > 0 && IsSettled)
            SayGoodbye();
        if (Client.State == ClientState.Left && WantsToPlay)
            ReplaceClient();
        if (Client.State is ClientState.Idle or ClientState.Failed && WantsToPlay && _mesh.Time.Now >= _connectAt)
            Client.Connect();
        Client.Receive();
        if (Bot is not null)
            _mesh.Conversations?.Step(this);
        if (IsDone || _logsOutFor is not null || !Client.Session.Acts || Client.Inputs.IsFull)
        {
            Client.Poll();
            return;
        }

        Client.Pose = Motion?.Invoke(Client.Body.Velocity.Length()) ?? Client.Pose;
        if (Client.Step(NextInput()) && Client.Inputs[Inputs].Action.Kind != PlayerActionKind.None)
            _mesh.Answers.Made(this, Primary!);
    }

    public virtual void OnMessage(ServerConnection connection, ReadOnlySpan<byte> message, bool isMalformed)
    {
        // A snapshot that was overtaken may be a difference to one that the client no longer has.
        if (isMalformed && (MessageKind)message[0] is not MessageKind.Snapshot and var kind)
            _mesh.Observer.Fail($"{Name} is sent a message of kind {kind} that it cannot read");
        if (ActionAnswer.TryRead(message, out var answer))
            _mesh.Answers.Answered(Id, answer.Sequence);
        if (_mesh.Lacks(Rule.FollowTheHighestEpoch))
            Client.Session.Authority = default;
    }

    public void OnSnapshotRead(ServerConnection connection, in Snapshot snapshot)
    {
        _mesh.Observer.Shown(this, ((PlayerPath)connection).Process, ((PlayerPath)connection).LeftServerAt, snapshot);
        foreach (var body in Bot is null && _mesh.Game is not null ? connection.World.BodiesMoved : [])
        {
            if (body.Type != 0 || body.ItemId.IsInBag)
                _mesh.Observer.Fail($"{Name} is sent an entity that a client without the game cannot decode");
        }
    }

    public void OnFollowed(in Snapshot first, bool isRenumbered)
    {
        _mesh.Time.Tell($"{Name} follows {Client.Server} at its epoch {first.PlayerEpoch} into {first.Region}@{first.RegionEpoch}, " +
            $"from input {first.AppliedInput}");
        if (isRenumbered)
            ForgetInputs();
        _mesh.Answers.Resumed(this, Primary!, first.AppliedInput);
        _mesh.Observer.Followed(this, Primary!.Process, first);
    }

    public virtual void OnSnapshotApplied(in Snapshot snapshot)
    {
        _mesh.Observer.Followed(this, Primary!.Process, snapshot);
        AcknowledgedAt = snapshot.SafeInput > _last.SafeInput ? _mesh.Time.Now : AcknowledgedAt;
        _heardAt = _mesh.Time.Now;
        _last = snapshot;

        // Only a gatherer's inventory changes by nothing but its own inputs.
        var broken = Role == Role.Gatherer ? Client.Statistics.InputsSafeBroken : Client.Inputs.SafeBroken;
        if (broken > _safeBroken)
            _mesh.Observer.Lost($"I2: the client of {Name} reports that acknowledged inputs were lost");
        _safeBroken = broken;
    }

    /// <summary>Its action goes through the client's queue, as a game's does, so the client paces and retries it.</summary>
    protected virtual PlayerInput NextInput()
    {
        var input = Behaviours.Input(this, Inputs + 1);
        if (input.Action.Kind == PlayerActionKind.None)
            return input;

        // Lag compensation needs the frame in which the player acts. Drawing the others would only cost time.
        Client.Frame();
        Client.Perform(input.Action, Bot?.Tails.GetValueOrDefault(input.Action));
        return input with { Action = default };
    }

    private void StepInTime()
    {
        Step();
        _mesh.Time.After(Script.TickLength, StepInTime);
    }

    // Every third player speaks plain protocol 5. So do those of a directed test, which also retry sooner, because it times the servers.
    private GameClient NewClient()
    {
        var usual = new GameClientOptions();
        var soon = TimeSpan.FromMicroseconds(ConnectAgainAfter);
        var options = new GameClientOptions
        {
            Game = Bot is null ? null : _mesh.Game!.Game,
            Extensions = (_mesh.Script?.Extensions ?? (Id.Value % 3 != 0 ? ExtensionList.Known : ProtocolExtensions.None)) |
                (Bot is not null && _mesh.Content.HasScenery ? ProtocolExtensions.Scenery : ProtocolExtensions.None) |
                (Bot is not null && _mesh.Conversations is not null ? ExtensionList.Known : ProtocolExtensions.None),
            BackOffMax = _mesh.Script is null ? usual.BackOffMax : soon,
            WelcomeMax = _mesh.Script is null ? usual.WelcomeMax : soon,
            SeesOthers = Role != Role.Settler,
            Random = new Random(_mesh.Time.Pick(int.MaxValue)),
            OpenConnection = (place, reason, now, ticket, traffic) => new PlayerPath(_mesh, this, place, reason, now, traffic).Open(ticket),
        };
        var client = new GameClient(Gateway, options, new DeviceTime(_mesh.Time)) { Observer = this };
        client.StateChanged += OnStateChanged;
        client.Warned += warning => _mesh.Time.Tell($"{Name} is warned: {warning}");
        client.ActionAnswered += _mesh.Observer.Answered;
        return client;
    }

    private void SayGoodbye()
    {
        _mesh.Time.Tell($"{Name} logs out with input {_last.SafeInput} of {Inputs} acknowledged");
        _connectAt = _mesh.Time.Now + _logsOutFor!();
        _logsOutFor = null;
        Client.Leave();
    }

    private void ReplaceClient()
    {
        Client = NewClient();
        ForgetInputs();
    }

    private void ForgetInputs()
    {
        _mesh.Answers.SessionEnded(Id);
        _last = default;
        Turn = (Turn.Yaw, 0);
    }

    private void OnStateChanged(ClientState state)
    {
        _mesh.Time.Tell($"{Name} is {state}. {Client.Problem.Text}");
        if (state == ClientState.Failed)
            _connectAt = _mesh.Time.Now + ConnectAgainAfter;
        if (_mesh.Script is null && Client.Problem.Reason is ProblemReason.RulesBroken or ProblemReason.PlayedElsewhere)
            _mesh.Observer.Fail($"{Name} is thrown out without a cause: {Client.Problem.Text}");
    }

    // The date stands still: a test that sets it ahead does not mean that the device has slept.
    private sealed class DeviceTime(Timeline time) : TimeProvider
    {
        public override long TimestampFrequency => Timeline.Second;

        public override long GetTimestamp() => time.Now;

        public override DateTimeOffset GetUtcNow() => default;
    }
}
