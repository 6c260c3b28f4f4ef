using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Three coordinators, game servers, players and a database in one thread, from a seed. What decides is the code that runs in production; time, the
/// network, the database and Raft are simulated, and as bad as they may be.
/// </summary>
internal sealed partial class WholeMesh
{
    public const long DiskMicrosecondsUsually = 8 * Timeline.Millisecond;

    private const int CoordinatorCount = 3;
    private const long TendEvery = 50 * Timeline.Millisecond;
    private const long ElectAgainAfter = 300 * Timeline.Millisecond;
    private const long CountEvery = 500 * Timeline.Millisecond;

    private readonly AgreedLog _log;
    private readonly Dictionary<(string, string), PeerLink> _links = [];
    private readonly Dictionary<string, SimulatedDisk> _disks = [];
    private readonly HashSet<string> _damagedDisks = [];
    private readonly Liveness _liveness;
    private readonly int _lingerSeconds;
    private readonly int _seed;
    private readonly TimeSpan? _lease;
    private readonly Rule _without;
    private int _connections;

    public WholeMesh(
        int seed, Rule without = Rule.None, TextWriter? story = null, int servers = 3, int zones = 0, bool isMeasured = false, TimeSpan? lease = null,
        MeshSimulator? game = null, Script? script = null, WholeMesh? replacedBy = null)
    {
        Game = game;
        Script = script;
        var isExact = isMeasured || script is not null;
        IsActivated = game is not null && seed % 6 != 5;
        Mailbox = new Mailbox(this);
        Answers = new AnswerLedger(this);
        (_zones, IsMeasured, _lease) = (zones, isMeasured, lease);
        (_seed, _without) = (seed, without);

        // Every fourth seed pages out as much terrain as it can.
        var pages = seed % 4 == 3;
        Terrain = script?.Terrain ?? (isMeasured
            ? new()
            : new() { RadiusMetres = 0, ChunksMax = 64, EditedChunksKept = pages ? 0 : new TerrainOptions().EditedChunksKept });
        _isReplaced = replacedBy is not null;
        Time = replacedBy?.Time ?? new Timeline(seed, story) { ClockError = isExact ? 0 : 0.1 };
        Network = new Network(Time, script);
        Observer = new Observer(Time, Count);
        Ledger = new PlayerLedger(Observer, isOn: !isExact && !_isReplaced);
        Matter = new Matter(this);
        Teleports = new TeleportOrders(this);
        _liveness = new Liveness(this);
        _lingerSeconds = Time.Chance(0.5) ? 1 : 30;
        Database = replacedBy?.Database ?? new Database(Time, Observer, without);
        _log = new AgreedLog(Time, Network, without, generation: script is null ? 1ul : 0);
        _log.Agreed += Observer.Promotions.Committed;
        Coordinators = [.. Enumerable.Range(0, CoordinatorCount).Select(i => new Coordinator(this, Time, _log.Add($"mesh-coordinator-{i}"), Database))];
        if (_isReplaced)
            return;

        for (var i = 0; i < servers; i++)
            Start($"game-server-{i}");
        _log.Elect(Coordinators[0].Log);
        TendInTime();
        if (isExact)
            return;

        Database.Committed += CheckCut;
        CountInTime();
        if (pages)
            EvictInTime();
    }

    /// <summary>
    /// Whether this is a large run, which measures what servers use. Its servers have the product's settings and exact clocks, and the oracles that cost time
    /// for each state of a player or the database are off.
    /// </summary>
    public bool IsMeasured { get; }

    /// <summary>What each server has used, by name, in a measured run.</summary>
    public Dictionary<string, ServerUsage> Usage { get; } = [];

    /// <summary>Null unless this is a directed test.</summary>
    public Script? Script { get; }

    public World.Planet Planet => Script?.Planet ?? ThinWorld.PlanetOf(Game?.Game);

    /// <summary>A seed lasts seconds, so its pauses before a retry are much shorter than the product's.</summary>
    public PlanningOptions Planning => Script?.Planning ?? new()
    {
        SettleFor = TimeSpan.FromMilliseconds(300),
        RetryAfter = IsMeasured ? new PlanningOptions().RetryAfter : TimeSpan.FromSeconds(2),
    };

