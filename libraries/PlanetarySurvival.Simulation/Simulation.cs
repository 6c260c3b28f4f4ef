using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Actions;
using PlanetarySurvival.Simulation.Bodies;
using PlanetarySurvival.Simulation.Borders;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Edits;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Sessions;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Structures;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation;

/// <summary>
/// All that this server decides, one tick after the other. Pure: what happens outside comes in by the methods below, on the tick thread,
/// and what should happen outside goes to the <see cref="Output"/>.
/// </summary>
public sealed class Simulation
{
    /// <summary>For this long after a player has come, ticks begin by looking whether its arrival is durable.</summary>
    private const uint ArrivalTicks = 9;

    private readonly ServerWorld _world;
    private readonly ChatStage _chat;
    private readonly ClientSessions _sessions;
    private readonly TransferProtocol _transfers;
    private readonly BackupProtocol _backups;
    private readonly GhostExchange _ghosts;
    private readonly EntityLists _entityLists;
    private readonly EntityCopies _entities;
    private readonly KnownStructures _structures;
    private readonly SceneCollector _scene;
    private readonly SnapshotStage _snapshots;
    private readonly SaveSchedule _saves;
    private readonly CheckpointRequests _checkpointRequests;
    private readonly DatabaseWatch _database;
    private readonly RegionHandOver _handOver;
    private readonly HandOvers _handOvers;
    private readonly MigrationSource _migrationSource;
    private readonly MigrationTarget _migrationTarget;
    private readonly Access _access;
    private readonly StrayStructures _strays;
    private readonly Teleports _teleports;
    private readonly TransferLinks _transferLinks;
    private readonly DropPiles _piles;
    private readonly BaseStage _bases;
    private readonly BodyStage _bodies;
    private readonly GameStage _game;
    private readonly RegionLoading _loading;
    private readonly RegionAssignment _assignment;
    private readonly GroundCopies _copies;
    private readonly GroundFeeds _feeds;
    private readonly TerrainPaging _paging;
    private readonly GroundStage _ground;
    private readonly InputStage _inputs;
    private readonly IdleSeats _idleSeats;
    private readonly Errands _errands;
    private readonly TerrainStage _terrain;
    private readonly DirectivePoll _directives;
    private readonly ParcelPoll _parcels;
    private readonly StatusBoard _board;
    private readonly IsolationStage _isolation;
    private readonly IdleRegions _idleRegions;
    private readonly Action[] _stages;
    private long _physicsBegan;
    private volatile StopPhase _stopPhase;

