using System.Diagnostics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Rules;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>
/// One server with a game, its replica, and a journal and database that answer in the next tick. It owns the regions around the pole and
/// those of the places that it is given. Population is switched off unless a test asks for it. The benchmarks of games use it too.
/// </summary>
internal sealed class GameRig
{
    private const string OwnerName = "owner";
    private const string ReplicaName = "replica";

    private readonly Guid[] _incarnations = [new(1, 0, 0, new byte[8]), new(2, 0, 0, new byte[8])];
    private readonly RegionId[] _regions;
    private readonly EntityRecord[] _stored;
    private readonly ChunkEdits[] _chunks;
    private readonly Dictionary<PlayerId, PlayerLoad> _rows = [];
    private readonly Dictionary<ulong, EntitySave> _savedEntities = [];
    private readonly Host _replica;
    private uint _tick;

    public GameRig(
        GameDefinition? game, IEnumerable<EntityRecord>? stored = null, WorldPosition[]? places = null, SimulationOptions? options = null,
        bool populates = false, ChunkEdits[]? chunks = null, TerrainOptions? terrain = null)
    {
        Game = game;
        _stored = [.. stored ?? []];
        _chunks = chunks ?? [];
        WorldPosition[] all = [Beside(1, 1), Beside(-1, 1), Beside(1, -1), Beside(-1, -1), .. places ?? [], .. _stored.Select(entity => entity.Body.Place)];
        _regions = [.. all.Select(place => RegionId.At(place, 0)).Distinct()];
        var planet = game?.CreatePlanet(Planet.Seed, Planet.RadiusMetres) ?? Planet;
        Owner = new Simulation(OwnerName, _incarnations[0], planet, options ?? new(), terrain ?? new(), game);
        Replica = new Simulation(ReplicaName, _incarnations[1], planet, new(), terrain ?? new(), game);
        if (game is not null)
            Owner.ActivateGame();
        Owner.JournalBegun();
        OwnerHost = new Host(this, Owner);
        _replica = new Host(this, Replica);
        OwnerHost.Link(_replica);
        _replica.Link(OwnerHost);
        var map = new MeshView(
            1, [Server(OwnerName, 0), Server(ReplicaName, 1)],
            _regions.Select(region => new RegionView(region, 1, OwnerName, _incarnations[0], ReplicaName, _incarnations[1], true, true, false)));
        var off = game?.Handlers.Where(handler => handler.PlayerEvent == PlayerEvent.FirstVisit && !populates) ?? [];
        var advice = LeaderAdvice.None with { Isolations = [.. off.Select(one => new Isolation(default, default, one.Name, "", false))] };
        Owner.MapChanged(map.With(advice));
        Replica.MapChanged(map);
        Run(30);

        ServerView Server(string name, int index) => new(name, _incarnations[index], true, true, "", 1, "");
    }

    public static Planet Planet { get; } = new(7, 9000);

    public static DateTimeOffset Start { get; } = DateTimeOffset.UnixEpoch.AddYears(56);

    public GameDefinition? Game { get; }

    public Simulation Owner { get; }

    public MemoryServer OwnerHost { get; }

    public Simulation Replica { get; }

    public List<RigPlayer> Players { get; } = [];

    /// <summary>Called after each tick.</summary>
    public Action? Stepped { get; set; }

    public List<SimulationEvent> Happenings { get; } = [];

    public List<Mail> Mail { get; } = [];

    public ParcelRows Parcels { get; } = new();

    /// <summary>The ids of what an operator has ordered to be removed or cancelled.</summary>
    public List<ulong> Removals { get; } = [];

    public List<TeleportOrder> Teleports { get; } = [];

    public HashSet<PlayerId> Muted { get; } = [];

    public List<(PlayerId Owner, PlayerId Friend)> Friends { get; } = [];

    /// <summary>What handlers have written to the log.</summary>
    public IEnumerable<string> Lines => Happenings.OfType<HandlerLogged>().Select(line => line.Text);

    /// <summary>The messages of what handlers have thrown.</summary>
    public IEnumerable<string> Failures => Happenings.OfType<HandlerFailed>().Select(failure => failure.Cause.Message);

    /// <summary>False for clients of release 1.3.</summary>
    public bool OffersScenery { get; set; } = true;

    /// <summary>Whether joining clients say that they have downloaded the planet.</summary>
    public bool NamesPlanet { get; set; } = true;

    /// <summary>Whether the database answers polls.</summary>
    public bool Polls { get; set; } = true;

    /// <summary>Added to the time of day.</summary>
    public TimeSpan Later { get; set; }

    /// <summary>Whether the journal and the database take writes.</summary>
    public bool Saves { get; set; } = true;