    public AgreedLog Log => _log;

    public int Seed => _seed;

    public Timeline Time { get; }

    public TerrainOptions Terrain { get; }

    public Network Network { get; }

    public Observer Observer { get; }

    public PlayerLedger Ledger { get; }

    public Matter Matter { get; }

    public AnswerLedger Answers { get; }

    public Poison? Poison { get; set; }

    /// <summary>Servers that start with another build, which has this bug.</summary>
    public Dictionary<string, Poison> BadBuilds { get; } = [];

    public TeleportOrders Teleports { get; }

    public Database Database { get; }

    /// <summary>Servers that start with room for fewer players than usual.</summary>
    public Dictionary<string, int> PlayerLimits { get; } = [];

    /// <summary>Whether heartbeats leave out the peers that a server cannot reach.</summary>
    public bool HidesBrokenLinks { get; set; }

    public long DiskMicrosecondsMin { get; set; } = Timeline.Millisecond / 5;

    /// <summary>The longest that a disk takes to write.</summary>
    public long DiskMicrosecondsMax { get; set; } = DiskMicrosecondsUsually;

    public Coordinator[] Coordinators { get; }

    /// <summary>The newest process of each name.</summary>
    public Dictionary<string, GameServerProcess> Servers { get; } = [];

    public List<SimulatedPlayer> Players { get; } = [];

    /// <summary>The committed regions, each as its owner holds it; null where the owner does not.</summary>
    public IEnumerable<OwnedRegion?> Owned => Map.Regions.Values.Select(region => Servers[region.Owner.Server].Simulation.Regions.Of(region.Id));

    /// <summary>Called once, with source and target, when the next handover has been sent.</summary>
    public Action<GameServerProcess, GameServerProcess>? AtNextHandOver { get; set; }

    public bool Lacks(Rule rule) => _without == rule;

    /// <summary>What a client may know of the committed map.</summary>
    public MeshState Map => _log.Committed;

    /// <summary>What a server is told of its regions was agreed at some moment since it asked.</summary>
    public void Check(GameServerProcess server, RegionEpochPair held, LeaseDecision decision, long askedAt)
    {
        var isTrue = decision == LeaseDecision.NotYet || _log.WasEver(askedAt, state => decision == LeaseDecision.Reserved
            ? state.Regions.GetValueOrDefault(held.Region)?.Reservation == new FormerOwner(held.Epoch, new IncarnationId(server.Incarnation))
            : (state.Regions.GetValueOrDefault(held.Region) is { OwnerGone: false } region && region.Epoch == held.Epoch &&
                region.Owner.Incarnation.Value == server.Incarnation) == (decision == LeaseDecision.Granted));
        if (!isTrue)
            Observer.Fail($"L2: {server.Name} is told {decision} of {held.Region} at epoch {held.Epoch}, and that was not so since it asked");
    }

    /// <summary>The map of a state as a game server reads it, which has another one already and is told what is new.</summary>
    public MeshView Read(MeshView read, MeshView known, MeshState state, Guid reader)
    {
        if (read.Revision != state.Revision || !read.Servers.Select(server => (server.Name, server.Incarnation, server.Alive)).SequenceEqual(
            state.Servers.Values.Select(server => (server.Name, server.Incarnation.Value, server.IsLive))) ||
            !read.Regions.Select(region => (region.Region, region.Epoch, region.OwnerIncarnation, region.ReplicaIncarnation)).SequenceEqual(
                state.Regions.Values.Select(region => (region.Id, region.Epoch, region.Owner.Incarnation.Value, region.Backup?.Incarnation.Value ?? default))))
            Observer.Fail($"the map of revision {state.Revision} is read as another one with what was known of revision {known.Revision}");
        if (_without is not (Rule.ReadWhenOpen or Rule.ColdLoad or Rule.HandOverIsAwaited))
            return read;

        var regions = read.Regions.Select(region => _without switch
        {
            Rule.ColdLoad => region with { Cold = false },
            Rule.ReadWhenOpen => region with { Open = true },
            _ when region.Moving && region.ReplicaIncarnation == reader =>
                new HandOver(region.Region, region.Epoch, 0, reader, true, region.Replica!).Next(region),
            _ => region,
        });
        return new MeshView(read.Revision, read.Servers, regions) { Mark = read.Mark };
    }

