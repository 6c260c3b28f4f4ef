using System.Runtime.InteropServices;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulator;

/// <summary>A client that keeps the protocol's rules: it follows the highest epoch, and repeats every input until it is applied.</summary>
internal class SimulatedPlayer
{
    private const long StepEvery = 33_333;
    private const long SilenceMax = 2 * Timeline.Second;
    private const long StandbyGrace = 3 * Timeline.Second;
    private const long JoinEvery = 500 * Timeline.Millisecond;

    private readonly WholeMesh _mesh;
    private readonly List<PlayerInput> _inputs = [];
    private readonly Dictionary<string, PlayerPath> _paths = [];
    private QuantisedPose _pose = QuantisedPose.Standing;
    private PlayerPath? _primary;
    private Snapshot _last;
    private long _lastLeftAt;
    private long _heardAt;
    private long _joinAt;
    private ulong _session;
    private ulong? _olderSession;
    private Func<long>? _logsOutFor;

    public SimulatedPlayer(WholeMesh mesh, ulong id, Role role)
    {
        (_mesh, Role, Id, Name) = (mesh, role, new PlayerId(id), $"player-{id}");
        Link = new PlayerLink(mesh, id);
        SendsRuns = mesh.Script is null && id % 3 != 0;
        if (mesh.Script is null)
            StepInTime();
    }

    public PlayerId Id { get; }

    public string Name { get; }

    public Role Role { get; }

    public PlayerLink Link { get; }

    /// <summary>Whether it sends input runs, as the SDK does, or the packets of plain protocol 5.</summary>
    public bool SendsRuns { get; set; }

    public int InputsPerStep { get; set; } = 3;

    /// <summary>Makes the input of a sequence; null for that of its role.</summary>
    public Func<uint, PlayerInput>? Behaviour { get; set; }

    /// <summary>Moves its head and hands, given its speed; null if they rest.</summary>
    public Func<float, QuantisedPose>? Motion { get; set; }

    /// <summary>Null if its client does not show the game.</summary>
    public Bot? Bot { get; set; }

    public ReadOnlySpan<BodyState> Bodies => _primary is { } primary ? primary.World.Bodies : [];

    public ReadOnlySpan<AvatarState> Avatars => _primary is { } primary ? primary.World.Avatars : [];

    /// <summary>How many inputs it has made.</summary>
    public uint Inputs => (uint)_inputs.Count;

    /// <summary>Where it heads, and the input before which it does not turn again.</summary>
    public (ushort Yaw, uint Input) Turn { get; set; } = (16384, 0);

    /// <summary>When an input was last acknowledged.</summary>
    public long AcknowledgedAt { get; private set; }

    /// <summary>The newest state of its own that it knows.</summary>
    public ref readonly Snapshot Last => ref _last;

    /// <summary>It makes no inputs any more, and only has the last ones applied.</summary>
    public bool IsDone { get; set; }

    /// <summary>All that it ever did is applied, and safe.</summary>
    public bool IsSettled => _last.SafeInput == _inputs.Count && IsPlaying;

    /// <summary>The server that it sends its inputs to.</summary>
    public GameServerProcess? Server => _primary?.Server;

    /// <summary>Until then the gateway gives it no ticket.</summary>
    public long BannedUntil { get; set; }

    /// <summary>A server acts for it.</summary>
    public bool IsPlaying => _primary is { HasTimedOut: false } && _mesh.Time.Now - _heardAt < 200 * Timeline.Millisecond;

    public WorldPosition Place => WorldPosition.From(_last.Region.Origin, _last.Body.Position);

    protected PlayerPath? Primary => _primary;

    protected int PacketsPerStepMax { get; init; } = 4;

    /// <summary>The input of a sequence, as it was made.</summary>
    public PlayerInput Input(uint sequence) => _inputs[(int)sequence - 1];

