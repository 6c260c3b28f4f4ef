using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.Abstractions;
using Microsoft.Extensions.Options;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Tickets;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;

namespace PlanetarySurvival.GameServer.Tests.Journals;

/// <summary>A simulation with one region, some players who stand about, and a journal on a real disk. The database takes everything at once.</summary>
internal sealed class JournaledServer : IAsyncDisposable
{
    private const long MicrosecondsPerTick = 11_111;
    private static readonly Planet s_planet = new(7, 8000);
    private static readonly WorldPosition s_place = s_planet.SpawnPlace(new PlayerId(1));
    private readonly ServiceProvider _services = new ServiceCollection().AddMetrics().BuildServiceProvider();
    private readonly Simulation.Simulation _simulation;
    private readonly Host _host;
    private readonly int _players;
    private long _tick;
    private int _connected;

    public JournaledServer(JournalOptions options, int players = 3)
    {
        Region = RegionId.At(s_place);
        Files = new JournalFiles(Options.Create(options));
        Journal = new Journal(
            Files, Options.Create(options), new ServerMetrics(_services.GetRequiredService<IMeterFactory>()), TimeProvider.System,
            NullLogger<Journal>.Instance);
        var incarnation = Guid.NewGuid();
        _simulation = new Simulation.Simulation("a", incarnation, s_planet, new SimulationOptions(), new TerrainOptions());
        _simulation.MapChanged(new MeshView(
            1, [new ServerView("a", incarnation, true, true, "", 1, "")],
            [new RegionView(Region, 1, "a", incarnation, null, default, IsReplicaSynced: false, Open: true, Moving: false)]));
        _players = players;
        _host = new Host(this);
    }

    public RegionId Region { get; }

    public JournalFiles Files { get; }

    public Journal Journal { get; }

    /// <summary>Up to which entry the journal counts as written; null while it does not count.</summary>
    public ulong? Journaled => Owned.Log.JournalCounts ? Owned.Log.Journaled : null;

    /// <summary>The last entry.</summary>
    public ulong Number => Owned.Log.Number;

    private OwnedRegion Owned => _simulation.Regions.Single();

    public Task StartAsync() => Journal.StartAsync(default);

    /// <summary>What a new process would make of the files.</summary>
    public static Replica? Replay(JournalOptions options, RegionId region) =>
        JournalReplay.Run(region, 1, new JournalFiles(Options.Create(options)).Read(region, 1).Records, s_planet);

    /// <summary>Ticks, with a moment for the disk after each, until something holds.</summary>
    public async Task TickUntilAsync(Func<bool> holds, string what)
    {
        for (var i = 0; !holds(); i++)
        {
            Assert.True(i < 20_000, $"never: {what}");
            Tick();
            await Task.Delay(1);
        }
    }

    public async ValueTask DisposeAsync()
    {
        await Journal.StopAsync(default);
        Journal.Dispose();
        await _services.DisposeAsync();
    }

    private void Tick()
    {
        var now = ++_tick * MicrosecondsPerTick;
        _host.Drain(now);
        if (Owned.IsAuthoritative && _connected < _players)
        {
            var ticket = new Ticket(new PlayerId((ulong)++_connected), 1, DateTimeOffset.MaxValue, Guid.NewGuid(), default, false, "a", "x");
            _simulation.ClientConnected(_connected, ticket, ConnectReason.Join);
        }

        foreach (var player in _simulation.Players.All)
            player.Changed = true;
        _host.Step(DateTimeOffset.UnixEpoch);
        _host.Loop.HandOut();
    }

    private sealed class Host(JournaledServer server) : MemoryServer(server._simulation)
    {
        public override void DrainStorage()
        {
            base.DrainStorage();
            server.Journal.DrainInto(Simulation);
        }

        public override void AppendToJournal(ReadOnlySpan<byte> record) => server.Journal.Add(record);

        public override void Flush() => server.Journal.Wake();

        protected override PlayerLoad Read(LoadPlayer request) =>
            new(request.Connection, request.Player, request.Session, LoadOutcome.Claimed, 1, server.Region, s_place, default);
    }
}
