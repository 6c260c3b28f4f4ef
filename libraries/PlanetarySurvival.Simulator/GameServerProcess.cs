using System.Collections.Immutable;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Registration;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Transfers;
using ServerMetrics = PlanetarySurvival.GameServer.Runtime.ServerMetrics;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// A game server: the real simulation, tick schedule, inbox of the coordinators' answers and list of releases. Here is what <c>ServerTick</c> and
/// <c>MeshLink</c> do between them, with a timeline instead of threads.
/// </summary>
internal sealed partial class GameServerProcess : Process
{
    private const long CallMax = 500 * Timeline.Millisecond;
    private const int HeartbeatsUnderWayMax = 2;
    private const long WakeTakes = 50;
    private const long TickSilenceMax = Timeline.Second;

    private static readonly long HeartbeatEvery = (long)HeartbeatPace.Interval.TotalMicroseconds;
    private static readonly long HurriedEvery = (long)HeartbeatPace.HurriedInterval.TotalMicroseconds;
    private static readonly ServerMetrics Metrics = new(UnseenMeters.Factory);

    private readonly WholeMesh _mesh;
    private readonly Simulation.Simulation _simulation;
    private readonly TickSchedule _schedule;
    private readonly Lease _lease;
    private readonly ServerUsage? _usage;
    private readonly MeshInbox _inbox = new(Metrics);
    private readonly HeartbeatPace _pace = new();
    private readonly RegionReleases _releases = new();
    private readonly Queue<Action> _arrived = new();
    private readonly Queue<Action> _fromPeers = new();
    private readonly Dictionary<string, PeerLink> _links = [];
    private readonly Dictionary<int, PlayerPath> _clients = [];
    private readonly Dictionary<RegionId, long> _awaitedUntil = [];
    private int _coordinator;
    private int _underWay;
    private bool _isRegistered;
    private bool _releasing;
    private bool _isWoken;
    private long _lastAnswer;
    private long _lastTick = long.MinValue / 2;

    public GameServerProcess(WholeMesh mesh, Timeline time, string name, Guid incarnation) : base(time, name)
    {
        _mesh = mesh;
        Incarnation = incarnation;
        _simulation = new Simulation.Simulation(name, Incarnation, ThinWorld.Planet, mesh.OptionsOf(name), mesh.Terrain, mesh.NextBuild());
        _simulation.World.ArrivalInferred = transfer => mesh.Matter.OnArrivalInferred(transfer);
        _lease = mesh.LeaseOf(name);
        _usage = mesh.Usage.GetValueOrDefault(name);
        _schedule = new TickSchedule(Clock, ProtocolLimits.TickRate);
        _coordinator = time.Pick(mesh.Coordinators.Length);
        _disk = mesh.DiskOf(name);
        BeginJournal();
        ActivateInTime();
        TickInTime();
        HeartbeatInTime();
        ProlongInTime();
    }

    public Guid Incarnation { get; }

    /// <summary>The newest map that reached it.</summary>
    public MeshView Map => _inbox.Map;

    /// <summary>What others in the process may read.</summary>
    public SimulationStatus Status => _simulation.Status;

    /// <summary>It wants to be emptied.</summary>
    public bool Drains { get; set; }

    /// <summary>The next tick is interrupted between its end and its messages, for so long.</summary>
    public long StopsInTickFor { get; set; }

    /// <summary>It is interrupted between its next question for permission and the answer, for so long.</summary>
    public long StopsInHeartbeatFor { get; set; }

    /// <summary>The next tick is its last, and only some of its messages leave.</summary>
    public bool DiesInTick { get; set; }

    public override void Die()
    {
        Time.Tell($"{Name} dies");
        base.Die();
        _disk.Crash(new Random(Time.Pick(int.MaxValue)));
    }

    /// <summary>All that it holds, for the oracles.</summary>
    public ServerWorld World => _simulation.World;

    public void Kick(PlayerId player) => _arrived.Enqueue(() => _simulation.Kick(player));

    /// <summary>As <c>PeerLinks</c> does it, the simulation hears of the end of a link before it hears of the next.</summary>
    public void PeerUp(PeerLink link, GameServerProcess peer) => _fromPeers.Enqueue(() =>
    {
        if (_links.TryGetValue(peer.Name, out var former))
            _simulation.PeerDown(peer.Name, former.Other(this).Incarnation);
        _links[peer.Name] = link;
        _simulation.PeerUp(peer.Name, peer.Incarnation);
    });