    /// <summary>The nearest thing to pick up; 0 if none is in sight.</summary>
    public ulong NearestBody(Func<BodyState, bool> isMeant)
    {
        var (nearest, distance) = (0ul, double.MaxValue);
        foreach (var body in Bodies)
        {
            if (body.Place.DistanceMetres(Place) is var metres && metres < distance && isMeant(body))
                (nearest, distance) = (body.Id.Value, metres);
        }

        return nearest;
    }

    public bool Has(PlayerPath path) => _paths.GetValueOrDefault(path.Server.Name) == path;

    public void Tend()
    {
        foreach (var path in _paths.Values)
            path.Tend();
    }

    /// <summary>Its network is gone for a moment and it comes back with a new session.</summary>
    public virtual void LoseEverything(long microseconds = Timeline.Second)
    {
        foreach (var path in _paths.Values)
            path.Close();
        _paths.Clear();
        _primary = null;
        _joinAt = _mesh.Time.Now + microseconds;
    }

    /// <summary>It says goodbye, at once or when all its inputs are acknowledged, and comes back as a new client.</summary>
    /// <param name="awayFor">Asked when it leaves, which may be after the faults have ended.</param>
    /// <param name="waits">Whether it waits for the acknowledgements.</param>
    public void LogOut(Func<long> awayFor, bool waits)
    {
        _logsOutFor = waits ? awayFor : null;
        if (waits)
            return;

        _mesh.Time.Tell($"{Name} logs out with input {_last.SafeInput} of {_inputs.Count} acknowledged");
        foreach (var path in _paths.Values)
            path.SendReliably([(byte)MessageKind.Leave]);
        LoseEverything(awayFor());
        Forget();
    }

    public void LogOutInStorm(long microseconds)
    {
        if (_mesh.IsInStorm)
            LogOut(() => _mesh.IsInStorm ? microseconds : Timeline.Second, waits: true);
    }

    /// <summary>It logs in on another device; the connections of the first stay open.</summary>
    public void ChangeDevice()
    {
        _mesh.Time.Tell($"{Name} logs in on another device");
        _paths.Clear();
        (_primary, _joinAt) = (null, _mesh.Time.Now);
        Forget();
    }

    private void Forget()
    {
        _mesh.Answers.SessionEnded(Id);
        _inputs.Clear();
        (_last, Turn) = (default, (Turn.Yaw, 0));
    }

    public void Receive(PlayerPath path, long leftAt, byte[] message)
    {
        if (Has(path))
            Take(path, leftAt, message);
    }

    protected virtual void Take(PlayerPath path, long leftAt, byte[] message)
    {
        if (Welcome.TryRead(message, out var welcome))
        {
            // As the SDK: when two logins in a row are welcomed at an older epoch, a forfeit has rolled the player back.
            if (_primary is null && welcome.PlayerEpoch <= _last.PlayerEpoch && _olderSession is { } older && older < _session)
                Forget();
            _olderSession = _primary is null ? _olderSession ?? _session : null;
            Follow(path, leftAt, new Snapshot(0, welcome.Region, welcome.RegionEpoch, welcome.PlayerEpoch, welcome.AppliedInput, 0, default, default));
        }
        else if (message[0] == (byte)MessageKind.ComponentUpdates)
        {
            if (Bot is null || (path == _primary && !Bot.Components.TryTake(message, Id)))
                _mesh.Observer.Fail($"{Name} is sent components that it cannot read");
        }
        else if (Role == Role.Settler ? path.World.TryReadOwn(message, out var snapshot) : path.World.TryRead(message, out snapshot))
        {
            path.Seen = path.Seen.With(snapshot.Tick);
            foreach (var body in Bot is null && _mesh.Game is not null ? path.World.BodiesMoved : [])
            {
                if (body.Type != 0 || body.ItemId.IsInBag)
                    _mesh.Observer.Fail($"{Name} is sent an entity that a client without the game cannot decode");
            }

            _mesh.Observer.Shown(this, path.Server, leftAt, snapshot);
            Follow(path, leftAt, snapshot);
        }
        else if (ActionAnswer.TryRead(message, out var answer))
        {
            _mesh.Answers.Answered(Id, answer.Sequence);
            if (answer is { Refusal: ActionRefusal.None, Sequence: > 0 } && answer.Sequence <= _inputs.Count)
                _mesh.Observer.Actions.Add(Input(answer.Sequence).Action.Kind);
        }
    }