    /// <summary>A server that knows nothing of the mesh yet.</summary>
    public Simulation(string server, Guid incarnation, Planet planet, SimulationOptions options, TerrainOptions terrain, GameDefinition? game = null)
    {
        _world = new ServerWorld(
            server, incarnation, new VoxelField(planet, terrain.ChunksMax) { TakesAllDeltas = true }, options,
            Output)
        { BuiltGame = game };
        _chat = new ChatStage(_world);
        _sessions = new ClientSessions(_world, _chat);
        _backups = new BackupProtocol(_world);
        _ghosts = new GhostExchange(_world);
        _world.Left += _ghosts.Keep;
        var vicinity = new Vicinity(_world, _ghosts);
        _idleRegions = new IdleRegions(_world, vicinity);
        _entityLists = new EntityLists(_world);
        _entities = new EntityCopies(_world, vicinity);
        _scene = new SceneCollector(_world, _ghosts, _entities, vicinity);
        _snapshots = new SnapshotStage(_world, _scene);
        _saves = new SaveSchedule(_world);
        _checkpointRequests = new CheckpointRequests(_world, _saves);
        _database = new DatabaseWatch(_world, _saves);
        _handOver = new RegionHandOver(_world, _saves);
        _handOvers = new HandOvers(_world);
        _migrationSource = new MigrationSource(_world, _backups, _handOvers);
        _migrationTarget = new MigrationTarget(_world, _backups, _sessions, _handOvers);
        _bodies = new BodyStage(_world);
        _copies = new GroundCopies(_world);
        _feeds = new GroundFeeds(_world);
        _paging = new TerrainPaging(_world, _copies, _feeds, _ghosts, terrain);
        _loading = new RegionLoading(_world, _paging);
        var promotion = new RegionPromotion(_world, _loading, _sessions, _handOvers);
        _isolation = new IsolationStage(_world, _sessions, promotion);
        _assignment = new RegionAssignment(_world, _backups, _loading, promotion, _isolation);
        _ground = new GroundStage(_world, _copies, _feeds);
        _structures = new KnownStructures(_world, _entities);
        var edits = new GroundEdits(_world, _ground, _ghosts, _structures);
        _access = new Access(_world);
        var networks = new MachineNetworks(_world, _structures, _access);
        var links = new BorderLinks(_world, _structures, networks);
        _bases = new BaseStage(_world, networks, links, _ghosts, vicinity);
        _strays = new StrayStructures(_world, networks);
        _piles = new DropPiles(_world);
        var surroundings = new Surroundings(_world, _ghosts, _entities, new LagCompensation(_world, _scene.Scene));
        var openGround = new OpenGround(_world);
        var contents = new StructureContents(_world, networks, links);
        var construction = new Construction(_world, _structures, networks, _access);
        var places = new PlaceEffects(_world, edits, openGround);
        var messages = new Messages(
            _world, new MessageRoutes(_world, surroundings), places, new StructureEffects(_world, contents, construction));
        _parcels = new ParcelPoll(_world);
        Backlog = new Backlog(_world);
        var subscriptions = new Subscriptions(_world);
        _game = new GameStage(_world, surroundings, messages, _access, contents, _structures, subscriptions, _chat.Filters);
        _errands = new Errands(_world, edits, _game);
        var structureActions = new StructureActions(_world, contents, _access, _game);
        var trades = new Trades(_world, _ghosts, _errands, _chat.Filters);
        var actions = new ActionStage(_world, edits, _errands, _entities, trades, structureActions, construction, _piles, _game);
        _inputs = new InputStage(_world, actions, _game);
        _idleSeats = new IdleSeats(_world, _sessions);
        var entrances = new Entrances(_world, _structures, _access, openGround);
        var relay = new TransferRelay(_world);
        _teleports = new Teleports(_world, openGround, _game, _chat);
        _transferLinks = new TransferLinks(_world, relay);
        _transfers = new TransferProtocol(_world, _errands, links, messages, places, _teleports, relay, _chat, _saves.Join);
        _terrain = new TerrainStage(_world, terrain);
        var deadlines = new DeadlineWatch(_world);
        _directives = new DirectivePoll(
            _world, _sessions, _access, _chat, _teleports, networks, contents, _game, messages, deadlines, subscriptions);
        _board = new StatusBoard(_world, _sessions, _backups, _handOver, _handOvers, _migrationTarget, relay, _transferLinks, deadlines);
        IFrameReceiver[] receivers =
        [
            _sessions, _transfers, _transferLinks, _ghosts, _entityLists, _entities, _copies, _feeds, _backups, _checkpointRequests,
            _migrationSource, _migrationTarget, _chat, _errands, _teleports,
        ];
        foreach (var receiver in receivers)
            receiver.Register(_world.Frames);
        _stages =
        [
            _idleRegions.SelectDue, _isolation.Step, _loading.Step, _structures.Step, BeginRegions, _paging.Step, _access.Step,
            new Absences(_world, _game).Step, _idleSeats.Step, entrances.Step, _teleports.Step,
            ApplyInputs, _bases.Step, _strays.Step, _piles.Step, MoveBodies, _game.Step, _errands.Step, _transfers.Step,
            _handOver.Step, _saves.Step, _checkpointRequests.Step, _database.Step, _directives.Step, _parcels.Step, Backlog.Step,

            // The log leaves before anything that acknowledges it, and a handover follows the last snapshots.
            _backups.Flush, NoteSafeStates, _transfers.SendDurableCloses, _ghosts.Step, _entityLists.Step,
            _entities.Step, _feeds.Step, _sessions.Step,
            SendSnapshots, _ground.Step, _terrain.Step, _migrationTarget.Step, _migrationSource.Step,
            _idleRegions.FindIdle, FollowMap, _board.Step,
        ];
    }

    /// <summary>What the ticks want to happen outside; the caller hands it out after each and clears it.</summary>
    public OutputBuffer Output { get; } = new();