    /// <summary>The disk of a server, which all its processes write on, one after the other.</summary>
    public SimulatedDisk DiskOf(string server)
    {
        if (!_disks.TryGetValue(server, out var disk))
            _disks.Add(server, disk = new SimulatedDisk(recordsPerFile: 2000));
        return disk;
    }

    public void Corrupt(string server)
    {
        if (DiskOf(server).IsEmpty)
            return;

        var (file, offset) = DiskOf(server).Corrupt(new Random(Time.Pick(int.MaxValue)));
        Time.Tell($"a bit flips in journal file {file} of {server} at offset {offset}");
        _damagedDisks.Add(server);
    }

    public void BreakLinks(GameServerProcess server)
    {
        foreach (var ((one, other), link) in _links)
        {
            if (!link.IsBroken && (one == server.Name || other == server.Name))
                link.Break();
        }
    }

    /// <summary>Snapshots get the least bandwidth allowed: encoding and decoding them is otherwise a third of a run.</summary>
    public SimulationOptions OptionsOf(string server) => IsMeasured ? new()
        : Script is not null ? Script.Options
        : new()
        {
            LingerSeconds = _lingerSeconds,
            PlayersPerServerMax = PlayerLimits.GetValueOrDefault(server, 50),
            SnapshotBytesPerSecondMax = Game is { HasSpeakers: true } ? new SimulationOptions().SnapshotBytesPerSecondMax : 8_000,

            // In every fifth seed, arrivals and logouts wait for their checkpoints as long as in a crowd.
            PromptCheckpointPlayersMax = _seed % 5 == 2 && _without == Rule.None ? -ProtocolLimits.TickRate : int.MaxValue / 2,
        };

    /// <summary>Most servers have the default lease. In every third seed, their leases differ.</summary>
    public MeshOptions MeshOptionsOf(string server)
    {
        var options = new MeshOptions { Zone = ZoneOf(server), DrainingMax = TimeSpan.FromMicroseconds(DrainingMax) };
        options.Lease = _lease ?? (_seed % 3 == 1 && _without == Rule.None ? TimeSpan.FromSeconds(1 + server[^1] % 3) : options.Lease);
        foreach (var index in Enumerable.Range(Script is null ? Time.Pick(CoordinatorCount) : 0, CoordinatorCount))
            options.Coordinators.Add(Coordinators[index % CoordinatorCount].Name);
        return options;
    }

    public int NextConnection() => ++_connections;

    /// <summary>Some region is to be divided, or united with its siblings, if that can be.</summary>
    public void Reshape()
    {
        if (Map.Regions.Count == 0)
            return;

        var region = Map.Regions.Values.ElementAt(Time.Pick(Map.Regions.Count));
        var whole = region.Id.Parent;
        var command = !whole.IsNone && Time.Chance(0.6)
            ? new MeshCommand.Unite(whole, Map.Regions.Values.Where(part => part.Id.Parent == whole).Max(part => part.Epoch))
            : (MeshCommand)new MeshCommand.Divide(region.Id, region.Epoch);
        Order(command);
    }

    /// <summary>An operator wants something of whoever leads, and does not look whether it came about.</summary>
    public void Order(MeshCommand command)
    {
        Time.Tell($"{command} is ordered");
        Leader?.Do(() => Leader?.Commit([command], (_, _) => { }));
    }

    /// <summary>A game server dies without a word, and starts again later. Its parent may tell the coordinators, or be gone itself.</summary>
    public void Kill(GameServerProcess server, bool isReported, bool inTick, long restartAfter, bool losesDisk = false)
    {
        if (inTick)
            server.DiesInTick = true;
        else
            server.Die();

        Restart(server, restartAfter, isReported, losesDisk);
    }

    /// <summary>A game server starts again, some time after it has ended.</summary>
    public void Restart(GameServerProcess server, long restartAfter, bool isReported, bool losesDisk = false)
    {
        Time.After(restartAfter, () => StartAfter(server, losesDisk));
        if (isReported)
            Time.After(Time.Between(5 * Timeline.Millisecond, 300 * Timeline.Millisecond), () => ReportExit(server, Time.Pick(CoordinatorCount)));
    }

