using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.Simulation.Transfers;

namespace PlanetarySurvival.Simulator;

// Faults that leave the machine running.
internal sealed partial class Storm
{
    /// <summary>A second of tolerance, and what a clock that is a tenth off drifts without a majority.</summary>
    private static readonly TimeSpan DateErrorMax = TimeSpan.FromSeconds(5);

    private bool _hasPoisoned;
    private bool _hasSlowServer;
    private bool _hasSetSeveralClocks;

    public void StallTick() => AnyServer().StallTick(Lasting(100 * Millisecond, 6 * Second));

    /// <summary>Once in a storm. When that ends, the bug is fixed.</summary>
    public void PoisonState()
    {
        if (_hasPoisoned)
            return;

        _hasPoisoned = true;
        var part = _time.Chance(0.5) ? new WorldPart(Player: AnyPlayer().Id) : new WorldPart(ThinWorld.Regions[_time.Pick(4)]);
        _mesh.Poison = new Poison(part, (FaultKind)_time.Pick(3), Stage: 5 + _time.Pick(24));
        _time.Tell($"the {part.Kind} {part.Name} is poisoned");
        _time.At(_end, () => _mesh.Poison = null);
    }

    /// <summary>Some servers get a build whose tick ends at any player. Once in a storm, and it is rolled back when that ends.</summary>
    public void DeployBadBuild()
    {
        if (_hasPoisoned)
            return;

        _hasPoisoned = true;
        var bug = new Poison(Part: null, (FaultKind)_time.Pick(3), Stage: 5 + _time.Pick(24));
        var share = _time.Chance(0.3) ? 1 : 0.4;
        foreach (var server in _mesh.Servers.Values.Where(_ => _time.Chance(share)).ToArray())
        {
            _time.Tell($"{server.Name} gets a bad build");
            _mesh.BadBuilds[server.Name] = bug;
            Terminate(server);
        }

        _time.At(_end, () =>
        {
            _mesh.BadBuilds.Clear();
            _mesh.Servers.Values.Where(server => server.Bug is not null).ToList().ForEach(Terminate);
        });
    }

    /// <summary>Too briefly for a failover, but most of the time.</summary>
    public void Starve() =>
        StopAgainAndAgain(_time.Between(100 * Millisecond, 600 * Millisecond), _time.Between(50 * Millisecond, 300 * Millisecond));

    public void Flap() => StopAgainAndAgain(_time.Between(1500 * Millisecond, 3 * Second), _time.Between(500 * Millisecond, 2 * Second));

    /// <summary>On one machine at a time, by seconds or by years. The servers that knew the time must keep it.</summary>
    public void SetClock()
    {
        if (_time.DateErrors.Count > 0 || _hasSetSeveralClocks)
            return;

        var name = _time.Chance(0.7) ? AnyServer().Name : AnyCoordinator().Name;
        var witnesses = _mesh.Servers.Values.Where(server => server.MeshTime.AgreedTime != 0 && ErrorOf(server).TotalSeconds < 1).ToArray();
        _time.DateErrors[name] = AnyDateError(smallest: 1);
        _time.Tell($"the clock of {name} is set off by {_time.DateErrors[name]}");
        _mesh.Count("wrong clocks");
        _time.After(Lasting(Second, 8 * Second), () =>
        {
            foreach (var server in witnesses.Where(server => server.IsAlive && ErrorOf(server) > DateErrorMax))
                _mesh.Observer.Fail($"F4: the time of {server.Name} is {ErrorOf(server)} off");
            _time.DateErrors.Clear();
        });
    }

    /// <summary>Most or all machines, the database included, jump together by minutes or more. Once in a storm.</summary>
    public void SetSeveralClocks()
    {
        if (_time.DateErrors.Count > 0 || _hasSetSeveralClocks)
            return;

        _hasSetSeveralClocks = true;
        var error = AnyDateError(smallest: 3);
        var share = _time.Chance(0.5) ? 1 : 0.7;
        string[] machines = [.. _mesh.Servers.Keys, .. _mesh.Coordinators.Select(coordinator => coordinator.Name), Database.Name];
        foreach (var name in machines.Where(_ => _time.Chance(share)))
            _time.DateErrors[name] = error;
        _time.Tell($"the clocks of {string.Join(", ", _time.DateErrors.Keys)} are set off by {error}");
        _mesh.Count("jumps of several clocks");
        _time.After(Lasting(2 * Second, 8 * Second), _time.DateErrors.Clear);
    }

    /// <summary>The database is gone from the moment at which a server has read the order.</summary>
    public void TeleportIntoOutage()
    {
        var player = AnyPlayer();
        _mesh.Teleports.Order(player);
        Await();

        void Await()
        {
            if (player.Server?.Simulation.Players.Find(player.Id)?.Crossing.Teleport is not null)
                LoseDatabase();
            else if (_time.Now < _end - Second && _mesh.Teleports.Open.Any(order => order.Player == player.Id))
                _time.After(50 * Millisecond, Await);
        }
    }

    private void StopAgainAndAgain(long stopsFor, long runsFor)
    {
        if (_hasSlowServer)
            return;

        _hasSlowServer = true;
        var name = AnyServer().Name;
        for (var at = _time.Now; at + stopsFor < _end; at += stopsFor + runsFor)
            _time.At(at, () => _mesh.Servers[name].Stop(stopsFor));
    }

    private TimeSpan AnyDateError(int smallest) =>
        TimeSpan.FromSeconds(Math.Pow(8, smallest + _time.Pick(10 - smallest)) * (_time.Chance(0.5) ? 1 : -1));

    private TimeSpan ErrorOf(GameServerProcess server) => (server.MeshTime.GetUtcNow() - _time.Date).Duration();
}
