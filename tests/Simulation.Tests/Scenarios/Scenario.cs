using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>
/// Steps the simulator tick by tick for a directed test. The eight regions at the pole are dealt out in turn, and balancing is paused.
/// </summary>
internal sealed partial class Scenario : Script
{
    private readonly WholeMesh _mesh;
    private readonly List<(uint Tick, Action Action)> _later = [];
    private readonly long _beganAt;

    public Scenario(
        int servers, int seed, bool hasDisks = false, int? editedChunksKept = null, SimulationOptions? options = null,
        PlanningOptions? planning = null, MeshSimulator? game = null, Planet? planet = null)
        : base(hasDisks, editedChunksKept is { } kept ? new TerrainOptions { EditedChunksKept = kept } : new TerrainOptions())
    {
        Options = options ?? Options;
        Planning = planning ?? Planning;
        Planet = planet ?? Planet;
        _mesh = new WholeMesh(seed, servers: 0, lease: TimeSpan.FromSeconds(3), script: this, game: game);
        _mesh.RunFor(100 * Timeline.Millisecond);
        _beganAt = _mesh.Time.Now;
        At = $"seed {seed}";
        DatabaseTicksMax = 3;
        DiskTicksMax = 2;
        for (var i = 0; i < servers; i++)
            Start($"game-server-{i}");

        Holder[] holders = [.. Servers.Values.Select(server => new Holder(server.Name, new IncarnationId(server.Incarnation)))];
        var top = Planet.RadiusMetres / 2000;
        var regions = from x in new[] { -1, 0 } from y in new[] { top - 1, top } from z in new[] { -1, 0 } select new RegionId(0, x, y, z);
        _mesh.Log.Impose(
        [
            new MeshCommand.PauseBalancing(true),
            .. holders.Select(holder => new MeshCommand.Register(holder, new("127.0.0.1", 7777, "", ""), 0, 0, default)),
            .. regions.SelectMany((region, i) => new MeshCommand[]
            {
                new MeshCommand.Activate(region, holders[i % servers].Incarnation),
                new MeshCommand.SetBackup(region, 1, holders[(i + 1) % servers].Incarnation),
                new MeshCommand.Open(region, 1),
            }),
        ]);
    }

    public Dictionary<string, GameServerProcess> Servers => _mesh.Servers;

    public List<ScriptedPlayer> Clients { get; } = [];

    public WholeMesh Mesh => _mesh;

    public Database Database => _mesh.Database;

    public TeleportOrders Teleports => _mesh.Teleports;

    public uint Tick { get; private set; }

    public string At { get => $"{field}, tick {Tick}"; }

    /// <inheritdoc cref="Timeline.Date"/>
    public DateTimeOffset Time { get => _mesh.Time.Date; set => _mesh.Time.Date = value; }

    public int DatabaseTicksMax { set => Database.FailureMicrosecondsMax = Database.MicrosecondsMax = value * TickLength / 2; }

    public int DiskTicksMax { set => _mesh.DiskMicrosecondsMax = value * TickLength - Timeline.Millisecond; }

    public int TransfersBetweenServers => _mesh.Observer.Transfers;

    /// <summary>Regions that opened with what a journal had.</summary>
    public int Replays => _mesh.Figures.GetValueOrDefault("journal replays");

    /// <summary>The committed map.</summary>
    public IEnumerable<RegionView> Regions => _mesh.Map.Regions.Values.Select(region => new RegionView(
        region.Id, region.Epoch, region.Owner.Server, region.Owner.Incarnation.Value, region.Backup?.Server,
        region.Backup?.Incarnation.Value ?? default, region.BackupSynced, region.Open, region.Intent == RegionIntent.Move)
    { IsSplitting = region.Intent == RegionIntent.Split, IsMerging = region.Intent == RegionIntent.Merge });

    public RegionView? RegionAt(WorldPosition place) => Regions.FirstOrDefault(region => region.Region.Contains(place));

    public SimulatedDisk DiskOf(string server) => _mesh.DiskOf(server);

    public ScriptedPlayer Join(ulong id)
    {
        var client = new ScriptedPlayer(this, _mesh, id);
        var place = Planet.SpawnPlace(client.Id);
        if (Database.Find(client.Id) is null)
            Database.Add(client.Id, new Database.PlayerRow(0, 0, RegionId.At(place, RegionId.LevelMax), place, default));
        Clients.Add(client);
        return client;
    }

