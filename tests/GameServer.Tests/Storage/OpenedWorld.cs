using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Tests.Mesh;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Streaming;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>
/// A stored world in a real server's storage and simulation: the eight regions at the north pole, and the eight at the planet's centre,
/// where named entities are. Nothing moves until a test runs it.
/// </summary>
internal sealed class OpenedWorld(OneHandCoordinator coordinator, TestServer server, GameDefinition game) : IAsyncDisposable
{
    public const ulong Seed = 7;

    private const ulong Epoch = 2;
    private static readonly RegionId[] s_regions =
    [
        .. from top in new[] { 4, 0 } from x in new[] { -1, 0 } from y in new[] { top - 1, top } from z in new[] { -1, 0 }
           select new RegionId(0, x, y, z),
    ];

    private long _now;

    public TestServer Server => server;

    public GameDefinition Game => game;

    public Simulation.Simulation Simulation => server.Get<Simulation.Simulation>();

    public NpgsqlDataSource Database => server.Get<NpgsqlDataSource>();

    /// <summary>The time of day of each tick.</summary>
    public DateTimeOffset Time { get; set; } = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);

    /// <summary>The chunks that the regions opened without. They have been loaded since.</summary>
    public List<ChunkId> PagedOut { get; } = [];

    public IEnumerable<EntityRecord> Entities =>
        Simulation.Regions.SelectMany(region => Enumerable.Range(0, region.Entities.Count).Select(row => region.Entities[row]));

    private PlayerStore Store => server.Get<PlayerStore>();

    private PlayerTable Table => new(Database, server.Name, server.Incarnation);

    public static async Task<OpenedWorld> StartAsync(string database, string journalFolder, IGame game)
    {
        var definition = new GameDefinition(game);
        var coordinator = await OneHandCoordinator.StartAsync();
        var server = await TestServer.StartAsync(
            ticks: false, coordinators: [coordinator.Address], database: database,
            settings: [$"--Planet:Seed={Seed}", $"--Journal:Folder={journalFolder}"], game: definition);
        return new OpenedWorld(coordinator, server, definition);
    }

    /// <summary>Waits for the server's check of the world, and loads the regions.</summary>
    public async Task LoadAsync(bool activatesGame = false)
    {
        var gate = server.Get<MigrationGate>();
        await Wait.UntilAsync(() => gate.IsOpen || gate.Conflicts.Count > 0, "the server has checked the world");
        Assert.Empty(gate.Conflicts);
        if (activatesGame)
        {
            await Database.ChangeRowsAsync(WorldSettingsSql.Activate, [game.Name], default);
            await Wait.UntilAsync(() => server.Get<HostedGame>().IsActive, "the server has noticed the activation");
            StartGame();
        }

        Simulation.MapChanged(new MeshView(
            1, [server.View],
            s_regions.Select(region => new RegionView(region, Epoch, server.Name, server.Incarnation, null, default, false, Open: true, Moving: false))));
        await Wait.UntilAsync(
            () =>
            {
                Tick(serves: request => request is LoadRegion);
                return Simulation.Regions.Count(region => region.Lifecycle.IsLoaded) == s_regions.Length;
            },
            "all regions are loaded");
        Assert.Equal(0, (long)Simulation.Status.LoadsRefused);
        await PageInAsync();
    }

    /// <summary>Gives the simulation the world's game and plants.</summary>
    public void StartGame() => server.Get<HostedGame>().DrainInto(Simulation);

    public Task<PlayerLoad> ClaimAsync(PlayerId player) =>
        Table.ClaimAsync(new LoadPlayer(1, player, long.MaxValue, s_regions[0], s_regions.ToDictionary(region => region, _ => Epoch)), default);

    public async Task<IReadOnlyList<Mail>> ReadMailAsync() =>
        (await new DirectiveTables(Database).ReadAsync(new LoadDirectives([new(1), new(2), new(3)], [], []), default)).Mail;

    /// <summary>Runs less than a second. No answer arrives meanwhile, so the result is always the same.</summary>
    public void RunWithoutSaving(int ticks) => Run(ticks, serves: _ => false);

    /// <summary>Runs with the database and the terrain's generator.</summary>
    public Task PlayUntilAsync(Func<Task<bool>> condition, string what) => Wait.UntilAsync(
        () =>
        {
            Run(ticks: 10, serves: _ => true);
            return condition();
        },
        what);

    public async ValueTask DisposeAsync()
    {
        await server.DisposeAsync();
        await coordinator.DisposeAsync();
    }

    private void Run(int ticks, Func<SimulationRequest, bool> serves)
    {
        foreach (var region in s_regions)
            Simulation.LeaseAnswered(new LeaseGrant(region, Epoch, LeaseAnswer.Granted, _now, 1_000_000));
        for (var i = 0; i < ticks; i++)
            Tick(serves);
    }

    private void Tick(Func<SimulationRequest, bool> serves)
    {
        Store.DrainInto(Simulation);
        Simulation.Step(new(_now += 11_111, Time));
        var requests = Simulation.Output.Requests.Where(serves).ToList();
        Simulation.Output.Clear();
        requests.ForEach(Serve);
    }

    private void Serve(SimulationRequest request)
    {
        switch (request)
        {
            case LoadRegion load:
                Store.Request(load);
                break;
            case LoadChunks load:
                Store.Request(load);
                break;
            case SaveRegion save:
                Store.Request(save);
                break;
            case CollectParcels collect:
                Store.Request(collect);
                break;
            case GenerateChunk generate:
                generate.Blank.Generate(server.Get<Planet>());
                Simulation.ChunkGenerated(generate.Blank);
                break;
        }
    }

    private async Task PageInAsync()
    {
        foreach (var group in Simulation.Regions.SelectMany(region => region.Paging.PagedOut.Groups))
        {
            foreach (var chunk in group)
                PagedOut.Add(chunk);
        }

        foreach (var ofRegion in PagedOut.GroupBy(chunk => chunk.Region(0)))
        {
            foreach (var row in await Table.LoadAsync(new LoadChunks(ofRegion.Key, [.. ofRegion]), default))
                Assert.True(Simulation.Terrain.TryTake(row.Chunk, row.Stamp, isChange: false, row.Delta));
        }
    }
}
