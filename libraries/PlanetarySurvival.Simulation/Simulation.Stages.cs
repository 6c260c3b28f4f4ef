using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Speakers;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation;

// Creates the stages, connects them, and sets their order in a tick.
public sealed partial class Simulation
{
    /// <summary>For this long after a player has come, ticks begin by looking whether its arrival is durable.</summary>
    private const uint ArrivalTicks = 9;

    private readonly ClientSessions _sessions;
    private readonly GhostExchange _ghosts;
    private readonly EntityLists _entityLists;
    private readonly EntityCopies _entities;
    private readonly SceneCollector _scene;
    private readonly TerrainCopies _copies;
    private readonly TerrainFeeds _feeds;
    private readonly TerrainStage _generation;
    private readonly SnapshotStage _snapshots;
    private readonly ReplicaProtocol _replication;
    private readonly OwnerWatch _owners;
    private readonly SaveSchedule _saves;
    private readonly DatabaseWatch _database;
    private readonly HandOvers _handOvers;
    private readonly MigrationTarget _migrationTarget;
    private readonly RegionLoading _loading;
    private readonly RegionAssignment _assignment;
    private readonly IdleSeats _idleSeats;
    private readonly StatusBoard _board;
    private readonly ChatStage _chat;
    private readonly Regrowth _regrowth;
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
        string server, Guid incarnation, Planet planet, SimulationOptions options, TerrainOptions terrainOptions,
        GameDefinition? game = null)
    {
        var context = Context = new TickContext(server, incarnation, planet, options) { BuiltGame = game };
        var regions = Regions = new OwnedRegions(context);
        var terrain = Terrain = new TerrainLedger(new VoxelField(planet, terrainOptions.ChunksMax) { TakesAllDeltas = true });
        var players = Players = new PlayerRoster(context);
        var solids = Solids = new SolidStructures();
        var openGround = new OpenGround(context, regions, terrain, solids);
        _sessions = new ClientSessions(context, regions, players, static (region, player) => region.Transfers.IsLeaving(player));
        _idleSeats = new IdleSeats(context, players, _sessions);

        // Chat and Speakers
        _chat = new ChatStage(context, players, _sessions);
        Speakers = new SpeakerStage(context, _chat);
        _sessions.Inputs.Spoke += Speakers.Take;

        // Visibility, Streaming and Snapshots
        _ghosts = new GhostExchange(context, regions, players);
        var vicinity = new Vicinity(players, _ghosts);
        _entityLists = new EntityLists(context, regions);
        _entities = new EntityCopies(context, regions, vicinity);
        var structures = new KnownStructures(context, regions, solids, _entities);
        _scene = new SceneCollector(context, regions, players, _ghosts, _entities, vicinity);
        _copies = new TerrainCopies(context, regions, terrain);
        _feeds = new TerrainFeeds(context, regions, terrain);
        Paging = new TerrainPaging(context, regions, terrain, players, _copies, _feeds, _ghosts, terrainOptions);
        var updates = new TerrainUpdates(context, regions, terrain, players, _copies, _feeds);
        _generation = new TerrainStage(context, regions, terrain, terrainOptions);
        _snapshots = new SnapshotStage(context, regions, players, _scene, structures, Speakers);
        players.Left += _ghosts.Keep;
        players.ClientMoved += TerrainUpdates.OnMoved;
        _sessions.On(MessageKind.GroundHeld, TerrainUpdates.OnHeld);
        _sessions.On(MessageKind.StructuresHeld, _snapshots.OnStructuresHeld);
        _sessions.NamedGame += _snapshots.BeginComponents;

        // Replication and Ownership
        _replication = new ReplicaProtocol(context, regions, terrain);
        _owners = new OwnerWatch(context, regions, _replication);
        _saves = new SaveSchedule(context, regions, terrain, players);
        var checkpointRequests = new CheckpointRequests(context, regions, _saves);
        _database = new DatabaseWatch(context, regions, _saves);
        var handOver = new RegionHandOver(context, regions, _saves, _database);
        _handOvers = new HandOvers(context);
        var migrationSource = new MigrationSource(context, regions, _replication, _handOvers, handOver);
        _migrationTarget = new MigrationTarget(context, regions, _replication, _sessions, _handOvers);
        _loading = new RegionLoading(context, regions, terrain, Paging, _database);
        var promotion = new RegionPromotion(context, players, _loading, _sessions, _handOvers);
        var isolation = new IsolationStage(context, regions, players, _sessions, promotion);
        _assignment = new RegionAssignment(context, regions, terrain, players, _replication, _loading, promotion, isolation);
        var idleRegions = new IdleRegions(context, regions, vicinity);
        var deadlines = new DeadlineWatch(context);

        // Building
        var grounded = new GroundedEntities(regions, terrain, _entities);
        var edits = new TerrainTools(context, regions, terrain, players, updates, _ghosts, structures, solids, grounded);
        var space = new OccupiedSpace(regions, players, _ghosts, _entities, structures, solids);
        var scenery = new SceneryEdits(context, regions, terrain, solids, updates, structures);
        _regrowth = new Regrowth(context, regions, terrain, solids, structures, vicinity, space, scenery);
        var access = new Access(context);
        var networks = new MachineNetworks(context, regions, structures, access, _entityLists);
        var links = new BorderLinks(context, structures, networks);
        var contents = new StructureContents(context, regions, networks, links);
        var construction = new Construction(context, regions, terrain, solids, structures, networks, access, space, _regrowth);

        // Rules and Gameplay
        var past = new LagCompensation(context, _scene.Scene, new(terrain.Field, solids));
        var surroundings = new Surroundings(context, regions, players, _ghosts, _entities, past);
        var routes = new MessageRoutes(context, regions, surroundings);
        var places = new PlaceEffects(context, regions, edits, openGround);
        Messages = new Messages(
            context, regions, players, routes, places, new StructureEffects(context, solids, contents, construction),
            new PieceEffects(context, solids, scenery, space, _regrowth));
        _parcels = new ParcelPoll(context, regions, players);
        var subscriptions = new Subscriptions(context, regions, players);
        _game = new GameStage(
            context, regions, terrain, solids, players, surroundings, Messages, access, contents, structures, subscriptions,
            _chat.Filters, _copies, isolation.HandlersOff);
        RemoteActions = new RemoteActions(context, regions, players, edits, _game);
        var uses = new StructureActions(context, solids, contents, access, _game);
        var trades = new Trades(context, solids, players, _ghosts, RemoteActions, _chat.Filters);
        var piles = new DropPiles(context, regions, solids);
        var pieces = new PieceActions(context, solids, scenery, space, _regrowth, access, _game);
        var actions = new ActionStage(
            context, regions, terrain, solids, edits, RemoteActions, _entities, trades, uses, construction, piles, pieces, scenery, _game);
        _inputs = new InputStage(context, terrain, solids, players, actions, _game);
        _bodies = new BodyStage(context, regions, terrain, solids, players);

        // Transfers, which carry the cargo of the folders above
        var relay = new TransferRelay(context);
        var transferLinks = new TransferLinks(context, regions, relay);
        var teleports = new Teleports(context, players, openGround, new TeleportRules(context, _game, _chat));
        Transfers = new TransferProtocol(context, regions, players, [RemoteActions, links, Messages], teleports, relay, _saves.Join);
        Transfers.Source.TargetWasFull += _chat.TellFull;

        _directives = new DirectivePoll(
            context, regions, players, _sessions, access, _chat.Filters, teleports, networks, contents, _game, Messages, deadlines,
            subscriptions);
        _board = new StatusBoard(
            context, regions, terrain, players, _sessions, _replication, _owners, handOver, _handOvers, _migrationTarget, relay,
            transferLinks, deadlines, _database, _loading);
        Backlog = new Backlog(context, regions);
        IFrameReceiver[] receivers =
        [
            _sessions, Transfers, transferLinks, teleports, _ghosts, _entityLists, _entities, _copies, _feeds, _replication,
            _owners, checkpointRequests, migrationSource, _migrationTarget, _chat, Speakers, RemoteActions,
        ];
        foreach (var receiver in receivers)
            receiver.Register(context.Frames);

        _stages =
        [
            idleRegions.SelectDue, isolation.Step, _loading.Step, structures.Step, BeginRegions, Paging.Step, access.Step,
            new Absences(context, players, _game).Step, _idleSeats.Step,
            new Entrances(context, terrain, solids, players, structures, access, openGround, _game.ClanOf).Step, teleports.Step, ApplyInputs,
            new BaseStage(context, players, networks, links, _ghosts, vicinity).Step,
            new StrayStructures(context, regions, networks).Step, _regrowth.Step,
            piles.Step, MoveBodies, _game.Step, RemoteActions.Step, Transfers.Step,
            handOver.Step, _saves.Step, checkpointRequests.Step, _database.Step, _directives.Step, _parcels.Step, Backlog.Step,

            // The log leaves before anything that acknowledges it, and a handover follows the last snapshots.
            _replication.Flush, NoteSafeStates, Transfers.Source.SendDurableCloses, _ghosts.Step, _entityLists.Step, _entities.Step,
            _feeds.Step, _sessions.Step, _chat.Step, Speakers.Step, SendSnapshots, updates.Step, _generation.Step, _migrationTarget.Step,
            migrationSource.Step, idleRegions.FindIdle, FollowMap, _owners.Step, _board.Step,
        ];
    }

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
        _replication.FollowMap();
        Transfers.Target.ForgetReplacedSources();
        _ghosts.FollowMap();
        _entityLists.FollowMap();
        _entities.FollowMap();
        _feeds.FollowMap();
        _copies.FollowMap();
        _regrowth.Restart();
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
