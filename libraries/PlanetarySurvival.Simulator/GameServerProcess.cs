using System.Collections.Immutable;
using Microsoft.Extensions.Logging.Abstractions;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.GameServer.Connections;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Status;
using ServerMetrics = PlanetarySurvival.GameServer.Runtime.ServerMetrics;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// A game server: the real loop, simulation, node and tick schedule, driven by a timeline instead of threads.
/// </summary>
internal sealed partial class GameServerProcess : Process
{
    private const long CallMax = 500 * Timeline.Millisecond;
    private const long WakeTakes = 50;

    private static readonly ServerMetrics Metrics = new(UnseenMeters.Factory);

    private readonly WholeMesh _mesh;
    private readonly Simulation.Simulation _simulation;
    private readonly ServerLoop _loop;
    private readonly TickSchedule _schedule;
    private readonly MutableNode _node;
    private readonly ServerUsage? _usage;
    private readonly MeshInbox _inbox = new(Metrics);
    private readonly RegionReleases _releases = new();
    private readonly Queue<Action> _arrived = new();
    private readonly Queue<Action> _fromPeers = new();
    private readonly Dictionary<string, PeerLink> _links = [];
    private readonly Dictionary<int, PlayerPath> _clients = [];
    private long _ticksDue;
    private bool _isWoken;
    private bool _hasLastTickRun;

    public GameServerProcess(WholeMesh mesh, Timeline time, string name, Guid incarnation) : base(time, name)
    {
        _mesh = mesh;
        Incarnation = incarnation;
        _simulation = new Simulation.Simulation(name, Incarnation, mesh.Planet, mesh.OptionsOf(name), mesh.Terrain, mesh.NextBuild());
        _loop = new ServerLoop(_simulation, this, new LoadGovernor(), new LoginQueue(Machine));
        _simulation.Transfers.Target.ArrivalInferred = transfer => mesh.Matter.OnArrivalInferred(transfer);
        MeshTime = new MeshClock(Machine, UnseenMeters.Factory, NullLogger<MeshClock>.Instance);
        _node = new MutableNode(mesh, Options = mesh.MeshOptionsOf(name), _simulation, _inbox, _releases, MeshTime);
        Bug = mesh.BadBuilds.GetValueOrDefault(name);
        _node.Build = Bug is null ? "good" : "bad";
        _simulation.Context.Trail.Moved = Visit;
        _simulation.Context.Trail.Stopwatch = () => _computed;
        _simulation.RemoteActions.OutcomeUnknown = mesh.Answers.OutcomeUnknown;
        _usage = mesh.Usage.GetValueOrDefault(name);
        _schedule = new TickSchedule(Clock, ProtocolLimits.TickRate);
        _disk = mesh.DiskOf(name);
        if (mesh.Script is not { HasDisks: false })
            BeginJournal();
        ActivateInTime();
        TickInTime();
        _node.Join();
        StepNode();
    }

    public Guid Incarnation { get; }

    public MeshClock MeshTime { get; }

    /// <summary>The newest map that reached it.</summary>
    public MeshView Map => _inbox.Map;

    /// <summary>What others in the process may read.</summary>
    public SimulationStatus Status => _simulation.Status;

    /// <summary>It wants to be emptied.</summary>
    public bool Drains { get => _node.IsDraining; set => _node.IsDraining = value; }

    /// <summary>The next tick is interrupted between its end and its messages, for so long.</summary>
    public long StopsInTickFor { get; set; }

    /// <summary>It is interrupted between its next question for permission and the answer, for so long.</summary>
    public long StopsInHeartbeatFor { get; set; }

    /// <summary>The snapshot interval that it keeps at any load.</summary>
    public int SnapshotInterval { get; set; }

    /// <summary>The next tick is its last, and only some of its messages leave.</summary>
    public bool DiesInTick { get; set; }

    public override void Die()
    {
        Time.Tell($"{Name} dies");
        base.Die();
        _disk.Crash(new Random(Time.Pick(int.MaxValue)));
    }

    public Simulation.Simulation Simulation => _simulation;

    public PeerLink? LinkTo(string peer) => _links.GetValueOrDefault(peer);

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
            if (_links.GetValueOrDefault(peer.Name) != link)
                return;