    public void Offered(PlayerPath from, OfferStandby offer)
    {
        if (_paths.GetValueOrDefault(from.Server.Name) != from || !_mesh.Servers.TryGetValue(offer.Server, out var server))
            return;

        // As the SDK: a standby connection is kept unless its server has been silent for too long.
        if (_paths.TryGetValue(offer.Server, out var known) && known.Server == server && (known == _primary || known.SilentFor < SilenceMax))
            return;

        Open(server, new Ticket(Id, offer.Session, DateTimeOffset.MaxValue, _mesh.Time.Id(), default, true, offer.Server, Name), ConnectReason.Standby);
    }

    public virtual void Ended(PlayerPath path, DenyReason reason)
    {
        if (_paths.GetValueOrDefault(path.Server.Name) != path)
            return;

        _mesh.Time.Tell($"{Name} is sent away by {path.Server.Name}: {reason}");
        _paths.Remove(path.Server.Name);
        if (_primary == path)
            _primary = null;
        if (_primary is null)
            _joinAt = _mesh.Time.Now + JoinEvery;
    }

    private void StepInTime()
    {
        Step();
        _mesh.Time.After(StepEvery, StepInTime);
    }

    /// <summary>Its server is gone. The standby connections come first, then the gateway.</summary>
    public virtual void LoseServer()
    {
        _mesh.Time.Tell($"{Name} hears nothing from {Server?.Name}");
        _primary = null;
        _joinAt = _mesh.Time.Now + StandbyGrace;
    }

    protected virtual void Send(PlayerPath path, byte[] inputs) => path.Send(inputs);

    public virtual void Step()
    {
        var now = _mesh.Time.Now;
        if (_primary is not null && now - _heardAt > SilenceMax && _mesh.Script is null)
            LoseServer();

        if (_logsOutFor is { } away && _last.Tick > 0 && IsSettled)
            LogOut(away, waits: false);
        if (_primary is null && now >= _joinAt)
            Join();

        var plays = !IsDone && _logsOutFor is null && _last.Tick > 0;
        for (var i = 0; i < InputsPerStep && plays && _inputs.Count - _last.SafeInput < ProtocolLimits.InputsOutstandingMax - 1; i++)
        {
            _inputs.Add(Behaviour?.Invoke(Inputs + 1) ?? Behaviours.Input(this, Inputs + 1));
            if (_inputs[^1].Action.Kind != PlayerActionKind.None)
                _mesh.Answers.Made(this, _primary);
            _pose = Motion?.Invoke(_last.Body.Velocity.Length()) ?? _pose;
        }

        if (_primary is not { } primary || _inputs.Count == 0)
            return;

        // Without anything new the last one again, since it also says which snapshots came.
        var first = Math.Min(_last.AppliedInput + 1, (uint)_inputs.Count);
        if (SendsRuns)
            SendRun(primary, first);
        else
            SendPackets(primary, first);
    }

    private void SendRun(PlayerPath primary, uint first)
    {
        var buffer = new byte[InputRun.SizeMax];
        var waiting = CollectionsMarshal.AsSpan(_inputs)[((int)first - 1)..];
        Send(primary, buffer[..InputRun.Write(buffer, primary.Seen, first, waiting, _pose, ContextOf)]);

        ActionContext ContextOf(uint sequence) =>
            new(_pose, new ActionView(primary.Seen.Tick), Bot?.Tails.GetValueOrDefault((sequence, Input(sequence).Action)));
    }