    public void PeerDown(PeerLink link, GameServerProcess peer) => _fromPeers.Enqueue(() =>
    {
        if (_links.GetValueOrDefault(peer.Name) != link)
            return;

        _links.Remove(peer.Name);
        _simulation.PeerDown(peer.Name, peer.Incarnation);
    });

    public void PeerFrame(PeerLink link, GameServerProcess peer, byte[] frame)
    {
        _fromPeers.Enqueue(() =>
        {
            if (_links.GetValueOrDefault(peer.Name) == link)
                _simulation.PeerMessage(peer.Name, peer.Incarnation, frame);
        });
        if (_isWoken || !Simulation.Simulation.IsUrgent(frame))
            return;

        _isWoken = true;
        Later(WakeTakes, React);
    }

    public void ClientUp(PlayerPath path, Ticket ticket, ConnectReason reason) => _arrived.Enqueue(() =>
    {
        _clients[path.Connection] = path;
        _simulation.ClientConnected(path.Connection, ticket, reason);
    });

    public void ClientDown(PlayerPath path) => _arrived.Enqueue(() =>
    {
        if (_clients.Remove(path.Connection))
            _simulation.ClientDisconnected(path.Connection);
    });

    public void ClientMessage(PlayerPath path, byte[] message) => _arrived.Enqueue(() =>
    {
        if (_clients.ContainsKey(path.Connection))
            _simulation.ClientMessage(path.Connection, message);
    });

    /// <summary>As <c>ActivationWatch</c>.</summary>
    private void ActivateInTime()
    {
        if (!_mesh.IsActivated)
        {
            Later(Timeline.Second + Name[^1] % 4 * 100 * Timeline.Millisecond, ActivateInTime);
            return;
        }

        _simulation.Activate(runsGame: _mesh.Game is not null);
        _simulation.Transaction?.Committed = (region, effects) => GameLedger.Note(region, effects, _mesh.Game!.Game);
    }

    private void TickInTime()
    {
        var now = Clock;
        if (_hasLastTickRun)
            return;
        if (_schedule.TryBegin(now))
            Tick(now);
        if (IsAlive)
            Later(Math.Max(0, _schedule.DueMicroseconds - Clock), TickInTime);
    }

    private void Tick(long now)
    {
        var began = ServerUsage.Clock;
        Drain(_fromPeers);
        _inbox.DrainInto(_simulation);
        Drain(_arrived);
        if (_mesh.Lacks(Rule.HandOverIsConfirmed))
            World.Regions.ForEach(region => region.View = region.View with { IsProvisional = false });
        _mesh.Ledger.Check(this);
        var (regions, players) = (World.Regions.ToArray(), World.Players.Values.ToArray());
        _simulation.Step(now, DateTimeOffset.UnixEpoch.AddMicroseconds(Time.Now));
        _mesh.Ledger.NoteCommits(regions, World.Tick);
        _mesh.Ledger.NoteHandedOver(this, players);
        _mesh.Ledger.Check(this);
        _usage?.Ticks.Add(ServerUsage.Clock - began);
        _lastTick = now;
        if (StopsInTickFor > 0)
        {
            Stop(StopsInTickFor);
            StopsInTickFor = 0;
        }

        Do(HandOut);
    }

    private void React()
    {
        _isWoken = false;
        if (_hasLastTickRun || _simulation.Output.Entries.Count > 0)
            return;

        Drain(_fromPeers);
        _inbox.DrainInto(_simulation);
        _mesh.Ledger.Check(this);
        _simulation.React(Clock);
        _mesh.Ledger.Check(this);
        HandOut();
    }

    private void Drain(Queue<Action> events)
    {
        for (var left = events.Count; left > 0; left--)
        {
            _mesh.Ledger.NoteNewPlayers(this);
            events.Dequeue()();
        }
    }

