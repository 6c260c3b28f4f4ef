using PlanetarySurvival.Benchmarks.Planner;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Benchmarks.Scale;

/// <summary>
/// Tick time of one server without players as the mesh around it grows. The coordinator's planner distributes the regions. One region of the server has
/// 10,000 edited chunks and 1,000 sleeping item drops along a border to another server. Peers are linked but send nothing.
/// </summary>
internal sealed class ScaleFigures
{
    private const int Chunks = 10_000;
    private const int Drops = 1_000;
    private const long MicrosecondsPerTick = 11_111;
    private const string Self = "game-server-0";

    private static readonly byte[] OneBlock = [1, 1, 0, 0, 0, 1, 0, 0, 0x1E, 0xF0, 1, 0];

    private readonly Simulation.Simulation _simulation;
    private readonly ServerView[] _servers;
    private readonly RegionView[] _regions;
    private readonly RegionView[] _owned;
    private readonly RegionId _busy;
    private ulong _revision;
    private long _tick;

    private ScaleFigures(int servers, int regions)
    {
        var mesh = new LargeMesh(servers, regions, players: 0, regionsPerServer: regions);
        mesh.Settle();
        _servers = [.. mesh.State.Servers.Values.Select(server => new ServerView(server.Name, server.Incarnation.Value, true, true, "", 1, ""))];
        _regions =
        [
            .. mesh.State.Regions.Values.Select(region => new RegionView(
                region.Id, region.Epoch, region.Owner.Server, region.Owner.Incarnation.Value, region.Backup?.Server,
                region.Backup?.Incarnation.Value ?? default, BackupSynced: false, Open: true, Moving: false)),
        ];
        _owned = Array.FindAll(_regions, region => region.Owner == Self);
        var map = NextMap();
        _busy = _owned.First(region => map.Region(region.Region.Neighbour(-1, 0, 0)) is { Owner: not Self }).Region;
        _simulation = new Simulation.Simulation(Self, _owned[0].OwnerIncarnation, new Planet(20261123, 8000), new SimulationOptions(), new TerrainOptions());
    }

    public static int Run()
    {
        // Once without output, so that the rest runs compiled code.
        new ScaleFigures(10, 500).Measure();
        Console.WriteLine("milliseconds of thread time; a tick has 11");
        Console.WriteLine("servers  regions  owned  links   worst tick while opening   median tick   worst tick   with a far map change");
        foreach (var (servers, regions) in new[] { (3, 24), (10, 500), (100, 20_000), (1000, 20_000) })
            Console.WriteLine(new ScaleFigures(servers, regions).Measure());
        return 0;
    }

    private string Measure()
    {
        var map = NextMap();
        var linked = LinkPlan.PeersOf(map, Self);
        foreach (var server in _servers.Where(server => linked.Contains(server.Name)))
            _simulation.PeerUp(server.Name, server.Incarnation);

        var opening = Enumerable.Range(0, 180).Max(tick => Tick(tick == 0 ? map : null));
        if (_simulation.Status.Regions.Count(region => region.Acting) != _owned.Length)
            throw new InvalidOperationException("Not all regions have opened.");

        var steady = Enumerable.Range(0, 900).Select(_ => Tick(null)).Order().ToArray();
        var far = Array.FindLastIndex(_regions, region => region.Owner != Self && region.Backup != Self);
        var changed = Enumerable.Range(0, 20).Max(_ =>
        {
            _regions[far] = _regions[far] with { Epoch = _regions[far].Epoch + 1 };
            return Tick(NextMap());
        });
        return FormattableString.Invariant(
            $"{_servers.Length,7}  {_regions.Length,7}  {_owned.Length,5}  {linked.Count,5}   {opening,24:0.0}   {steady[steady.Length / 2],11:0.00}   ") +
            FormattableString.Invariant($"{steady[^1],10:0.0}   {changed,21:0.0}");
    }

    private MeshView NextMap() => new(++_revision, _servers, _regions);

    // As in the server, a tick includes the answers that have arrived since the last one.
    private double Tick(MeshView? map)
    {
        var now = ++_tick * MicrosecondsPerTick;
        var loads = _simulation.Output.Requests.OfType<LoadRegion>().Select(Rows).ToArray();
        var saves = _simulation.Output.Requests.OfType<SaveRegion>().ToArray();
        _simulation.Output.Clear();

        var start = ThreadClock.Nanos;
        if (map is not null)
            _simulation.MapChanged(map);
        foreach (var region in _tick % 9 == 1 ? _owned : [])
            _simulation.LeaseAnswered(new LeaseGrant(region.Region, region.Epoch, LeaseAnswer.Granted, now));
        foreach (var load in loads)
            _simulation.RegionLoaded(load);
        foreach (var save in saves)
            _simulation.RegionSaved(new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Committed, []));
        _simulation.Step(now, DateTimeOffset.UnixEpoch);
        return (ThreadClock.Nanos - start) / 1e6;
    }

    private RegionLoad Rows(LoadRegion load)
    {
        var isBusy = load.Region == _busy;
        return new RegionLoad(
            load.Region, load.Epoch, SaveOutcome.Committed, IsNew: false, [.. Enumerable.Range(0, isBusy ? Chunks : 0).Select(Chunk)],
            [.. Enumerable.Range(0, isBusy ? Drops : 0).Select(Drop)]);
    }

    // A slab that is five chunks thick, along the region's lower x face.
    private ChunkEdits Chunk(int i)
    {
        const long edge = ChunkId.EdgeMetres * WorldPosition.UnitsPerMetre;
        return new ChunkEdits(ChunkId.At(_busy.Origin.Offset(i % 5 * edge, i / 500 * edge, i / 5 % 100 * edge)), 1, OneBlock);
    }

    private EntitySave Drop(int i)
    {
        const long metre = WorldPosition.UnitsPerMetre;
        var drop = EntityRecord.AtRest(new BodyId((ulong)i + 1), Material.Stone, 64, _busy.Origin.Offset(10 * metre, 500 * metre, (i + 200) * metre));
        var row = new byte[EntityFormat.SizeMax];
        var writer = new WireWriter(row);
        (drop with { Body = drop.Body with { IsAsleep = true } }).Write(ref writer);
        return new EntitySave(drop.Body.Id.Value, row[..writer.Length], RegionId.At(drop.Body.Place, RegionId.LevelMax));
    }
}