    /// <summary>Reads a clock in microseconds, for metrics alone: no decision depends on it.</summary>
    public Func<long>? Stopwatch { get; init; }

    /// <summary>The part of the last tick that moved players and item drops, applied actions and ran machines.</summary>
    public long PhysicsMicroseconds { get; private set; }

    /// <summary>The name of the game's handler that runs now. Another thread can read it to say why a tick does not end.</summary>
    public string? RunningHandler => _game.Transaction?.Running;

    /// <summary>Threads that help to build the snapshots of a crowd; null for none.</summary>
    public ISnapshotWorkers? SnapshotWorkers
    {
        get => _snapshots.Workers;
        set => _snapshots.Workers = value;
    }

    /// <summary>The players in this server's regions. For the thread that steps.</summary>
    public int PlayerCount => _world.Players.Count;

    /// <summary>Whether any client is connected, standby connections included. For the thread that steps.</summary>
    public bool HasClients => _sessions.HasClients;

    /// <summary>What others in the process may know; replaced every few ticks, read by any thread.</summary>
    public SimulationStatus Status => _board.Status;

    /// <summary><see cref="SimulationStatus.ExpectsRegion"/> for the tick thread, which would allocate if it read the status.</summary>
    public bool ExpectsRegion => _board.IsRegionExpected;

    /// <summary>Changes with the players that are present and the regions that are closed in <see cref="Status"/>. For the thread that steps.</summary>
    public ulong RosterFingerprint => _board.RosterFingerprint;

    /// <summary>One tick: 1/90 s.</summary>
    internal void Step(in TickInput input)
    {
        _world.BeginTick(input, _stopPhase);
        for (byte stage = 1; stage <= _stages.Length; stage++)
        {
            _world.Trail.BeginStage(stage);
            _stages[stage - 1]();
        }

        _world.Trail.BeginStage(0);
    }

    /// <summary>
    /// Between two ticks, does what waiting players depend on: it opens the regions that were handed over, and sends the log entries of arrivals. No time
    /// passes in the world.
    /// </summary>
    /// <param name="nowMicroseconds">The lease clock.</param>
    public void React(long nowMicroseconds)
    {
        _world.Now = nowMicroseconds;
        if (_handOvers.ConcernUs)
            _loading.Step(GroundArrival.BytesBetweenTicks);
        foreach (var region in _world.Regions)
            region.BeginTick(nowMicroseconds);

        _backups.FlushAwaited();
    }

    /// <summary>Whether a peer's frame should be followed by <see cref="React"/> at once. Any thread may ask.</summary>
    public bool IsUrgent(ReadOnlySpan<byte> frame) => _world.Frames.IsUrgent(frame);

    /// <summary>A client connected and its ticket was good.</summary>
    public void ClientConnected(int connection, in Ticket ticket, ConnectReason reason) => _sessions.Connected(connection, ticket, reason);

    /// <summary>A client's connection ended. One that ended with its login does not count as lost.</summary>
    public void ClientDisconnected(int connection, bool isLost = true) => _sessions.Disconnected(connection, isLost);

    /// <summary>The transport measured the way to a client.</summary>
    public void ClientPathChanged(int connection, in ClientPath path) => _sessions.PathChanged(connection, path);

    /// <summary>A client sent something; it need not make sense.</summary>
    public void ClientMessage(int connection, ReadOnlySpan<byte> message) => _sessions.Message(connection, message);

    /// <summary>A link to a peer is up; frames of a former link do not arrive any more.</summary>
    public void PeerUp(string peer, Guid peerIncarnation)
    {
        _world.Peers[peer] = peerIncarnation;
        _world.Regions.WakeAll();
        _backups.PeerUp(peer);
        _feeds.PeerUp(peer);
        _ghosts.PeerUp();
        _entityLists.PeerUp();
    }

    /// <summary>Before a tick: the bytes that a link has not sent yet. Copies to replicas wait for a slow link.</summary>
    public void PeerBacklog(string peer, int bytes) => _backups.NoteBacklog(peer, bytes);

    /// <summary>A link broke.</summary>
    public void PeerDown(string peer, Guid peerIncarnation)
    {
        if (_world.Peers.GetValueOrDefault(peer) == peerIncarnation)
            _world.Peers.Remove(peer);
    }