    private void HandOut()
    {
        var output = _simulation.Output;
        _usage?.Count(output);
        var now = Clock;
        var last = DiesInTick ? Time.Pick(output.Entries.Count + 1) : int.MaxValue;
        for (var i = 0; i < output.Entries.Count; i++)
        {
            var entry = output.Entries[i];
            if (entry.Connection == OutputEntry.Journal || (entry.Peer is not null && !World.HasJournal))
                _mesh.Ledger.Logged(this, output.Bytes(entry));
            if (entry.Connection == OutputEntry.Journal)
            {
                Write(output.Bytes(entry));
                continue;
            }

            if (i >= last || (now >= entry.Deadline && !_mesh.Lacks(Rule.DeadlineOfOutput)))
                continue;

            var bytes = output.Bytes(entry).ToArray();
            if (entry.Peer is null)
            {
                if (_clients.TryGetValue(entry.Connection, out var client))
                    client.ToClient(bytes, entry.Delivery);
            }
            else if (_links.TryGetValue(entry.Peer, out var link))
            {
                _mesh.Observer.Sent(this, bytes);
                link.Send(this, bytes);
                if (bytes[0] == (byte)PeerFrameKind.HandOver && HandOver.Read(bytes)!.To == entry.Peer && _mesh.AtNextHandOver is { } strike)
                {
                    _mesh.AtNextHandOver = null;
                    strike(this, link.Other(this));
                }

                if (Carelessness.Answer(_mesh, bytes) is { } answer)
                    PeerFrame(link, link.Other(this), answer);
            }
        }

        foreach (var request in output.Requests)
        {
            if (!DiesInTick || Time.Chance(0.5))
                Handle(request);
        }

        output.Clear();
        Flush();
        if (DiesInTick)
            Die();
    }

    /// <summary>Before the next tick, evicts half of the edited chunks, although players are near them.</summary>
    public void EvictTerrain() => _arrived.Enqueue(() => World.Ground.Chunks.Where(_ => Time.Chance(0.5)).ToList().ForEach(_simulation.Paging.Evict));