    /// <summary>Whom a majority of the coordinators follows.</summary>
    public Coordinator? Leader => _log.Leader is { } leader ? Coordinators[leader.Index] : null;

    /// <summary>A majority elects a coordinator, or the next one that it hears.</summary>
    public void Elect(int coordinator, long? formerHearsAfter = null)
    {
        var candidates = Enumerable.Range(coordinator, CoordinatorCount).Select(index => Coordinators[index % CoordinatorCount]);
        var elected = candidates.FirstOrDefault(candidate => candidate is { IsRunning: true, IsStandingBy: false } &&
            candidate.PartedUntil <= Time.Now);
        _log.Elect(elected?.Log, formerHearsAfter);
        if (elected is not null)
            return;

        // Two of three are stopped: those who wake try again.
        Time.After(ElectAgainAfter, () =>
        {
            if (_log.Leader is null)
                Elect(coordinator);
        });
    }

    public void Resign(Coordinator leader)
    {
        if (Leader != leader)
            return;

        Time.Tell($"{leader.Name} resigns");
        _log.Elect(null, formerHearsAfter: 0);
        Time.After(ElectAgainAfter, () =>
        {
            if (_log.Leader is null)
                Elect(leader.Log.Index + 1);
        });
    }

    public void ElectNobody() => _log.Elect(null);

    /// <summary>A coordinator starts anew with its log; if it led, another is elected.</summary>
    public void RestartCoordinator(int index)
    {
        var former = Coordinators[index];
        Time.Tell($"{former.Name} starts anew");
        former.Die();
        Coordinators[index] = new Coordinator(this, Time, former.Log, Database) { PartedUntil = former.PartedUntil };
        if (_log.Leader == former.Log)
            Time.After(Time.Between(150 * Timeline.Millisecond, 700 * Timeline.Millisecond), () => Elect((index + 1) % CoordinatorCount));
    }

    /// <summary>All coordinators start anew, and their disks are empty.</summary>
    public void LoseLogs(long electAfter)
    {
        Time.Tell("all coordinators lose their logs");
        for (var i = 0; i < CoordinatorCount; i++)
        {
            Coordinators[i].Die();
            Coordinators[i] = new Coordinator(this, Time, Coordinators[i].Log, Database);
        }

        _log.BeginAnew();
        Time.After(electAfter, () => Elect(Time.Pick(CoordinatorCount)));
    }

    /// <summary>Its parent says that it has ended, as soon as that is so.</summary>
    public void ReportExit(GameServerProcess server, int coordinator = 0)
    {
        if (server.IsAlive && !Lacks(Rule.ProofOfDeath))
        {
            Time.After(20 * Timeline.Millisecond, () => ReportExit(server, coordinator));
            return;
        }

        Coordinators[coordinator].Do(() => Coordinators[coordinator].Desk.Note(
            TickFault.OfTrail(new Holder(server.Name, new IncarnationId(server.Incarnation)), server.Trail, exitCode: -1)));
        var death = new MeshCommand.DeclareDead(new IncarnationId(server.Incarnation), default);
        Coordinators[coordinator].Do(() => Coordinators[coordinator].Commit([death], (ok, _) =>
        {
            if (!ok)
                Time.After(50 * Timeline.Millisecond, () => ReportExit(server, (coordinator + 1) % CoordinatorCount));
        }));
    }

    // It may have to end its tick first, and its successor has the same disk.
    private void StartAfter(GameServerProcess former, bool losesDisk)
    {
        if (former.IsAlive)
        {
            Time.After(5 * Timeline.Millisecond, () => StartAfter(former, losesDisk));
            return;
        }

        if (Servers[former.Name] != former || _gone.Contains(former.Name) || _isDown)
            return;

        if (losesDisk)
        {
            Time.Tell($"{former.Name} gets an empty disk");
            DiskOf(former.Name).Lose();
            _damagedDisks.Add(former.Name);
        }

        Start(former.Name);
    }