    /// <summary>A peer's simulation sent something.</summary>
    public void PeerMessage(string peer, Guid peerIncarnation, ReadOnlySpan<byte> frame)
    {
        if (!_world.Peers.TryGetValue(peer, out var linked) || linked != peerIncarnation)
            return;

        _world.Frames.Receive(peer, frame);
        FollowMap();
    }

    /// <summary>The coordinator passed on a frame from a server that has no link to this one.</summary>
    public void Relayed(RelayedFrame frame)
    {
        if (_world.Frames.MayBeRelayed(frame.Payload))
            _world.Frames.Receive(frame.Server, frame.Payload);
    }

    /// <summary>A newer revision of the map, or other advice with the same.</summary>
    public void MapChanged(MeshView map)
    {
        if (map.Revision < _world.Map.Revision || (map.Revision == _world.Map.Revision && map.Advice.Equals(_world.Map.Advice)))
            return;

        _handOvers.Follow(map);
        FollowMap();
    }

    /// <summary>A coordinator answered this incarnation's own request.</summary>
    public void LeaseAnswered(in LeaseGrant grant)
    {
        if (grant.Answer == LeaseAnswer.Reserved)
            _migrationTarget.Reserved(grant);
        else
            _world.Region(grant.Region)?.Lease.Apply(grant);
    }

    /// <summary>A <see cref="LoadPlayer"/> ended.</summary>
    public void PlayerLoaded(PlayerLoad load) => _sessions.Loaded(load);

    /// <summary>A <see cref="LoadRegion"/> ended.</summary>
    public void RegionLoaded(RegionLoad load) => _assignment.Loaded(load);

    /// <summary>A <see cref="LoadChunks"/> ended.</summary>
    public void ChunksLoaded(ChunksLoad load) => _paging.Loaded(load);

    /// <summary>A <see cref="LoadDirectives"/> ended.</summary>
    public void DirectivesLoaded(DirectivesLoad load) => _directives.Loaded(load);

    /// <summary>A <see cref="StoreReport"/> ended.</summary>
    public void ReportEnded(StoreReport request, ReportOutcome outcome) => _sessions.ReportEnded(request, outcome);

    /// <summary>A <see cref="SaveRegion"/> ended.</summary>
    public void RegionSaved(SaveResult result) => _saves.Saved(result, _sessions);

    /// <summary>A <see cref="ProbeDatabase"/> ended.</summary>
    public void DatabaseProbed(DatabaseProbed answer) => _database.Probed(answer);

    /// <summary>A <see cref="CollectParcels"/> ended.</summary>
    internal void ParcelsCollected(ParcelsCollected answer) => _parcels.Collected(answer);

    /// <summary>The world runs this server's game from now on.</summary>
    internal void ActivateGame(RecordedComponents recorded = default)
    {
        var game = _world.BuiltGame ?? throw new InvalidOperationException("This server was built without a game.");
        _game.Activate(game, HandlerTimes, recorded);
    }

    /// <summary>An operator says something to all players of the mesh; the others are told by their own servers.</summary>
    internal void Announce(in Announcement announcement) => _chat.Announcements.Add(announcement);

    /// <summary>An operator puts a player out. All servers are told: whichever has it, or gets it in the next seconds, saves it and lets it go.</summary>
    public void Kick(PlayerId player) => _sessions.Kick(player);

    /// <summary>The login queue is so many seats short. Idle players give theirs up.</summary>
    public void FreeSeats(int seats) => _idleSeats.Free(seats);

    /// <summary>The journal began a file: from now on it takes every region's log, beginning with everything.</summary>
    public void JournalBegun()
    {
        _world.HasJournal = true;
        _world.Regions.WakeAll();
        foreach (var region in _world.Regions)
            region.Log.WriteAll();
    }

    /// <summary>The journal takes nothing for now, and may have lost something: what it has does not count.</summary>
    public void JournalFailed()
    {
        _world.HasJournal = false;
        _world.Regions.WakeAll();
        foreach (var region in _world.Regions)
            region.Log.StopJournal();
    }

    /// <summary>The journal has a region's log up to a number on disk.</summary>
    public void JournalWritten(RegionId region, ulong epoch, ulong number)
    {
        _saves.DiskAnswered();
        if (_world.Region(region) is { } ours && ours.Epoch == epoch)
            ours.Log.Written(number, keepsBypass: ours.Durability.KeepsJournalBypassed || _saves.AvoidsDisk(ours));
    }

