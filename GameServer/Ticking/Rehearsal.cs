using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Status;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Visibility;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Automation;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.GameServer.Ticking;

/// <summary>
/// The tick's JIT warm-up. Two throw-away simulations play for a few simulated seconds: players join, are transferred, walk and dig
/// beside a town, and their regions migrate. The worlds run a game without handlers. Nothing of it leaves the process.
/// </summary>
internal sealed class Rehearsal
{
    public const int Walkers = 8;

    private const int JoinTick = 20;
    private const int MigrationTick = 240;
    private const int Ticks = 360;
    private const long MicrosecondsPerTick = 11_111;

    private readonly Planet _planet;
    private readonly Host[] _servers;
    private readonly List<RegionView> _regions;
    private ulong _revision;

    private Rehearsal(Planet planet)
    {
        _planet = planet;
        var game = new GameDefinition(new EmptyGame());
        var terrain = new TerrainOptions { RadiusMetres = 2, ChunksMax = 64 };
        _servers = [Server("rehearsal-a"), Server("rehearsal-b")];

        // The spawn places surround the pole, where four regions meet.
        var spawns = Enumerable.Range(1, Walkers).Select(walker => RegionId.At(planet.SpawnPlace(new PlayerId((ulong)walker))));
        _regions = [.. spawns.Distinct().Select((region, i) => Assign(region, epoch: 1, _servers[i % 2]))];

        Host Server(string name) => new(this, new(name, Guid.NewGuid(), planet, new SimulationOptions(), terrain, game));
    }

    public IEnumerable<SimulationStatus> Statuses => _servers.Select(server => server.Simulation.Status);

    public int Snapshots { get; private set; }

    public int PlayersPromoted { get; private set; }

    public static Rehearsal Run(Planet planet)
    {
        var rehearsal = new Rehearsal(planet);
        rehearsal.Play();
        return rehearsal;
    }

    private void Play()
    {
        foreach (var server in _servers)
        {
            server.Simulation.JournalBegun();
            server.Link(Other(server));
            server.Simulation.ActivateGame();
        }

        PublishMap();
        for (uint tick = 1; tick <= Ticks; tick++)
        {
            if (tick == JoinTick)
            {
                BuildTown();
                Join();
            }

            if (tick == MigrationTick)
                Migrate();
            foreach (var server in _servers)
                Step(server, tick);
        }
    }

    // With enough structures for the code that takes over many at once.
    private void BuildTown()
    {
        var region = _servers[0].Simulation.Regions[0];
        var kinds = GameContent.Standard.Structures;
        var (east, north) = (Math.Sign(region.Id.Centre.X), Math.Sign(region.Id.Centre.Z));
        for (var i = 0; i <= KnownStructures.ChangesMax; i++)
        {
            var foot = _planet.Surface(WorldPosition.FromMetres(east * (35 + i % 16 * 9), _planet.RadiusMetres, north * (35 + i / 16 * 9)));
            var kind = kinds[i % kinds.Count];
            var machine = new MachineState((ushort)(kind.Machine?.Recipes.FirstOrDefault()?.Number ?? 0), 0, default);
            var owner = new PlayerId((ulong)i % 2 + 1);
            var state = kind.Machine is null ? new Structure(owner) : new Structure(owner, machine, BuiltAt: 1, StateAt: 1);
            region.Entities.Add(EntityRecord.Built(kind, BuildRules.Standing(kind, region.NextBody(), foot, yaw: 0), state));
        }
    }

    private void Join()
    {
        foreach (var server in _servers)
        {
            for (var walker = 1; walker <= Walkers; walker++)
            {
                var ticket = new Ticket(
                    new PlayerId((ulong)walker), 1, DateTimeOffset.MaxValue, Guid.NewGuid(), default, Standby: server != _servers[0],
                    server.Name, $"walker {walker}");
                server.Simulation.ClientConnected(walker, ticket, ConnectReason.Join);
            }
        }
    }

    private void Migrate()
    {
        for (var i = 0; i < _regions.Count; i++)
            _regions[i] = _regions[i] with { Moving = true };
        PublishMap();
    }