    /// <summary>The owner's last tick: its time, what it allocated, and whether it took a checkpoint or asked for anything.</summary>
    public (TimeSpan Time, long Bytes, bool HasCheckpointOrRequest) LastTick { get; private set; }

    /// <summary>All that the regions hold, and each parcel once.</summary>
    public IEnumerable<EntityRecord> Entities
    {
        get
        {
            var all = Owner.Regions
                .SelectMany(region => Enumerable.Range(0, region.Entities.Count).Select(row => region.Entities[row])).ToList();
            Parcels.AddTo(all);
            return all;
        }
    }

    public IEnumerable<GameTimer> Timers => Owner.Regions.SelectMany(region => region.Bodiless.Timers.All.ToArray());

    public IEnumerable<Message> Messages =>
        Owner.Regions.SelectMany(region => region.Bodiless.Messages.All.ToArray()).Select(pending => pending.Message);

    /// <summary>A place in each of the regions that named entities are in.</summary>
    public static WorldPosition[] Core =>
        [.. from x in new[] { -9, 9 } from y in new[] { -9, 9 } from z in new[] { -9, 9 } select WorldPosition.FromMetres(x, y, z)];

    /// <summary>The ground some metres beside the pole.</summary>
    public static WorldPosition Beside(double x, double z) => Planet.Surface(WorldPosition.FromMetres(x, Planet.RadiusMetres, z));

    public static EntityRecord Entity(GameDefinition game, string type, ulong id, WorldPosition place) =>
        EntityRecord.Spawned(new BodyId(id), game.TypeNamed(type)!, place);

    public static EntityRecord Built(GameDefinition game, string type, ulong id, WorldPosition foot, ulong owner, Stock items = default)
    {
        var kind = game.Content.Structures.Single(kind => kind.Name == type);
        var structure = new Structure(new PlayerId(owner), new MachineState(0, 0, default) { Items = items });
        return EntityRecord.Built(kind, BuildRules.Standing(kind, new BodyId(id), foot, yaw: 0), structure);
    }

    /// <summary>A component of each entity that has it.</summary>
    public IEnumerable<(WorldPosition Place, TComponent Value)> All<TComponent>()
        where TComponent : unmanaged
    {
        var layout = Layout.Of<TComponent>(Layout.Roles.Component);
        return Entities.Where(entity => entity.TypeIn(Game!)?.Has(layout) == true)
            .Select(entity => (entity.Body.Place, Of(entity.Components)));

        TComponent Of(EntityComponents components) => layout.Decode<TComponent>(ComponentBlock.Find(components.Bytes, layout.Number));
    }

    /// <summary>The units of an item in all entities and messages.</summary>
    public long Units(string item) => Entities.Sum(entity => entity.Items(Game!.Content)[Game.Content.ItemNamed(item).Id]);

    public static RegionLoad Load(LoadRegion request, EntityRecord[] stored) => new(
        request.Region, request.Epoch, SaveOutcome.Committed, IsNew: false, [],
        [.. stored.Where(entity => request.Region.Contains(entity.Body.Place)).Select(Row)]);

    public static EntitySave Row(EntityRecord entity)
    {
        var bytes = new byte[entity.SizeBound()];
        var writer = new WireWriter(bytes);
        entity.Write(ref writer);
        var cell = RegionId.At(entity.Body.Place, RegionId.LevelMax);
        return new(entity.Body.Id.Value, bytes[..writer.Length], cell) { DroppedBy = entity.DroppedBy, WakeTime = entity.WakeTime };
    }

    /// <summary>Logs a player in, and runs until it has landed.</summary>
    public RigPlayer Join(WorldPosition place, bool showsGame = true, params (string Item, uint Units)[] items)
    {
        var player = new RigPlayer(this, Players.Count + 1, showsGame ? Game : null);
        var stock = new Stock();
        foreach (var (item, units) in items)
            stock[Owner.Context.Content.ItemNamed(item).Id] = units;
        _rows[player.Id] = new PlayerLoad(
            player.Connection, player.Id, 1, LoadOutcome.Claimed, 1, RegionId.At(place, 0), place, stock.Inventory, new Progress(0, ulong.MaxValue))
        {
            Extension = new PlayerGameState { Bag = stock.Bag }.Extension,
        };
        return Connect(player);
    }

    /// <summary>Waits until a player has left the world, and logs it in from its row, or as if that had another place.</summary>
    public RigPlayer Rejoin(RigPlayer former, WorldPosition? place = null)
    {
        RunUntil(() => !Owner.Players.Contains(former.Id), seconds: 120);
        _rows[former.Id] = _rows[former.Id] with { Place = place ?? _rows[former.Id].Place };
        return Connect(new RigPlayer(this, Players.Count + 1, Game) { Id = former.Id });
    }