    /// <summary>A <see cref="GenerateChunk"/> was done.</summary>
    public void ChunkGenerated(ChunkVoxels chunk) => _terrain.Generated(chunk);

    /// <summary>Enters a phase of an orderly stop with the next tick. Any thread may call it.</summary>
    public void BeginStop(StopPhase phase) => _stopPhase = phase;

    /// <summary>The process is about to go: peers and clients are told. No tick follows.</summary>
    public void Shutdown()
    {
        foreach (var peer in _world.Peers.Keys)
            Output.Send(peer, new ServerStopped(), Deadline.None);

        _sessions.Shutdown();
    }

    /// <summary>All that this server has; for checks from outside.</summary>
    internal ServerWorld World => _world;

    /// <summary>What clients were shown in the last tick, and the neighbours' entities; for checks from outside.</summary>
    internal (Scene Scene, EntityCopies Copies) Shown => (_scene.Scene, _entities);

    internal Backlog Backlog { get; }

    /// <summary>Null without a game or a <see cref="Stopwatch"/>.</summary>
    internal HandlerTimes? HandlerTimes =>
        field ??= _world.BuiltGame is { } game && Stopwatch is { } clock ? new HandlerTimes(game.Handlers.Count, clock) : null;

    /// <summary>Lets a test evict chunks at any moment.</summary>
    internal TerrainPaging Paging => _paging;

    /// <summary>Lets the simulator count what the game's handlers do; null until the world runs a game.</summary>
    internal Transaction? Transaction => _game.Transaction;

    /// <summary>Players that this server may move at this moment, and in which region; for checks from outside.</summary>
    internal IEnumerable<(PlayerId Player, RegionId Region)> Authorities() =>
        from region in _world.Regions
        where region.IsAuthoritative
        from player in region.Players
        where !player.IsFrozen
        select (player.Id, region.Id);

    /// <summary>The stage, handler and entity at which the tick stands still, for another thread.</summary>
    internal string Describe(TickPlace place) =>
        (place.Stage > 0 && _stages[place.Stage - 1].Method is var stage ? $"{stage.DeclaringType!.Name}.{stage.Name}" : "the tick's I/O") +
        (RunningHandler is { } handler ? $", handler {handler}" : "") + (place.Entity != 0 ? $", entity {place.Entity:x16}" : "");

    private void BeginRegions()
    {
        foreach (var region in _world.DueRegions)
            region.BeginTick(_world.Now);
        if (_world.Tick - _world.ArrivalTick > ArrivalTicks)
            return;

        NoteSafeStates();
        _sessions.GreetArrivals();
    }

    private void ApplyInputs()
    {
        _physicsBegan = Stopwatch?.Invoke() ?? 0;
        foreach (var region in _world.DueRegions)
        {
            if (region.IsAuthoritative)
                _inputs.Step(region);
        }
    }

    private void MoveBodies()
    {
        _bodies.Step();
        PhysicsMicroseconds = (Stopwatch?.Invoke() ?? 0) - _physicsBegan;
    }

    private void SendSnapshots() => _snapshots.Step(_sessions.HasClients);

    private void FollowMap()
    {
        if (!_handOvers.HasChanged)
            return;

        _assignment.Apply(_handOvers.Map());
        _world.Regions.WakeAll();
        _migrationTarget.FollowMap();
        _backups.FollowMap();
        _transfers.ForgetReplacedSources();
        _ghosts.FollowMap();
        _entityLists.FollowMap();
        _entities.FollowMap();
        _feeds.FollowMap();
        _copies.FollowMap();
        _sessions.FollowMap();
        _board.Publish();
    }

    private void NoteSafeStates()
    {
        foreach (var region in _world.DueRegions)
        {
            var safe = region.Durability.DurableNumber;
            Invariant.AtMost(safe, region.Log.Number, "only entries that were logged are durable");
            foreach (var player in region.Players)
                player.NoteSafe(safe);
        }

        foreach (var player in _world.Players.Values)
        {
            if (player.Client is null)
                _sessions.Arrived(player);
        }
    }
}
