using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;

namespace PlanetarySurvival.Benchmarks.Planner;

/// <summary>A mesh whose servers do at once what they are told, and whose players walk from region to region on a wide plain.</summary>
internal sealed class LargeMesh
{
    private const int Crowds = 200;
    private const int SettlingRounds = 100;
    private static readonly TimeSpan Step = TimeSpan.FromMilliseconds(100);
    private readonly Random _random = new(1);
    private readonly Dictionary<RegionId, uint> _players = [];
    private readonly RegionId[] _plain;
    private readonly HashSet<IncarnationId> _silent = [];

    public LargeMesh(int servers, int regions, int players, int regionsPerServer = 64)
    {
        var edge = (int)Math.Ceiling(Math.Sqrt(regions));
        _plain = [.. Enumerable.Range(0, regions).Select(i => new RegionId(0, i % edge, 4, i / edge))];
        Rules = PlanRules.From(new PlanningOptions { SettleFor = TimeSpan.Zero, RegionsMax = regions + 8, MovesPerMinute = 100_000 }, new PlanetOptions());

        RegisteredMillis = PlannerFigures.Millis(() =>
            State = MeshState.Empty.Apply(Enumerable.Range(0, servers).Select(server => Registration(server, regionsPerServer))));
        while (State.Regions.Count < regions)
        {
            Hear();
            FilledMillis += PlannerFigures.Millis(() => Carry(MeshPlanner.Plan(State, Reports, Rules, Now)));
            FillingRounds++;
        }

        Gather(players);
    }

    public MeshState State { get; private set; } = MeshState.Empty;

    public MeshReports Reports { get; } = new(TimeSpan.Zero);

    public PlanRules Rules { get; }

    public TimeSpan Now { get; private set; } = TimeSpan.FromSeconds(10);

    public double RegisteredMillis { get; }

    public double FilledMillis { get; private set; }

    public int FillingRounds { get; private set; }

    /// <summary>Every region gets its backup, and some time passes.</summary>
    public void Settle()
    {
        for (var round = 0; round < SettlingRounds; round++)
        {
            Hear();
            Carry(MeshPlanner.Plan(State, Reports, Rules, Now));
        }
    }

    /// <summary>A twentieth of the players goes to the next region, and every server is heard.</summary>
    public void Walk()
    {
        foreach (var (region, players) in _players.ToArray())
        {
            var next = region.Neighbour(_random.Next(-1, 2), 0, _random.Next(-1, 2));
            if (players < 20 || !State.Regions.ContainsKey(next))
                continue;

            _players[region] -= players / 20;
            _players[next] = _players.GetValueOrDefault(next) + players / 20;
        }

        Hear();
    }

    /// <summary>One more server is dead.</summary>
    public void Kill(int server)
    {
        State = State.Apply(Death(server));
        Hear();
    }

    public MeshCommand Death(int server) => new MeshCommand.DeclareDead(Incarnation(server), default);

    /// <summary>The last servers are not heard any more, long enough to be suspected.</summary>
    public void Silence(int servers)
    {
        _silent.UnionWith(State.Servers.Values.TakeLast(servers).Select(server => server.Incarnation));
        Now += LeaseRules.LeaseMax * PlanRules.SuspectAfterLeases;
        Hear();
    }

    /// <summary>Applies a plan, opens what is closed, and lets owners hand over what moves.</summary>
    public void Carry(IReadOnlyList<MeshCommand> plan)
    {
        State = State.Apply(plan);
        State = State.Apply(State.Regions.Values.Where(region => !region.Open).Select(region => new MeshCommand.Open(region.Id, region.Epoch)).ToArray());
        State = State.Apply(State.Regions.Values.Where(region => region is { Moving: true, OwnerGone: false }).Select(region =>
            new MeshCommand.Release(region.Owner.Incarnation, [new RegionEpochPair(region.Id, region.Epoch)], Leaving: false, default)).ToArray());
    }

    private void Gather(int players)
    {
        for (var crowd = 0; crowd < Crowds; crowd++)
        {
            var centre = _plain[_random.Next(_plain.Length)];
            for (var i = 0; i < players / Crowds; i++)
            {
                var region = centre.Neighbour(_random.Next(-2, 3), 0, _random.Next(-2, 3));
                region = State.Regions.ContainsKey(region) ? region : centre;
                _players[region] = _players.GetValueOrDefault(region) + 1;
            }
        }
    }

    private void Hear()
    {
        Now += Step;
        var owned = State.Regions.Values.ToLookup(region => region.Owner.Incarnation);
        foreach (var (index, server) in State.Servers.Values.Index())
        {
            if (server.State == ServerState.Dead || _silent.Contains(server.Incarnation))
                continue;

            var held = owned[server.Incarnation].Select(region => new HeldReport(
                region.Id, region.Epoch, _players.GetValueOrDefault(region.Id), region.Backup?.Incarnation ?? default)).ToArray();
            var players = (uint)held.Sum(region => region.Players);
            Reports.Observe(new ServerReport(
                server.Incarnation, Now, new ReportedLoad(players, 2, 0.5, 500), default, [.. held], Wanted(index), [], Draining: false));
        }
    }

    // Together the servers want the whole plain.
    private System.Collections.Immutable.ImmutableArray<RegionId> Wanted(int server) =>
        [.. _plain.Skip(server * _plain.Length / State.Servers.Count).Take(_plain.Length / State.Servers.Count + 1)];

    private static MeshCommand Registration(int server, int regionsMax) => new MeshCommand.Register(
        new Holder($"game-server-{server}", Incarnation(server)), new ServerAddresses("127.0.0.1", 7777, "https://127.0.0.1:9190", "http://127.0.0.1:8180"),
        PlayersMax: 200, (uint)regionsMax, default);

    private static IncarnationId Incarnation(int server) => new(new Guid(server + 1, 1, 1, [1, 1, 1, 1, 1, 1, 1, 1]));
}