    private void Handle(SimulationRequest request)
    {
        switch (request)
        {
            case DisconnectClient disconnect:
                if (_clients.Remove(disconnect.Connection, out var left))
                    left.End(disconnect.Reason);
                break;
            case OfferStandby offer:
                if (_clients.TryGetValue(offer.Connection, out var client))
                    client.Offer(offer);
                break;
            case LoadPlayer load:
                _mesh.Database.Ask(this, () => _mesh.Database.Claim(load, Incarnation), answer => _arrived.Enqueue(() => _simulation.PlayerLoaded(
                    answer ?? new PlayerLoad(load.Connection, load.Player, load.Session, LoadOutcome.Failed, 0, default, null, default))));
                break;
            case LoadRegion load:
                _mesh.Database.Ask(this, () => _mesh.Database.Load(load, Incarnation), answer => Complete(
                    answer ?? new RegionLoad(load.Region, load.Epoch, SaveOutcome.Failed, false, [], [])));
                break;
            case LoadChunks load:
                _mesh.Database.Ask(
                    this, () => _mesh.Database.Read(load.Chunks), rows => _arrived.Enqueue(() => _simulation.ChunksLoaded(new ChunksLoad(load, rows))));
                break;
            case HandlerFailed failed:
                _mesh.Observer.Fail($"the handler {failed.Handler} failed on {failed.Entity}: {failed.Cause}");
                break;
            case ReplicaUnreadable replica:
                _mesh.Observer.Fail($"{Name} cannot read the log of {replica.Region} from {replica.Owner}");
                break;
            case ChunkNotLoaded missing:
                _mesh.Observer.Fail($"{Name} finds no readable row of the paged-out chunk {missing.Chunk}");
                break;
            case SaveRegion save:
                _mesh.Database.Ask(this, () => _mesh.Database.Save(save, Name, Incarnation), answer => _arrived.Enqueue(() => _simulation.RegionSaved(
                    answer ?? new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Failed, []))));
                break;
            case ProbeDatabase probe:
                _mesh.Database.Ask(
                    this, () => _mesh.Database.Probe(probe), answer => _arrived.Enqueue(() => _simulation.DatabaseProbed(answer ?? new DatabaseProbed(null))));
                break;

            case CheckpointLost lost:
                _mesh.CheckpointLost(this, lost);
                break;

            case DependencyDropped dropped:
                _mesh.DependencyDropped(this, dropped);
                break;

            case LoadDirectives load:
                _mesh.Database.Ask(
                    this, () => _mesh.Teleports.Read(load), answer => _arrived.Enqueue(() => _simulation.DirectivesLoaded(new DirectivesLoad(load, answer))));
                break;
            case FinishTeleport finish:
                _mesh.Database.Ask(this, () => _mesh.Teleports.Finish(finish), _ => { });
                break;
            case GenerateChunk { Blank: var chunk }:
                Later(Time.Between(Timeline.Millisecond, 50 * Timeline.Millisecond), () =>
                {
                    ThinWorld.Generate(chunk);
                    _arrived.Enqueue(() => _simulation.ChunkGenerated(chunk));
                });
                break;
            case ReleaseRegion release:
                Time.Tell($"{Name} releases {release.Region} at epoch {release.Epoch}");
                _releases.TryAdd(release);
                Release();
                break;
            case TransferTaken taken:
                _mesh.Observer.Taken(this, taken);
                break;
            case TransferEnded ended:
                _mesh.Observer.Ended(this, ended);
                break;
        }
    }

    private void HeartbeatInTime()
    {
        if (_hasLastTickRun)
            return;
        if (!_isRegistered)
        {
            Register();
            return;
        }

        if (_underWay < HeartbeatsUnderWayMax)
            Heartbeat();
        Pause((long)_pace.Next(Status, Drains || IsTerminating).TotalMicroseconds);
    }

    private void Pause(long left) => Later(HurriedEvery, () =>
    {
        if (left > HurriedEvery && !Status.ExpectsRegion)
            Pause(left - HurriedEvery);
        else
            HeartbeatInTime();
    });

    private void Register()
    {
        var holder = new Holder(Name, new IncarnationId(Incarnation));
        Call<(bool Ok, bool IsRetired, int? Leader)>(
            (coordinator, answer) => coordinator.Register(holder, World.Options.PlayersPerServerMax, answer),
            (asked, reply) =>
            {
                if (reply is { IsRetired: true })
                {
                    ExitAsRetired();
                    return;
                }

                _isRegistered |= reply is { Ok: true };
                if (!_isRegistered)
                    TurnFrom(asked, reply?.Leader);
                Later(HeartbeatEvery, HeartbeatInTime);
            });
    }

    /// <summary>As <c>AwaitedRegions</c>: has a region activated in which a player wants to log in.</summary>
    public void Await(RegionId region) => _awaitedUntil[region] = Clock + 60 * Timeline.Second;

    private void Heartbeat()
    {
        _underWay++;
        var status = Status;
        var ticks = Clock - _lastTick < TickSilenceMax;
        var held = (ticks ? status.Regions : []).Where(region => !region.IsProvisional).Select(region => new HeldReport(
            region.Region, region.Epoch, (uint)region.Players, new IncarnationId(region.SyncedBackup), region.PreparedChange)).ToImmutableArray();
        var awaited = _awaitedUntil.Where(region => Clock < region.Value).Select(region => region.Key);
        var report = new ServerReport(
            new IncarnationId(Incarnation), default, new ReportedLoad((uint)status.Players, 1, 0.1, 100),
            new ServerCounters(status.Transfers, status.Disconnects), held,
            [.. status.Wanted.Union(awaited).Where(region => region.Level == 0)], [.. status.Playing.Select(player => player.Value)],
            Drains || IsTerminating)
        {
            Expected = [.. (ticks ? status.Expected : []).Select(expected => new RegionEpochPair(expected.Region, expected.Epoch))],
            AppliedRevision = status.MapRevision,
            Lease = _mesh.Lacks(Rule.LeaseIsNamed) ? _lease.Length / 3 : _lease.Length,
            Zone = _mesh.ZoneOf(Name),
            FollowsAdvice = !_mesh.Lacks(Rule.ReplicaIsKept),
            Database = _mesh.Lacks(Rule.GiveWay) ? default : (MeshCoordinator.Planning.DatabaseContact)status.Database,
            Unreachable = [.. status.Unreachable],
            Relay = [.. status.Relay.Select(frame => new RelayFrame(frame.Server, frame.Payload))],
        };
        if (_mesh.OlderRelease.Contains(Name))
            report = report with { AppliedRevision = 0, Unreachable = [], Relay = [], FollowsAdvice = false, Database = default, Lease = LeaseRules.LeaseMax };
        var known = Map;
        var isUrgent = HeartbeatPace.IsUrgent(status, Drains || IsTerminating) || _mesh.OlderRelease.Contains(Name);

        // Permission is counted from here (rule L1).
        var (sent, askedAt) = (Clock, Time.Now);
        Call<(HeartbeatAnswer? Answer, byte[]? Map, int? Leader)>(
            (coordinator, answer) => coordinator.Heartbeat(report, isUrgent, known.Revision, known.Mark, (reply, map, leader) => answer((reply, map, leader))),
            (asked, reply) =>
            {
                _underWay--;
                _pace.Ended(wasRoutine: reply is { Answer: { IsKnown: true } routine, Map: null } && routine.Relayed.Count + routine.ReplicaChanges.Count == 0);
                if (reply?.Answer is not { } answer)
                    TurnFrom(asked, reply?.Leader);
                else if (!answer.IsKnown)
                    _isRegistered = false;
                else
                    Take(answer, reply.Value.Map, known, _mesh.Lacks(Rule.CountFromSending) ? Clock : sent, askedAt);
            });
        if (StopsInHeartbeatFor > 0)
        {
            Stop(StopsInHeartbeatFor);
            StopsInHeartbeatFor = 0;
        }
    }

    private void Take(HeartbeatAnswer answer, byte[]? map, MeshView known, long sent, long askedAt)
    {
        foreach (var (asked, decision) in answer.Leases)
            _mesh.Check(this, asked, decision, askedAt);
        var grants = answer.Leases.Select(lease => new LeaseGrant(lease.Asked.Region, lease.Asked.Epoch, Said(lease.Decision), sent, _lease.HeldMicroseconds));
        var relayed = answer.Relayed.Where(_ => !_mesh.OlderRelease.Contains(Name)).Select(frame => new RelayedFrame(frame.Server, frame.Payload.ToArray()));
        _lastAnswer = Clock;
        var advice = MeshMapReading.Advice(new()
        {
            ReplicaChanges = { answer.ReplicaChanges.Select(MeshMapView.Entry) },
            Advises = !_mesh.IsLeaderOlder,
            OthersReachDatabase = answer.OthersReachDatabase,
        });
        _inbox.Add(map is null ? null : _mesh.Read(map, known, answer.State, Incarnation), [.. grants], [.. relayed], new TimedAdvice(advice, sent, Clock));
    }

    /// <summary>As <c>LeaseProlonging</c>: while no leader answers, the database renews the leases.</summary>
    private void ProlongInTime()
    {
        Later((long)_lease.ProlongEvery.TotalMicroseconds, ProlongInTime);
        var (sent, held) = (Clock, Status.Regions.Where(region => region.WasGranted).ToArray());
        if (held.Length == 0 || sent - _lastTick >= TickSilenceMax || sent - _lastAnswer <= _lease.ProlongAfter.TotalMicroseconds)
            return;

        _mesh.Database.Ask(this, () => held.Select(Ask).ToArray(), grants => _inbox.Add(map: null, grants ?? []));

        LeaseGrant Ask(RegionStatus region) =>
            new(region.Region, region.Epoch, _mesh.Database.Prolong(region.Region, region.Epoch, Incarnation), sent, _lease.ProlongedMicroseconds);
    }

    private static LeaseAnswer Said(LeaseDecision decision) => decision switch
    {
        LeaseDecision.Granted => LeaseAnswer.Granted,
        LeaseDecision.Refused => LeaseAnswer.Refused,
        LeaseDecision.Reserved => LeaseAnswer.Reserved,
        _ => LeaseAnswer.NotYet,
    };

    private void Release()
    {
        if (_releasing || _releases.Pending() is not { Length: > 0 } pending)
            return;

        _releasing = true;
        var request = new Contracts.Mesh.ReleaseRequest();
        request.Regions.AddRange(pending);
        var commands = MeshRequests.Release(request, new IncarnationId(Incarnation));
        Call<(bool Ok, int? Leader)>(
            (coordinator, answer) => coordinator.Commit(commands, (ok, leader) => answer((ok, leader))),
            (asked, reply) =>
            {
                _releasing = false;
                if (reply is { Ok: true })
                    _releases.Done(pending);
                else
                    TurnFrom(asked, reply?.Leader);
                Later(reply is { Ok: true } ? 0 : HeartbeatEvery, Release);
            });
    }

    /// <summary>Asks the coordinator that is taken for the leader. The answer is null if none came in time; one that comes later is not heard.</summary>
    private void Call<T>(Action<Coordinator, Action<T>> ask, Action<int, T?> answered) where T : struct
    {
        var asked = _coordinator;
        var name = _mesh.Coordinators[asked].Name;
        var isOver = false;
        if (!_mesh.Network.IsCut(Name, name))
        {
            Time.After(_mesh.Network.Near(), () =>
            {
                var coordinator = _mesh.Coordinators[asked];
                coordinator.Do(() => ask(coordinator, reply =>
                {
                    if (!_mesh.Network.IsCut(name, Name))
                        Time.After(_mesh.Network.Near(), () => Do(() => End(reply)));
                }));
            });
        }

        Later(CallMax, () => End(null));

        void End(T? reply)
        {
            if (isOver)
                return;

            isOver = true;
            answered(asked, reply);
        }
    }

    private void TurnFrom(int asked, int? leader)
    {
        if (_coordinator == asked)
            _coordinator = leader is { } named && named != asked ? named : (asked + 1) % _mesh.Coordinators.Length;
    }
}