    public void Start(string name)
    {
        var incarnation = Lacks(Rule.NewIncarnation) && Servers.TryGetValue(name, out var former) ? former.Incarnation : Time.Id();
        if (IsMeasured)
            Usage.TryAdd(name, new ServerUsage());
        Servers[name] = new GameServerProcess(this, Time, name, incarnation);
        Time.Tell($"{name} starts as {new IncarnationId(Servers[name].Incarnation)}");
    }

    private void Join(ulong id)
    {
        // The roles keep apart, so that nobody falls into what others dig. The two builders, 5 and 6, start within reach of each other.
        // A game could push a gatherer or take its items, and no check would then know what it should have.
        var role = id > 6 ? Role.Digger : id > 4 ? Role.Builder : id % 2 == 0 && Game is null ? Role.Gatherer : Role.Digger;
        var place = role == Role.Builder
            ? ThinWorld.Beside(Time.Between(0.0, 2.0), Time.Between(-61.0, -60.0), Game?.Game)
            : ThinWorld.Beside(
                Time.Between(-3.0, 3.0), Time.Between(-12.0, 12.0) + (role != Role.Digger ? 0 : id > 6 ? 4.0 * id + 50 : 60), Game?.Game);
        Join(id, role, place, new Stock(Behaviours.Kit(role)));
    }

    public SimulatedPlayer Join(ulong id, Role role, WorldPosition place, in Stock kit = default, Func<Bot, PlayerInput>? play = null)
    {
        var (player, progress) = (new PlayerId(id), new Progress(0, ulong.MaxValue));
        var extension = new PlayerGameState { Bag = kit.Bag }.Extension;
        Database.Add(player, new Database.PlayerRow(0, 0, RegionId.At(place, RegionId.LevelMax), place, kit.Inventory, progress, extension));
        Ledger.Open(player, kit.Inventory, progress, extension);
        Matter.Give(kit);
        Players.Add(new SimulatedPlayer(this, id, role, play));
        return Players[^1];
    }

    private void CountInTime() => Time.After(CountEvery, () =>
    {
        if (Time.Now >= _rowsUnreliableUntil)
            Matter.CheckOwners();
        CountInTime();
    });

    private void EvictInTime() => Time.After(Time.Between(Timeline.Millisecond, 600 * Timeline.Millisecond), () =>
    {
        if (EvictsAnyChunk)
            Servers.Values.ElementAt(Time.Pick(Servers.Count)).EvictTerrain();
        EvictInTime();
    });

    private void TendInTime()
    {
        var servers = Servers.Values.ToArray();
        for (var i = 0; i < servers.Length; i++)
        {
            for (var j = i + 1; j < servers.Length; j++)
                Tend(servers[i], servers[j]);
        }

        if (Script is null && !_isReplaced)
        {
            _liveness.Check();
            Answers.Check();
            CheckWorldTime();
        }

        Time.After(TendEvery, TendInTime);
    }

    // Monotonic clocks are up to a tenth off. The running time stands still in a stop, but never goes back behind the start.
    private void CheckWorldTime()
    {
        var tolerance = TimeSpan.FromSeconds(5) + TimeSpan.FromMicroseconds(Time.Now / 10);
        foreach (var server in Servers.Values.Where(one => one.IsRunning && one.Simulation.Regions.Exists(region => region.IsAuthoritative)))
        {
            // A server adds skipped time from its next tick on.
            var ahead = server.Simulation.Context.RunningTime - Time.Date;
            if (ahead > tolerance + Skipped || -ahead > tolerance + TimeSpan.FromMicroseconds(Time.Now))
                Observer.Fail($"F5: {server.Name} lets things expire at {server.Simulation.Context.RunningTime:u}, but it is {Time.Date:u}");
        }
    }

    private void Tend(GameServerProcess one, GameServerProcess other)
    {
        var pair = (one.Name, other.Name);
        if (_links.TryGetValue(pair, out var link))
        {
            link.Tend();
            if (!link.IsBroken)
                return;

            _links.Remove(pair);
            Answers.NoteBroken();
        }
        else if (one.IsRunning && other.IsRunning && !Network.IsAnyCut(one.Name, other.Name) && PeerLink.IsWanted(one, other))
        {
            _links.Add(pair, link = new PeerLink(Time, Network, one, other));
            link.Begin();
        }
    }
}