    /// <summary>Logs in a player who has never been saved.</summary>
    public RigPlayer JoinAsNew()
    {
        var player = new RigPlayer(this, Players.Count + 1, Game);
        _rows[player.Id] =
            new PlayerLoad(0, player.Id, 0, LoadOutcome.Claimed, 1, RegionId.At(Planet.SpawnPlace(player.Id)), null, default);
        return Connect(player);
    }

    public void Run(int ticks)
    {
        for (var i = 0; i < ticks; i++)
        {
            Step();
            Stepped?.Invoke();
        }
    }

    /// <exception cref="TimeoutException">The condition does not hold in time.</exception>
    public void RunUntil(Func<bool> condition, int seconds = 20)
    {
        for (var left = seconds * ProtocolLimits.TickRate; !condition(); left--)
            Run(left > 0 ? 1 : throw new TimeoutException($"The condition does not hold after {seconds} simulated seconds."));
    }

    private RigPlayer Connect(RigPlayer player)
    {
        Players.Add(player);
        var ticket = new Ticket(player.Id, (ulong)player.Connection, DateTimeOffset.MaxValue, default, default, false, OwnerName, "x");
        Owner.ClientConnected(player.Connection, ticket, ConnectReason.Join);
        player.SayHello();
        Run(30);
        return player;
    }

    private void Step()
    {
        var now = 1_000_000 + ++_tick * 1_000_000L / ProtocolLimits.TickRate;
        var date = Start.AddMicroseconds(now) + Later;
        OwnerHost.Drain(now);
        Players.ForEach(player => player.Step());

        var (began, allocated) = (Stopwatch.GetTimestamp(), GC.GetAllocatedBytesForCurrentThread());
        OwnerHost.Step(date);
        var (time, bytes) = (Stopwatch.GetElapsedTime(began), GC.GetAllocatedBytesForCurrentThread() - allocated);
        LastTick = (time, bytes, Owner.Output.Requests.Count > 0 || Owner.Regions.Exists(region => region.Durability.CheckpointTick == Owner.Context.Tick));
        OwnerHost.Loop.HandOut();
        _replica.Tick(now, date);
    }

    private sealed class Host(GameRig rig, Simulation simulation) : MemoryServer(simulation)
    {
        public override void SendToClient(in OutputEntry entry, ReadOnlySpan<byte> message) =>
            rig.Players[entry.Connection - 1].Receive(message);

        public override void AppendToJournal(ReadOnlySpan<byte> record)
        {
            if (rig.Saves)
                base.AppendToJournal(record);
        }

        public override void Disconnect(DisconnectClient request) => rig.Players[request.Connection - 1].Denied = request.Reason;

        public override void Record(SimulationEvent occurred) => rig.Happenings.Add(occurred);

        public override void Request(FinishTeleport request) => rig.Teleports.RemoveAll(order => order.Id == request.Id);

        public override void Request(SaveRegion request)
        {
            if (!rig.Saves)
            {
                Answer(() => Request(request));
                return;
            }

            foreach (var row in request.Players)
                rig._rows[row.Player] = Loaded(row);
            foreach (var row in request.Entities)
            {
                rig._savedEntities[row.Id] = row;
                rig.Parcels.Write(row);
            }

            base.Request(request);
        }

        protected override PlayerLoad Read(LoadPlayer request) =>
            rig._rows[request.Player] with { Connection = request.Connection, Session = request.Session };

        protected override RegionLoad Read(LoadRegion request) =>
            Load(request, rig._stored) with { Chunks = [.. rig._chunks.Where(row => request.Region.Contains(row.Chunk.Origin))] };

        protected override Directives? Read(LoadDirectives request) => !rig.Polls ? null : new()
        {
            Mail = rig.Mail,
            Teleports = rig.Teleports,
            Muted = rig.Muted,
            Removals = rig.Removals,
            Friends = rig.Friends.ToLookup(pair => pair.Owner, pair => pair.Friend),
            Copies = [.. request.Subscribed.Select(row => rig._savedEntities.GetValueOrDefault(row.Id)).Where(row => row.State is not null)],
        };

        protected override ILookup<RegionId, EntitySave>? Read(CollectParcels request) => rig.Polls ? rig.Parcels.Collect(request) : null;

        private static PlayerLoad Loaded(PlayerSave row) =>
            new(0, row.Player, 0, LoadOutcome.Claimed, row.Epoch + 1, row.Region.Around(0), row.Place, row.Inventory, row.Progress)
            {
                Extension = row.Extension,
                Flight = row.Flight,
            };
    }
}
