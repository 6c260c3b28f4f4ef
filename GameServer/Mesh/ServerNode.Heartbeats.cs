using Google.Protobuf;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Transfers;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.GameServer.Mesh;

// Heartbeats: five to ten a second, and more while players wait for a lease.
internal partial class ServerNode
{
    private const long Interval = 100_000;
    private const long CalmInterval = 200_000;
    private const long HurriedInterval = 15_000;

    /// <summary>After so many replies without news, heartbeats take the calm interval.</summary>
    private const int CalmAfter = 5;

    /// <summary>A slow reply must not delay the next request.</summary>
    private const int HeartbeatsAwaitedMax = 2;

    /// <summary>Followers get a heartbeat this often, so that the next leader knows the lease's length and has a connection.</summary>
    private const long FollowerInterval = 5_000_000;

    private const long WantedFor = 60_000_000;
    private const int WantedMax = 64;

    private readonly Dictionary<RegionId, long> _wantedUntil = [];

    // By request: the map that the reply's delta builds on.
    private readonly Dictionary<ulong, MeshView> _knownMaps = [];

    private volatile Wire.GameSupport _gameSupport = SupportOf(simulation, givenUp: default);
    private volatile MeshBuilds _builds = MeshBuilds.Unknown;
    private ulong _lastRequest;
    private long _heartbeatSentAt;
    private long _followersDueAt;
    private int _routineReplies;
    private bool _isMapUnreadable;
    private ulong _term;
    private bool _areHandlersKnown;

    /// <summary>Measures the process's load, given its players.</summary>
    public Func<int, Wire.Load> Load { get; set; } = players => new Wire.Load { Players = (uint)players };

    /// <summary>For the tick thread. It is another object after each change.</summary>
    public MeshBuilds Builds => _builds;

    /// <summary>Tells the leader which components the database has recorded as given up. Any thread may call it.</summary>
    public void ReportGivenUp(ComponentSet components) => _gameSupport = SupportOf(simulation, components);

    /// <summary>Has a region activated in which a player is about to log in. At the limit, the oldest such wish ends.</summary>
    public void Want(RegionId region, long now)
    {
        _wantedUntil[region] = now + WantedFor;
        if (_wantedUntil.Count > WantedMax)
            _wantedUntil.Remove(_wantedUntil.MinBy(wanted => wanted.Value).Key);
    }

    private void SendHeartbeat()
    {
        var status = simulation.Status;
        var isCalm = _routineReplies >= CalmAfter && !IsDraining && status.Relay.Count + status.Unreachable.Count == 0;
        var interval = status.ExpectsRegion ? HurriedInterval : isCalm ? CalmInterval : Interval;
        if (!IsRegistered || Awaited<Wire.HeartbeatRequest>() >= HeartbeatsAwaitedMax ||
            !IsDue(_heartbeatSentAt + interval))
            return;

        foreach (var (region, _) in _wantedUntil.Where(wanted => wanted.Value <= _now))
            _wantedUntil.Remove(region);
        _heartbeatSentAt = _now;
        _nextStep = Math.Min(_nextStep, _now + interval);
        Call(NextHeartbeat(status));
        if (_now < _followersDueAt)
            return;

        // Nobody waits for these replies, because a follower may hang.
        _followersDueAt = _now + FollowerInterval;
        foreach (var follower in Enumerable.Range(0, options.Coordinators.Count).Where(index => index != Coordinator))
            Requests.Enqueue(new CallCoordinator(follower, NextHeartbeat(status), _now));
    }

    private Wire.HeartbeatRequest NextHeartbeat(SimulationStatus status) =>
        Heartbeat(status, _knownMaps[++_lastRequest] = _isMapUnreadable ? MeshView.Empty : inbox.Map);

    private Wire.HeartbeatRequest Heartbeat(SimulationStatus status, MeshView known) => new()
    {
        Server = _self.Server,
        Incarnation = _self.Incarnation,
        Request = _lastRequest,
        Load = Load(status.Players),
        Counters = Counters(),
        MapRevision = known.Revision,
        MapMark = known.Mark,
        Draining = IsDraining,
        Urgent = status.ExpectsRegion || IsDraining,
        Zone = options.Zone,
        AppliedRevision = status.MapRevision,
        Stalled = _stalledFor >= StalledAfter,
        MachineTime = clock.MachineTime,
        MeshTime = clock.AgreedTime,
        WorldTime = ReportedWorldTime(),
        Build = Build,
        GameSupport = _gameSupport,
        TickingMilliseconds = _lostTime.TickingMilliseconds,
        LostMilliseconds = _lostTime.LostMilliseconds,
        CostlyMilliseconds = _lostTime.CostlyMilliseconds,
        CostlyRegion = _lostTime.CostlyRegion,
        CostlyPlayer = _lostTime.CostlyPlayer,
        Exclusion = _exclusion,
        IsolatedLogins =
        {
            status.IsolatedLogins.Select(one => new Wire.IsolatedLogin { Player = one.Player.Value, Region = one.Cell.Packed }),
        },
        Handlers = { _areHandlersKnown ? [] : simulation.Context.BuiltGame?.Handlers.Select(handler => handler.Name) ?? [] },
        LeaseMilliseconds = (uint)Math.Ceiling(NamedLease.TotalMilliseconds),
        Database = (Wire.DatabaseContact)status.Database,
        Unreachable = { status.Unreachable },
        SilentOwners = { status.SilentOwners.Select(Silent) },
        Relay = { status.Relay.Select(one => new Wire.RelayedFrame { Server = one.Server, Payload = ByteString.CopyFrom(one.Payload) }) },
        Regions = { (IsTicking ? status.Regions : []).Where(region => !region.IsProvisional).Select(Held) },
        Expected = { (IsTicking ? status.Expected : []).Select(expected => Pair(expected.Region, expected.Epoch)) },
        Wanted = { status.Wanted.Union(_wantedUntil.Keys).Select(region => region.Packed) },
        WantedForTransfers = { status.WantedForTransfers.Select(region => region.Packed) },
        WantedForWork = { status.WantedForWork.Select(region => region.Packed) },
        Playing = { status.Playing.Select(player => player.Value) },
    };