    public void Start(string name) => _mesh.Start(name);

    /// <summary>Its clients and peers notice at once, and the coordinators soon after.</summary>
    public void Kill(string name)
    {
        var dead = Servers[name];
        dead.Die();
        _mesh.BreakLinks(dead);
        Clients.FindAll(client => client.Server == dead).ForEach(client => client.LoseServer());
        After(5 + (int)(Tick % 15), () => _mesh.Log.Impose(new MeshCommand.DeclareDead(new IncarnationId(dead.Incarnation), default)));
    }

    public void RestartAfter(TimeSpan downtime, Action? meanwhile = null)
    {
        var names = Servers.Keys.ToList();
        names.ForEach(Kill);
        Array.ForEach(Mesh.Coordinators, coordinator => coordinator.Die());
        Run(ProtocolLimits.TickRate);
        Time += downtime;
        meanwhile?.Invoke();
        Array.ForEach([0, 1, 2], Mesh.RestartCoordinator);
        names.ForEach(Start);
    }

    public void Cut(string a, string b, int ticks)
    {
        _mesh.Network.Cut(a, b, ticks * TickLength);
        _mesh.Network.Cut(b, a, ticks * TickLength);
        Servers[a].LinkTo(b)?.Break();
    }

    /// <summary>The servers stop reporting peers that they cannot reach, so the coordinators replace no replica for that.</summary>
    public void KeepReplicas() => _mesh.HidesBrokenLinks = true;

    public void Move(RegionId region) => _mesh.Log.Impose(new MeshCommand.Move(region, EpochOf(region)));

    public void Divide(RegionId region) => _mesh.Log.Impose(new MeshCommand.Divide(region, EpochOf(region)));

    /// <summary>False unless the eight parts have one owner and one replica.</summary>
    public bool TryUnite(RegionId region)
    {
        _mesh.Log.Impose(new MeshCommand.Unite(region, EpochOf(region)));
        return Regions.Any(part => part.Region.Parent == region && part.IsMerging);
    }

    /// <summary>The coordinators lose their logs (rule L7).</summary>
    public void BeginAnew()
    {
        _mesh.LoseLogs(electAfter: TickLength);
        _mesh.Log.Impose(new MeshCommand.PauseBalancing(true));
    }

    /// <summary>Evicts edited chunks, by default all, although players are near them.</summary>
    public void EvictTerrain(Func<ChunkId, bool>? isChosen = null)
    {
        foreach (var server in Servers.Values.Where(server => server.IsAlive))
            server.Simulation.Terrain.Chunks.Where(isChosen ?? (_ => true)).ToList().ForEach(server.Simulation.Paging.Evict);
    }

    public void After(int ticks, Action action) => _later.Add((Tick + (uint)Math.Max(1, ticks), action));

    /// <summary>Each tick ends just after the servers have run, before any of their messages has arrived.</summary>
    public void Run(int ticks, Action? eachTick = null)
    {
        for (var i = 0; i < ticks; i++)
        {
            eachTick?.Invoke();
            Tick++;
            _later.FindAll(later => later.Tick == Tick).ForEach(later => later.Action());
            _mesh.RunFor(_beganAt + (Tick - 1) * Timeline.Second / ProtocolLimits.TickRate + 20 - _mesh.Time.Now);
            Clients.ForEach(client => client.Step());
            Assert.True(_mesh.Observer.Violation is null, $"{At}: {_mesh.Observer.Violation}");

            // Invariant I2. A server whose tick stood still acts on nothing until its next tick has checked the leases.
            Assert.Distinct(Servers.Values.Where(server => server is { IsRunning: true, HasSkippedTick: false })
                .SelectMany(server => server.Simulation.Authorities()));
        }
    }

    public void RunUntil(Func<bool> condition)
    {
        for (var left = 60 * ProtocolLimits.TickRate; !condition(); left--)
        {
            Assert.True(left > 0, At);
            Run(1);
        }
    }

    private ulong EpochOf(RegionId space) => Regions.Where(view => view.Region.Overlaps(space)).Max(view => view.Epoch);
}