    private void Step(Host host, uint tick)
    {
        var now = tick * MicrosecondsPerTick;
        var server = host.Simulation;
        foreach (var (region, epoch) in server.Status.Expected)
            server.LeaseAnswered(new LeaseGrant(region, epoch, LeaseAnswer.Reserved, now));

        Span<byte> packet = stackalloc byte[Math.Max(InputPacket.SizeMax, GroundHeld.SizeMax)];
        foreach (var player in server.Players.All)
        {
            var walker = (int)player.Id.Value;
            var sequence = player.Inputs.Applied + 1;
            var input = new PlayerInput(0, 127, (ushort)(walker * 8192), 0, PlayerButtons.Gather, ActionOf(player, sequence));

            // The first of two inputs comes without its pose, as after a lost packet.
            ReadOnlySpan<PlayerInput> inputs = sequence % 100 == 10 ? [input, input] : [input];
            var length = new InputPacket(new SnapshotsSeen(tick - 1, 0), QuantisedPose.Standing, sequence, inputs).Write(packet);
            server.ClientMessage(walker, packet[..length]);
            if (player.Client is { Terrain.IsKnown: false })
                server.ClientMessage(walker, packet[..GroundHeld.Write(packet, [])]);
        }

        host.Tick(now, DateTimeOffset.UnixEpoch.AddMicroseconds(now));
        Other(host).Simulation.React(now);
        Other(host).Loop.HandOut();
    }

    private static PlayerAction ActionOf(Player player, uint sequence) => (sequence % 100) switch
    {
        40 => new PlayerAction(PlayerActionKind.Dig, Hand.Right, default, 16, 700, -600, 0, 0),
        60 => new PlayerAction(PlayerActionKind.Drop, Hand.Left, MostCarried(player), 1, 700, 1200, 0, 0),
        80 => new PlayerAction(PlayerActionKind.Fill, Hand.Left, MostCarried(player), 12, 1400, 300, 0, 0),
        _ => default,
    };

    private static Material MostCarried(Player player) => (Material)Enumerable.Range(0, Inventory.MaterialCount).MaxBy(i => player.Inventory[i]);

    private void PublishMap()
    {
        var servers = _servers.Select(server => new ServerView(server.Name, server.Incarnation, true, true, "localhost", 1, ""));
        var map = new MeshView(++_revision, servers, [.. _regions]);
        foreach (var server in _servers)
            server.Simulation.MapChanged(map);
    }

    private RegionView Assign(RegionId region, ulong epoch, Host owner) => new(
        region, epoch, owner.Name, owner.Incarnation, Other(owner).Name, Other(owner).Incarnation,
        IsReplicaSynced: true, Open: true, Moving: false);

    private Host Other(Host server) => server == _servers[0] ? _servers[1] : _servers[0];

    private sealed class Host(Rehearsal rehearsal, Simulation.Simulation simulation) : MemoryServer(simulation)
    {
        public override void SendToClient(in OutputEntry entry, ReadOnlySpan<byte> message) =>
            rehearsal.Snapshots += message is [(byte)MessageKind.Snapshot, ..] ? 1 : 0;

        public override void Release(ReleaseRegion request) => Answer(() =>
        {
            var index = rehearsal._regions.FindIndex(view => view.Region == request.Region);
            rehearsal._regions[index] = rehearsal.Assign(request.Region, request.Epoch + 1, rehearsal.Other(this));
            rehearsal.PublishMap();
        });

        public override void Record(SimulationEvent occurred) => rehearsal.PlayersPromoted += (occurred as RegionTakenOver)?.Players ?? 0;

        // All are loaded into one region, so those who stand in another are transferred at once.
        protected override PlayerLoad Read(LoadPlayer request) =>
            new(request.Connection, request.Player, request.Session, LoadOutcome.Claimed, 1, rehearsal._regions[0].Region, null, default);
    }

    private sealed class EmptyGame : IGame
    {
        public void Define(GameBuilder game)
        {
        }
    }
}