    private void OnHeartbeat(CallCoordinator call, Wire.HeartbeatRequest request, Wire.HeartbeatReply? reply)
    {
        _knownMaps.Remove(request.Request, out var known);
        if (reply?.Leadership is { Standby: true })
            StandDown();

        // The refusal or silence of a follower says nothing about the leader.
        if (reply is not { Ok: true } && call.Coordinator != Coordinator)
            return;

        var isRoutine = reply is { Ok: true, Map: null, Relay.Count: 0, ReplicaChanges.Count: 0 };
        _routineReplies = isRoutine ? Math.Min(_routineReplies + 1, CalmAfter) : 0;
        if (reply is not { Ok: true } || reply.Request != request.Request)
        {
            _areHandlersKnown = false;
            if (reply is not { Unknown: true })
                TurnFrom(call.Coordinator, reply?.Leadership);
            else if (IsRegistered)
                _membership = Membership.Registering;
            return;
        }

        MeshView? map = null;
        if (reply.Map is not null && (_isMapUnreadable = !TryReadMap(reply.Map, known!, out map)))
        {
            // Leases count only with the map that they were granted for. The next request asks for the whole map.
            LogMapUnreadable(_logger, options.Coordinators[call.Coordinator], reply.Map.Revision);
            return;
        }

        _leaderHeardAt = _now;
        NoteExclusion(reply.Exclusion);
        NoteBuilds(reply.GameSupport);
        _areHandlersKnown = request.Handlers.Count > 0 || (_areHandlersKnown && _term == reply.Leadership?.Term);
        _term = reply.Leadership?.Term ?? 0;
        clock.Follow(reply.MeshTime, TimeSpan.FromMicroseconds(_now - call.SentAt));
        var knowsTime = FollowWorldTime(reply, call.SentAt);
        inbox.Add(
            map, knowsTime ? Grants(request, reply, LeaseStart(call.SentAt, _now)) : [],
            [.. reply.Relay.Select(frame => new RelayedFrame(frame.Server, frame.Payload.ToByteArray()))],
            new TimedAdvice(MeshMapReading.Advice(reply), call.SentAt, _now));
    }

    protected virtual bool TryReadMap(Wire.MeshMap map, MeshView known, out MeshView? view) => MeshMapReading.TryRead(map, known, out view);

    private static Wire.RegionEpoch Pair(RegionId region, ulong epoch) => new() { Region = region.Packed, Epoch = epoch };

    private static Wire.SilentOwner Silent(SilentOwner silent) => new()
    {
        Incarnation = ByteString.CopyFrom(silent.Owner.ToByteArray()),
        Region = silent.Region.Packed,
        Milliseconds = (uint)(silent.Ticks * 1000L / ProtocolLimits.TickRate),
        Heir = silent.IsHeir,
    };

    private static Wire.HeldRegion Held(RegionStatus region) => new()
    {
        Region = region.Region.Packed,
        Epoch = region.Epoch,
        Players = (uint)region.Players,
        Running = region.Acting,
        PreparedChange = region.PreparedChange,
        Drops = (uint)region.Contents.Drops,
        Structures = (uint)region.Contents.Structures,
        GameEntities = (uint)region.Contents.GameEntities,
        SyncedBackup = region.SyncedReplica == default ? ByteString.Empty : ByteString.CopyFrom(region.SyncedReplica.ToByteArray()),
    };

    [LoggerMessage(2142, LogLevel.Error, "Ignored an unreadable region map (revision {Revision}) from the coordinator at {Address}.")]
    private static partial void LogMapUnreadable(ILogger logger, string address, ulong revision);

    private static Wire.GameSupport SupportOf(Simulation.Simulation simulation, ComponentSet givenUp) => new()
    {
        Components = ByteString.CopyFrom(MeshBuilds.Of(simulation.Context.BuiltGame).Components.ToBytes()),
        GivenUp = ByteString.CopyFrom(givenUp.ToBytes()),
    };

    // A component stays given up after the servers that said so have gone.
    private void NoteBuilds(Wire.GameSupport? all)
    {
        if (all is null)
            return;

        var givenUp = ComponentSet.Read(all.GivenUp.Span) | _builds.GivenUp;
        var builds = new MeshBuilds(ComponentSet.Read(all.Components.Span), givenUp);
        if (builds != _builds)
            _builds = builds;
    }
}