    private void SendPackets(PlayerPath primary, uint first)
    {
        for (var packets = 0; packets < PacketsPerStepMax && first <= _inputs.Count; packets++)
        {
            var waiting = _inputs.Skip((int)first - 1).Take(ProtocolLimits.InputsPerPacketMax).ToArray();
            var buffer = new byte[InputPacket.SizeMax];
            for (var i = 0u; i < waiting.Length; i++)
            {
                if (Bot?.Tails.GetValueOrDefault((first + i, waiting[i].Action)) is { } tail)
                    primary.Send(GameAction.TailMessage(first + i, tail, buffer).ToArray());
            }

            Send(primary, buffer[..new InputPacket(primary.Seen, _pose, first, waiting).Write(buffer)]);
            first += (uint)waiting.Length;
        }
    }

    // As the gateway sends it: to whoever says that it has the player, else to the owner of the place where the player was last.
    protected virtual void Join()
    {
        _joinAt = _mesh.Time.Now + JoinEvery;
        if (_mesh.Time.Now < BannedUntil || _mesh.FindServerFor(this) is not { } server)
            return;

        var reason = _heardAt == 0 ? ConnectReason.Join : ConnectReason.Resume;
        foreach (var path in _paths.Values)
            path.Close();
        _paths.Clear();
        _mesh.Time.Tell($"{Name} asks {server.Name} to let it in, session {_session + 1}");
        Open(server, new Ticket(Id, ++_session, DateTimeOffset.MaxValue, _mesh.Time.Id(), default, false, server.Name, Name), reason);
    }

    private void Open(GameServerProcess server, in Ticket ticket, ConnectReason reason)
    {
        if (_paths.Remove(server.Name, out var former))
            former.Close();

        var path = _mesh.Connect(this, server);
        _paths[server.Name] = path;
        path.Open(ticket, reason);
        SayHello(path);
    }

    private void SayHello(PlayerPath path)
    {
        var hello = new byte[GameHello.SizeMax];
        if (Bot is { Components.Game: { } game })
            path.SendReliably(hello[..new GameHello(game.Name).Write(hello)]);
    }

    private void Follow(PlayerPath path, long leftAt, in Snapshot shown)
    {
        var isNewer = shown.PlayerEpoch > _last.PlayerEpoch ||
            (shown.PlayerEpoch == _last.PlayerEpoch && shown.Region.Overlaps(_last.Region) && shown.RegionEpoch >= _last.RegionEpoch);
        if ((!isNewer && !_mesh.Lacks(Rule.FollowTheHighestEpoch)) || (shown.HasAuthorityOf(_last) && leftAt < _lastLeftAt))
            return;

        if (_primary != path)
        {
            _mesh.Answers.Resumed(this, path, shown.AppliedInput);
            SayHello(path);
            _mesh.Time.Tell(
                $"{Name} follows {path.Server.Name} at its epoch {shown.PlayerEpoch} into {shown.Region}@{shown.RegionEpoch}, from input {shown.AppliedInput}");
        }

        // It was loaded from its row: numbering starts again, and inputs that were not acknowledged are dropped. After a forfeit its epoch can be the same.
        // A transfer before the first input shows 0 too, but takes the waiting inputs along.
        var (isLater, hasSafe) = (shown.PlayerEpoch > _last.PlayerEpoch, _last.SafeInput > 0);
        if (shown.AppliedInput == 0 && (_primary is null ? isLater || hasSafe : isLater && hasSafe))
            Forget();

        // A new client goes on from the input that it is told. After a failover it may have to repeat those of its predecessor.
        while (_inputs.Count < shown.AppliedInput)
            _inputs.Add(Behaviours.Idle(this));
        if (shown.SafeInput > _last.SafeInput)
            AcknowledgedAt = _mesh.Time.Now;

        _mesh.Observer.Followed(this, path.Server, shown);
        (_primary, _olderSession) = (path, null);
        _heardAt = _mesh.Time.Now;
        _lastLeftAt = leftAt;

        // A welcome tells no state.
        _last = shown.Tick > 0 ? shown : _last with
        {
            Region = shown.Region,
            RegionEpoch = shown.RegionEpoch,
            PlayerEpoch = shown.PlayerEpoch,
            AppliedInput = shown.AppliedInput,
        };
    }
}