            var replaced = PeerFrames.Read<OwnerReplaced>(frame, out _);
            if (replaced is not null)
                _mesh.Observer.Promotions.Told(this, replaced.Value);
            if (replaced is null || !_mesh.Lacks(Rule.ReplacedOwnerStops))
                _simulation.PeerMessage(peer.Name, peer.Incarnation, frame);
        });
        if (_isWoken || !Simulation.IsUrgent(frame))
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

    public void ClientPathChanged(PlayerPath path, ClientPath measured) =>
        _arrived.Enqueue(() => _simulation.ClientPathChanged(path.Connection, measured));

    /// <summary>As <c>ActivationWatch</c>.</summary>
    private void ActivateInTime()
    {
        if (_mesh.Game is null)
            return;

        if (!_mesh.IsActivated)
        {
            Later(Timeline.Second + Name[^1] % 4 * 100 * Timeline.Millisecond, ActivateInTime);
            return;
        }

        var givenUp = ComponentSet.Of(_mesh.Database.GivenUp);
        _simulation.Plant(_mesh.Game.HasPlants ? _mesh.Content.AllPlants : 0);
        _simulation.ActivateGame(new RecordedComponents(default, givenUp));
        GiveUpInTime(givenUp);
        _simulation.Transaction?.Committed = (region, effects) => GameLedger.Note(region, effects, _mesh.Game!.Game);
        _simulation.Transaction?.AfterHandler = _mesh.Deliveries.AfterHandler;
        _simulation.Messages.Undelivered = pending => _mesh.Deliveries.OnUndelivered(_simulation, _simulation.Transaction!, pending);
        _simulation.Messages.ChooseExpired = _mesh.ExpiresEarly;
    }

    // As GivenUpComponents.
    private void GiveUpInTime(ComponentSet recorded)
    {
        recorded |= _node.Builds.GivenUp;
        _node.ReportGivenUp(recorded);
        if ((recorded | MeshBuilds.Of(_simulation.Context.BuiltGame).GivenUp) == recorded)
            return;

        Later(250 * Timeline.Millisecond, () =>
        {
            var due = _node.Builds.ToGiveUp(_simulation.Context.BuiltGame);
            _mesh.Database.Ask(this, Record, answer => GiveUpInTime(answer is null ? recorded : recorded | due));

            object Record()
            {
                _mesh.Database.GivenUp.UnionWith(due.Numbers);
                return due;
            }
        });
    }

    private void TickInTime()
    {
        var now = Clock;
        if (_hasLastTickRun)
            return;
        if (_schedule.TryBegin(now) && IsTicking && ++_ticksDue % (_mesh.Script?.TicksPerStep ?? 1) == 0)
            Tick(now);
        if (IsAlive)
            Later(Math.Max(0, _schedule.DueMicroseconds - Clock), TickInTime);
    }

    private void Tick(long now)
    {
        _tickedAt = Time.Now;
        var (began, computed) = (ServerUsage.Clock, _computed);
        _loop.Drain();
        if (_mesh.Lacks(Rule.HandOverIsConfirmed))
            _simulation.Regions.ForEach(region => region.View = region.View with { IsProvisional = false });
        _mesh.Ledger.Check(this);
        var regions = _simulation.Regions.ToArray();
        var players = _simulation.Players.All.ToArray();
        var allocated = GC.GetAllocatedBytesForCurrentThread();
        if (!TryStep(now))
            return;

        _mesh.Script?.BytesAllocated += GC.GetAllocatedBytesForCurrentThread() - allocated;
        if (_mesh.Script?.Stalls(this) == true)
            SkipClock(_node.Lease.HeldMicroseconds);
        _mesh.Ledger.NoteCommits(regions, _simulation.Context.Tick);
        _mesh.Ledger.NoteHandedOver(this, players);
        _mesh.Ledger.Check(this);
        _usage?.Ticks.Add(ServerUsage.Clock - began);
        if (StopsInTickFor > 0)
        {
            Stop(StopsInTickFor);
            StopsInTickFor = 0;
        }

        EndTickAfter(_computed - computed, () =>
        {
            HandOut();
            if (IsAlive && _node.Ticked(Clock, _computed))
                StepNode();
        });
    }

    private void React()
    {
        _isWoken = false;
        if (_hasLastTickRun || !IsTicking || _simulation.Output.Entries.Count > 0)
            return;

        _loop.DrainMesh();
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

    /// <summary>Before the next tick, evicts half of the edited chunks, although players are near them.</summary>
    public void EvictTerrain() => _arrived.Enqueue(() => _simulation.Terrain.Chunks.Where(_ => Time.Chance(0.5)).ToList().ForEach(_simulation.Paging.Evict));
}
