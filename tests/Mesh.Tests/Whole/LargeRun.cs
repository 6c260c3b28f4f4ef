using PlanetarySurvival.Bots.Motion;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>
/// A populated mesh in three zones goes through a crowd, a rolling update and the loss of a zone, and reports what its servers use in each phase.
/// Players live in settlements of 20, of which every second lies on a region boundary.
/// </summary>
internal sealed class LargeRun(int players, int servers, Action<string> report)
{
    private const int SettlementPlayers = 20;
    private const long Second = Timeline.Second;

    private readonly WholeMesh _mesh = new(seed: 2, servers: servers, zones: 3, isMeasured: true) { DrainingMax = 8 * Second };

    // Apart from the mesh's randomness, so that runs of two sizes begin with the same settlements. Their layout decides how often they save.
    private readonly Random _places = new(2);

    /// <summary>What each phase cost, by its name.</summary>
    public Dictionary<string, PhaseCost> Costs { get; } = [];

    /// <summary>Null, or what went wrong.</summary>
    public string? Run()
    {
        _mesh.Network.HasSpikes = false;
        report($"{players} players on {servers} servers\n{PhaseCost.Heading}");
        Populate();

        // Settlers walk in circles of up to 45 s, and cause saves when they cross a boundary. The phase covers a whole circle.
        Measure("settlements", () => _mesh.RunFor(45 * Second));
        Gather();
        Measure("crowd", () => _mesh.RunFor(5 * Second));
        Measure("rolling update", Update);
        Measure("loss of a zone", LoseZone);
        return _mesh.Finish();
    }

    /// <summary>The same with all players in one square, whose middle is so far along both axes from the corner of four regions.</summary>
    public string? RunCrowd(double metres)
    {
        _mesh.Network.HasSpikes = false;
        report($"{players} players in one place, {metres} m from a corner\n{PhaseCost.Heading}");
        _mesh.RunFor(2 * Second);
        while (_mesh.Players.Count < players)
        {
            Join(Near(metres, metres, 50), _mesh.Players.Count % 10 == 0 ? Role.Gatherer : Role.Settler);
            _mesh.RunFor(Second / 200);
        }

        Recover("the players do not all get in");
        _mesh.RunFor(3 * Second);
        Measure("crowd", () => _mesh.RunFor(5 * Second));
        Measure("rolling update", Update);
        Measure("death of a server", KillBusiest);
        return _mesh.Finish();
    }

    /// <summary>The middles of 2 km squares, outwards from the pole. Every second is moved to the edge of its square.</summary>
    private static IEnumerable<(double X, double Z)> Settlements() =>
        (from x in Enumerable.Range(-4, 8) from z in Enumerable.Range(-4, 8) select (X: 2000.0 * x + 1000, Z: 2000.0 * z + 1000))
        .OrderBy(square => square.X * square.X + square.Z * square.Z).Select((square, i) => (square.X + i % 2 * 1000, square.Z));

    // Beyond 7 km the squares would leave the upper half of the planet, so they are bent around it.
    private WorldPosition Near(double x, double z, double metres)
    {
        (x, z) = (x + metres * (2 * _places.NextDouble() - 1), z + metres * (2 * _places.NextDouble() - 1));
        var height = Math.Sqrt(Math.Max((double)ThinWorld.RadiusMetres * ThinWorld.RadiusMetres - x * x - z * z, 1e6));
        return ThinWorld.Planet.Surface(WorldPosition.FromMetres(x, height, z));
    }

    // One settlement after the other, so that the planner knows the load when it places the next.
    private void Populate()
    {
        _mesh.RunFor(2 * Second);
        foreach (var (x, z) in Settlements().Take(players / SettlementPlayers))
        {
            for (var i = 0; i < SettlementPlayers; i++)
                Join(Near(x, z, 30), Role.Settler);
            _mesh.RunFor(Second / 2);
        }

        Recover("the players do not all get in");
        _mesh.RunFor(3 * Second);
    }

    private void Join(WorldPosition place, Role role)
    {
        var player = _mesh.Join((ulong)_mesh.Players.Count + 1, role, place);
        var motion = new TrackedMotion(player.Id.Value);
        player.Motion = speed => motion.Next(speed);
    }

    // A fifth of all players, within sight of each other, where four regions meet.
    private void Gather()
    {
        foreach (var player in _mesh.Players.Where(player => player.Id.Value % 5 == 1))
        {
            _mesh.Teleports.Order(player, Near(0, 0, 50));
            _mesh.RunFor(25 * Second / players);
        }

        Recover("the crowd does not gather");
    }

    // As a StatefulSet does it: the next server stops when the previous one is back. At the end the planner spreads the load again.
    private void Update()
    {
        foreach (var name in _mesh.Servers.Keys.Reverse().ToArray())
        {
            var old = _mesh.Servers[name];
            old.Terminate();
            _mesh.Restart(old, Second / 2, isReported: true);
            _mesh.RunUntil(20 * Second, () => _mesh.Servers[name] is var next && next != old && next.Map.Server(name)?.Incarnation == next.Incarnation
                ? [] : [name], "a server does not restart");
        }

        _mesh.RunFor(6 * Second);
        Recover("the rolling update does not end");
    }

    private void KillBusiest()
    {
        _mesh.Kill(_mesh.Servers.Values.MaxBy(server => server.Status.Players)!, isReported: true, inTick: true, restartAfter: 2 * Second);
        _mesh.RunFor(5 * Second);
        Recover("the death of a server is not repaired");
    }

    private void LoseZone()
    {
        _mesh.LoseZone(0);
        _mesh.RunFor(5 * Second);
        Recover("the loss of a zone is not repaired");
    }

    private void Recover(string complaint) => _mesh.RunUntil(30 * Second, _mesh.Troubles, complaint);

    private void Measure(string phase, Action run)
    {
        var (began, revision, pauses) = (_mesh.Time.Now, _mesh.Map.Revision, _mesh.Observer.Pauses.Count);
        foreach (var usage in _mesh.Usage.Values)
            usage.Clear();
        run();
        if (_mesh.Observer.Violation is not null)
            return;

        var live = _mesh.Servers.Values.Where(server => server.IsAlive).ToArray();
        Costs[phase] = new PhaseCost(
            (_mesh.Time.Now - began) / (double)Second, players, _mesh.Map.Regions.Count, _mesh.Map.Revision - revision, [.. _mesh.Observer.Pauses.Skip(pauses)],
            [.. live.Select(server => (server.Status.Players, LinkPlan.PeersOf(server.Map, server.Name).Count, _mesh.Usage[server.Name]))]);
        report(Costs[phase].Row(phase));
    }
}
