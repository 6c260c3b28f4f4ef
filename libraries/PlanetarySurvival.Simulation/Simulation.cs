using PlanetarySurvival.Contracts.Cache;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Paths;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Structures;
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

    private readonly ClientSessions _sessions;
    private readonly GhostExchange _ghosts;
    private readonly EntityLists _entityLists;
    private readonly EntityCopies _entities;
    private readonly SceneCollector _scene;
    private readonly GroundCopies _copies;
    private readonly GroundFeeds _feeds;
    private readonly TerrainStage _generation;
    private readonly SnapshotStage _snapshots;
    private readonly BackupProtocol _backups;
    private readonly SaveSchedule _saves;
    private readonly DatabaseWatch _database;
    private readonly HandOvers _handOvers;
    private readonly MigrationTarget _migrationTarget;
    private readonly RegionLoading _loading;
    private readonly RegionAssignment _assignment;
    private readonly IdleSeats _idleSeats;
    private readonly StatusBoard _board;
    private readonly ChatStage _chat;
    private readonly GameStage _game;
    private readonly ParcelPoll _parcels;
    private readonly InputStage _inputs;
    private readonly BodyStage _bodies;
    private readonly DirectivePoll _directives;
    private readonly Action[] _stages;
    private long _physicsBegan;
    private volatile StopPhase _stopPhase;

    /// <summary>A server that knows nothing of the mesh yet.</summary>
    public Simulation(
        string server, Guid incarnation, Planet planet, SimulationOptions options, TerrainOptions terrainOptions, GameDefinition? game = null)
    {
        var context = Context = new TickContext(server, incarnation, planet, options) { BuiltGame = game };
        var regions = Regions = new OwnedRegions(context);
        var terrain = Terrain = new GroundLedger(new VoxelField(planet, terrainOptions.ChunksMax) { TakesAllDeltas = true });
        var players = Players = new PlayerRoster(context);
        var solids = Solids = new SolidStructures();
        var openGround = new OpenGround(context, regions, terrain, solids);
        _sessions = new ClientSessions(context, regions, players, isTransferring: static (region, player) => region.Transfers.IsLeaving(player));
        _idleSeats = new IdleSeats(context, players, _sessions);

        // Visibility, Streaming and Snapshots
        _ghosts = new GhostExchange(context, regions, players);
        var vicinity = new Vicinity(players, _ghosts);
        _entityLists = new EntityLists(context, regions);
        _entities = new EntityCopies(context, regions, vicinity);
        var structures = new KnownStructures(context, regions, solids, _entities);
        _scene = new SceneCollector(context, regions, players, _ghosts, _entities, vicinity);
        _copies = new GroundCopies(context, regions, terrain);
        _feeds = new GroundFeeds(context, regions, terrain);
        Paging = new TerrainPaging(context, regions, terrain, players, _copies, _feeds, _ghosts, terrainOptions);
        var updates = new GroundStage(context, regions, terrain, players, _copies, _feeds);
        _generation = new TerrainStage(context, regions, terrain, terrainOptions);
        _snapshots = new SnapshotStage(context, regions, players, _scene);
        players.Left += _ghosts.Keep;
        players.ClientMoved += GroundStage.OnMoved;
        _sessions.On(MessageKind.GroundHeld, GroundStage.OnHeld);
        _sessions.NamedGame += _snapshots.BeginComponents;

        // Replication and Ownership
        _backups = new BackupProtocol(context, regions, terrain);
        _saves = new SaveSchedule(context, regions, terrain, players);
        var checkpointRequests = new CheckpointRequests(context, regions, _saves);
        _database = new DatabaseWatch(context, regions, _saves);
        var handOver = new RegionHandOver(context, regions, _saves, _database);
        _handOvers = new HandOvers(context);
        var migrationSource = new MigrationSource(context, regions, _backups, _handOvers, handOver);
        _migrationTarget = new MigrationTarget(context, regions, _backups, _sessions, _handOvers);
        _loading = new RegionLoading(context, regions, terrain, Paging, _database);
        var promotion = new RegionPromotion(context, players, _loading, _sessions, _handOvers);
        var isolation = new IsolationStage(context, regions, players, _sessions, promotion);
        _assignment = new RegionAssignment(context, regions, terrain, players, _backups, _loading, promotion, isolation);
        var idleRegions = new IdleRegions(context, regions, vicinity);
        var deadlines = new DeadlineWatch(context);

        // Chat and Building
        _chat = new ChatStage(context, players, _sessions);
        var edits = new GroundEdits(regions, terrain, players, updates, _ghosts, structures);
        var access = new Access(context);
        var networks = new MachineNetworks(context, regions, structures, access, _entityLists);
        var links = new BorderLinks(context, structures, networks);
        var contents = new StructureContents(context, regions, networks, links);
        var construction = new Construction(context, regions, terrain, players, structures, networks, access);

        // Rules and Gameplay
        var surroundings = new Surroundings(context, regions, players, _ghosts, _entities, new LagCompensation(context, _scene.Scene));
        var routes = new MessageRoutes(context, regions, surroundings);
        var places = new PlaceEffects(context, regions, edits, openGround);
        Messages = new Messages(context, regions, players, routes, places, new StructureEffects(context, solids, contents, construction));
        _parcels = new ParcelPoll(context, regions, players);
        var subscriptions = new Subscriptions(context, regions, players);
        _game = new GameStage(context, regions, terrain, solids, players, surroundings, Messages, access, contents, structures, subscriptions, _chat.Filters, isolation.HandlersOff);
        Errands = new Errands(context, regions, players, edits, _game);
        var uses = new StructureActions(context, solids, contents, access, _game);
        var trades = new Trades(context, solids, players, _ghosts, Errands, _chat.Filters);
        var piles = new DropPiles(context, regions, solids);
        var actions = new ActionStage(context, regions, terrain, solids, edits, Errands, _entities, trades, uses, construction, piles, _game);
        _inputs = new InputStage(context, terrain, solids, players, actions, _game);
        _bodies = new BodyStage(context, regions, terrain, solids, players);

        // Transfers, which carry the cargo of the folders above
        var relay = new TransferRelay(context);
        var transferLinks = new TransferLinks(context, regions, relay);
        var teleports = new Teleports(context, players, openGround, new TeleportRules(context, _game, _chat));
        Transfers = new TransferProtocol(context, regions, players, [Errands, links, Messages], teleports, relay, _saves.Join);
        Transfers.Source.TargetWasFull += _chat.TellFull;

        _directives = new DirectivePoll(context, regions, players, _sessions, access, _chat.Filters, teleports, networks, contents, _game, Messages, deadlines, subscriptions);
        _board = new StatusBoard(context, regions, terrain, players, _sessions, _backups, handOver, _handOvers, _migrationTarget, relay, transferLinks, deadlines, _database, _loading);
        Backlog = new Backlog(context, regions);
        IFrameReceiver[] receivers =
        [
            _sessions, Transfers, transferLinks, teleports, _ghosts, _entityLists, _entities, _copies, _feeds, _backups,
            checkpointRequests, migrationSource, _migrationTarget, _chat, Errands,
        ];
        foreach (var receiver in receivers)
            receiver.Register(context.Frames);

        _stages =
        [
            idleRegions.SelectDue, isolation.Step, _loading.Step, structures.Step, BeginRegions, Paging.Step, access.Step,
            new Absences(context, players, _game).Step, _idleSeats.Step,
            new Entrances(context, terrain, solids, players, structures, access, openGround).Step, teleports.Step, ApplyInputs,
            new BaseStage(context, players, networks, links, _ghosts, vicinity).Step,
            new StrayStructures(context, regions, networks).Step, piles.Step, MoveBodies, _game.Step, Errands.Step, Transfers.Step,
            handOver.Step, _saves.Step, checkpointRequests.Step, _database.Step, _directives.Step, _parcels.Step, Backlog.Step,

            // The log leaves before anything that acknowledges it, and a handover follows the last snapshots.
            _backups.Flush, NoteSafeStates, Transfers.Source.SendDurableCloses, _ghosts.Step, _entityLists.Step, _entities.Step,
            _feeds.Step, _sessions.Step, _chat.Step, SendSnapshots, updates.Step, _generation.Step, _migrationTarget.Step,
            migrationSource.Step, idleRegions.FindIdle, FollowMap, _board.Step,
        ];
    }

    /// <summary>What the ticks want to happen outside; the caller hands it out after each and clears it.</summary>
    public OutputBuffer Output => Context.Output;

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
    public int PlayerCount => Players.Count;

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
        Context.BeginTick(input, _stopPhase);
        for (byte stage = 1; stage <= _stages.Length; stage++)
        {
            Context.Trail.BeginStage(stage);
            _stages[stage - 1]();
        }

        Context.Trail.BeginStage(0);
    }

    /// <summary>
    /// Between two ticks, does what waiting players depend on: it opens the regions that were handed over, and sends the log entries of arrivals. No time
    /// passes in the world.
    /// </summary>
    /// <param name="nowMicroseconds">The lease clock.</param>
    public void React(long nowMicroseconds)
    {
        Context.AdvanceClock(nowMicroseconds);
        if (_handOvers.ConcernUs)
            _loading.Step(GroundArrival.BytesBetweenTicks);
        foreach (var region in Regions)
            region.BeginTick(nowMicroseconds);

        _backups.FlushAwaited();
    }

    /// <summary>Whether a peer's frame should be followed by <see cref="React"/> at once. Any thread may ask.</summary>
    public bool IsUrgent(ReadOnlySpan<byte> frame) => Context.Frames.IsUrgent(frame);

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
        Context.Peers[peer] = peerIncarnation;
        Regions.WakeAll();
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
        if (Context.Peers.GetValueOrDefault(peer) == peerIncarnation)
            Context.Peers.Remove(peer);
    }

    /// <summary>A peer's simulation sent something.</summary>
    public void PeerMessage(string peer, Guid peerIncarnation, ReadOnlySpan<byte> frame)
    {
        if (!Context.Peers.TryGetValue(peer, out var linked) || linked != peerIncarnation)
            return;

        Context.Frames.Receive(peer, frame);
        FollowMap();
    }

    /// <summary>The coordinator passed on a frame from a server that has no link to this one.</summary>
    public void Relayed(RelayedFrame frame)
    {
        if (Context.Frames.MayBeRelayed(frame.Payload))
            Context.Frames.Receive(frame.Server, frame.Payload);
    }

    /// <summary>A newer revision of the map, or other advice with the same.</summary>
    public void MapChanged(MeshView map)
    {
        if (map.Revision < Context.Map.Revision || (map.Revision == Context.Map.Revision && map.Advice.Equals(Context.Map.Advice)))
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
            Regions.Of(grant.Region)?.Lease.Apply(grant);
    }

    /// <summary>A <see cref="LoadPlayer"/> ended.</summary>
    public void PlayerLoaded(PlayerLoad load) => _sessions.Loaded(load);

    /// <summary>A <see cref="LoadRegion"/> ended.</summary>
    public void RegionLoaded(RegionLoad load) => _assignment.Loaded(load);

    /// <summary>A <see cref="LoadChunks"/> ended.</summary>
    public void ChunksLoaded(ChunksLoad load) => Paging.Loaded(load);

    /// <summary>A <see cref="LoadDirectives"/> ended.</summary>
    public void DirectivesLoaded(DirectivesLoad load) => _directives.Loaded(load);

    /// <summary>A <see cref="StoreReport"/> ended.</summary>
    public void ReportEnded(StoreReport request, ReportOutcome outcome) => _chat.ReportEnded(request, outcome);

    /// <summary>A <see cref="SaveRegion"/> ended.</summary>
    public void RegionSaved(SaveResult result) => _saves.Saved(result, _sessions);

    /// <summary>A <see cref="ProbeDatabase"/> ended.</summary>
    public void DatabaseProbed(DatabaseProbed answer) => _database.Probed(answer);

    /// <summary>A <see cref="CollectParcels"/> ended.</summary>
    internal void ParcelsCollected(ParcelsCollected answer) => _parcels.Collected(answer);

    /// <summary>The world runs this server's game from now on.</summary>
    internal void ActivateGame(RecordedComponents recorded = default)
    {
        var game = Context.BuiltGame ?? throw new InvalidOperationException("This server was built without a game.");
        _game.Activate(game, HandlerTimes, recorded);
    }

    /// <summary>An operator says something to all players of the mesh; the others are told by their own servers.</summary>
    internal void Announce(in Announcement announcement) => _chat.Announcements.Add(announcement);

    /// <summary>An operator puts a player out. All servers are told: whichever has it, or gets it in the next seconds, saves it and lets it go.</summary>
    public void Kick(PlayerId player) => _sessions.Kick(player);

    /// <summary>The login queue is so many seats short. Idle players give theirs up.</summary>
    public void FreeSeats(int seats) => _idleSeats.Free(seats);

    /// <summary>The journal began a file: from now on it takes every region's log, beginning with everything.</summary>
    public void JournalBegun() => Regions.FollowJournal(isWritable: true);

    /// <summary>The journal takes nothing for now, and may have lost something: what it has does not count.</summary>
    public void JournalFailed() => Regions.FollowJournal(isWritable: false);

    /// <summary>The journal has a region's log up to a number on disk.</summary>
    public void JournalWritten(RegionId region, ulong epoch, ulong number)
    {
        _saves.DiskAnswered();
        if (Regions.Of(region) is { } ours && ours.Epoch == epoch)
            ours.Log.Written(number, keepsBypass: ours.Durability.KeepsJournalBypassed || _saves.AvoidsDisk(ours));
    }

    /// <summary>A <see cref="GenerateChunk"/> was done.</summary>
    public void ChunkGenerated(ChunkVoxels chunk) => _generation.Generated(chunk);

    /// <summary>Enters a phase of an orderly stop with the next tick. Any thread may call it.</summary>
    public void BeginStop(StopPhase phase) => _stopPhase = phase;

    /// <summary>The process is about to go: peers and clients are told. No tick follows.</summary>
    public void Shutdown()
    {
        foreach (var peer in Context.Peers.Keys)
            Output.Send(peer, new ServerStopped(), Deadline.None);

        _sessions.Shutdown();
    }

    // For hosts, and for checks from outside.
    internal TickContext Context { get; }

    internal OwnedRegions Regions { get; }

    internal GroundLedger Terrain { get; }

    internal PlayerRoster Players { get; }

    /// <summary>The structures that bodies collide with, here and beyond the borders.</summary>
    internal SolidStructures Solids { get; }

    internal TransferProtocol Transfers { get; }

    internal Messages Messages { get; }

    internal Errands Errands { get; }

    /// <summary>What clients were shown in the last tick, and the neighbours' entities; for checks from outside.</summary>
    internal (Scene Scene, EntityCopies Copies) Shown => (_scene.Scene, _entities);

    internal Backlog Backlog { get; }

    /// <summary>Null without a game or a <see cref="Stopwatch"/>.</summary>
    internal HandlerTimes? HandlerTimes =>
        field ??= Context.BuiltGame is { } game && Stopwatch is { } clock ? new HandlerTimes(game.Handlers.Count, clock) : null;

    /// <summary>Lets a test evict chunks at any moment.</summary>
    internal TerrainPaging Paging { get; }

    /// <summary>Lets the simulator count what the game's handlers do; null until the world runs a game.</summary>
    internal Transaction? Transaction => _game.Transaction;

    /// <summary>Players that this server may move at this moment, and in which region; for checks from outside.</summary>
    internal IEnumerable<(PlayerId Player, RegionId Region)> Authorities() =>
        from region in Regions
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
        foreach (var region in Regions.Due)
            region.BeginTick(Context.Now);
        if (Context.Tick - Players.ArrivalTick > ArrivalTicks)
            return;

        NoteSafeStates();
        _sessions.GreetArrivals();
    }

    private void ApplyInputs()
    {
        _physicsBegan = Stopwatch?.Invoke() ?? 0;
        foreach (var region in Regions.Due)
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
        Regions.WakeAll();
        _migrationTarget.FollowMap();
        _backups.FollowMap();
        Transfers.Target.ForgetReplacedSources();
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
        foreach (var region in Regions.Due)
        {
            var safe = region.Durability.DurableNumber;
            Invariant.AtMost(safe, region.Log.Number, "only entries that were logged are durable");
            foreach (var player in region.Players)
                player.NoteSafe(safe);
        }

        foreach (var player in Players.All)
        {
            if (player.Client is null)
                _sessions.Arrived(player);
        }
    }
}
