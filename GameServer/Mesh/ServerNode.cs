using Google.Protobuf;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Core;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// A game server's membership of the mesh: registration, heartbeats, leases, output deadlines and departure. It has no clock and does no
/// I/O. <see cref="MeshLink"/> and the simulator give it times in microseconds and replies, and carry out its <see cref="Requests"/>.
/// </summary>
/// <remarks>One thread at a time, except where a member says otherwise. The simulator's mutations override the virtual members.</remarks>
internal partial class ServerNode(
    Wire.ServerAddresses addresses, MeshOptions options, Simulation.Simulation simulation, MeshInbox inbox, RegionReleases releases,
    MeshClock clock, ILoggerFactory loggers)
{
    /// <summary>If a coordinator needs longer, the next one is asked. Its reply still counts, so a slow leader is no dead one.</summary>
    public static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(500);

    /// <summary>A lease that takes longer has run out when it arrives.</summary>
    public static readonly TimeSpan CallDeadline = TimeSpan.FromMilliseconds(2700);

    /// <summary>
    /// The same while this server reports a silent owner, because the leader may have vanished with it (rule L10), and for a coordinator
    /// that has just hung, because the others name it as their leader until they have elected the next.
    /// </summary>
    private const long ShortPatience = 80_000;

    private const long RetryAfter = 100_000;
    private const long StandbyRememberedFor = 10_000_000;

    /// <summary>The search for a new leader passes over a coordinator that has just hung, for longer than an election takes.</summary>
    private const long AvoidedFor = 2_000_000;

    private readonly ILogger _logger = loggers.CreateLogger<MeshLink>();
    private readonly Wire.RegisterRequest _self = new()
    {
        Server = simulation.Context.Server,
        Incarnation = ByteString.CopyFrom(simulation.Context.Incarnation.ToByteArray()),
        Addresses = addresses,
        PlayersMax = (uint)simulation.Context.Options.PlayersPerServerMax,
        RegionsMax = (uint)options.RegionsPerServerMax,
    };

    // The calls that are neither answered nor older than Patience.
    private readonly List<CallCoordinator> _awaited = [];
    private volatile Membership _membership;
    private volatile bool _isStandby;
    private (int Coordinator, long Until) _avoided;
    private long _standbyHeardAt = long.MinValue / 2;
    private long _registerAt;
    private long _releaseAt;
    private long _now;
    private long _lastStep;
    private long _nextStep;

    /// <summary>The host takes these after each <see cref="Step"/>.</summary>
    public Queue<NodeRequest> Requests { get; } = new();

    /// <summary>Whether a leader knows this incarnation. Any thread may read it.</summary>
    public bool IsRegistered => _membership == Membership.Registered;

    /// <summary>Whether the coordinators have just said that the world belongs to another mesh. Any thread may read it.</summary>
    public bool IsStandingBy => _membership == Membership.Registering && _isStandby;

    public bool IsRetired => _membership == Membership.Retired;

    /// <summary>The index of the coordinator that is taken for the leader.</summary>
    public int Coordinator { get; private set; }

    /// <summary>The server is warm. A registered one gets regions at once, so it must be able to carry them.</summary>
    public void Join() => _membership = Membership.Registering;

    /// <summary>Does what is due, and returns when to step again. The host also steps after each event.</summary>
    public long Step(long now)
    {
        Invariant.Holds(now >= _now, "the lease clock never goes back");
        _now = now;
        _nextStep = now + CalmInterval;
        CountWorldTime();
        while (_awaited is [var oldest, ..] && IsDue(oldest.SentAt + PatienceWith(oldest.Coordinator)))
        {
            _awaited.RemoveAt(0);
            _avoided = (oldest.Coordinator, now + AvoidedFor);
            TurnFrom(oldest.Coordinator, leadership: null);
        }

        WatchTick(now - _lastStep);
        _lastStep = now;
        Depart();
        if (Phase < NodePhase.Leaving && _fault is null)
        {
            if (_membership == Membership.Registering && Awaited<Wire.RegisterRequest>() == 0 && IsDue(_registerAt))
                Call(_self);
            SendHeartbeat();
            RenewWithoutLeader();
        }

        Release();
        return _nextStep;
    }

    /// <summary>A call has ended; the reply is null if there was none.</summary>
    public void Answered(CallCoordinator call, IMessage? reply, long now)
    {
        Invariant.Holds(call.SentAt <= now, "a reply follows its request");
        _now = now;
        _awaited.RemoveAll(awaited => ReferenceEquals(awaited, call));
        if (reply is not null && call.Coordinator == _avoided.Coordinator)
            _avoided = default;
        if (call.Request is Wire.HeartbeatRequest heartbeat)
            OnHeartbeat(call, heartbeat, (Wire.HeartbeatReply?)reply);
        else if (call.Request is Wire.ReleaseRequest release)
            OnRelease(call, release, (Wire.ReleaseReply?)reply);
        else
            OnRegister(call, (Wire.RegisterReply?)reply);
    }

    /// <summary>A coordinator did not answer, or does not lead: the one that it names is asked from now on, or else the next one.</summary>
    public void TurnFrom(int asked, Wire.Leadership? leadership)
    {
        var named = options.Coordinators.ToList().FindIndex(
            address => address.TrimEnd('/').Equals(leadership?.LeaderAddress.TrimEnd('/'), StringComparison.OrdinalIgnoreCase));
        var next = (asked + 1) % options.Coordinators.Count;
        if (IsAvoided(next))
            next = (next + 1) % options.Coordinators.Count;
        if (Coordinator == asked)
            Coordinator = named >= 0 && named != asked ? named : next;
    }

    private long PatienceWith(int coordinator) =>
        IsAvoided(coordinator) || simulation.Status is { ExpectsRegion: true, SilentOwners.Count: > 0 }
            ? ShortPatience
            : (long)Patience.TotalMicroseconds;

    private bool IsAvoided(int coordinator) => coordinator == _avoided.Coordinator && _now < _avoided.Until;

    private void OnRegister(CallCoordinator call, Wire.RegisterReply? reply)
    {
        _registerAt = _now + RetryAfter;
        if (_membership != Membership.Registering)
            return;

        // One coordinator of a standby may be down or starting.
        _standbyHeardAt = reply?.Leadership is { Standby: true } ? _now : _standbyHeardAt;
        _isStandby = _now - _standbyHeardAt < StandbyRememberedFor;
        if (reply is { Ok: true })
        {
            _membership = Membership.Registered;
            LogRegistered(_logger, _self.Server, simulation.Context.Incarnation, Build, options.Coordinators[call.Coordinator]);
        }
        else if (reply is { Retired: true })
        {
            _membership = Membership.Retired;
            LogRetired(_logger, simulation.Context.Incarnation, _self.Server);
            Stop(_now);
        }
        else
        {
            if (reply is { Problem.Length: > 0 })
                LogRefused(_logger, options.Coordinators[call.Coordinator], reply.Problem);
            TurnFrom(call.Coordinator, reply?.Leadership);
        }
    }

    /// <summary>Rule L9. The world has gone on in another mesh, so this process holds only stale state, and exits.</summary>
    private void StandDown()
    {
        if (!IsRegistered)
            return;

        _membership = Membership.Retired;
        LogReplaced(_logger);
        Stop(_now, drainingMax: 0);
    }

    private void Release()
    {
        var isLeaving = Phase == NodePhase.Leaving;
        var hasNews = !releases.IsEmpty || isLeaving || (_fault is not null && !_isFaultReported);
        if (Phase == NodePhase.Ended || !hasNews || Awaited<Wire.ReleaseRequest>() > 0 || !IsDue(_releaseAt))
            return;

        var held = (isLeaving ? simulation.Status.Regions : []).Select(region => Pair(region.Region, region.Epoch));
        Call(new Wire.ReleaseRequest
        {
            Server = _self.Server,
            Incarnation = _self.Incarnation,
            Leaving = isLeaving,
            Fault = _fault,
            Counters = Counters(),
            Regions = { releases.Pending().Union(held) },
        });
    }

    private void OnRelease(CallCoordinator call, Wire.ReleaseRequest request, Wire.ReleaseReply? reply)
    {
        if (reply is { Ok: true })
        {
            releases.Done(request.Regions);
            _hasLeft |= request.Leaving;
            _isFaultReported |= ReferenceEquals(request.Fault, _fault);
            return;
        }

        _releaseAt = _now + RetryAfter;
        TurnFrom(call.Coordinator, reply?.Leadership);
    }

    private void Call(IMessage request)
    {
        _awaited.Add(new CallCoordinator(Coordinator, request, _now));
        Requests.Enqueue(_awaited[^1]);
    }

    private int Awaited<TRequest>() => _awaited.Count(call => call.Request is TRequest);

    /// <summary>Whether a time has come. If not, the next step is no later.</summary>
    private bool IsDue(long time)
    {
        if (time > _now)
            _nextStep = Math.Min(_nextStep, time);
        return time <= _now;
    }

    private Wire.Counters Counters() => new() { Transfers = simulation.Status.Transfers, Disconnects = simulation.Status.Disconnects };

    [LoggerMessage(2140, LogLevel.Information,
        "Registered as {Server}, incarnation {Incarnation}, build {Build}, with the coordinator at {Address}.")]
    private static partial void LogRegistered(ILogger logger, string server, Guid incarnation, string build, string address);

    [LoggerMessage(2141, LogLevel.Warning, "The coordinator at {Address} refused to register this server: {Problem}")]
    private static partial void LogRefused(ILogger logger, string address, string problem);

    [LoggerMessage(2144, LogLevel.Error,
        "Incarnation {Incarnation} was replaced or reported dead, so this process exits and must be restarted. " +
        "If this recurs, check that only one process is named {Server} and that each start has a new Mesh:Incarnation.")]
    private static partial void LogRetired(ILogger logger, Guid incarnation, string server);

    [LoggerMessage(2137, LogLevel.Error, "Another mesh has taken the world over. This server exits, and stands by from its next start on.")]
    private static partial void LogReplaced(ILogger logger);
}

/// <summary>What the coordinators make of this incarnation.</summary>
internal enum Membership
{
    WarmingUp,
    Registering,
    Registered,

    /// <summary>They refuse it for good, so the process stops.</summary>
    Retired,
}
