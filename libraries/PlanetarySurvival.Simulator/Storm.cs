using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// Random faults until a moment at which all of them are over. Any fault may strike at any moment, also during the recovery from another. Each seed draws its
/// own subset of the kinds, their shares and their rate (swarm testing; Groce et al., 2012).
/// </summary>
internal sealed partial class Storm(WholeMesh mesh, long end)
{
    private const long Second = Timeline.Second;
    private const long Millisecond = Timeline.Millisecond;

    /// <summary>How often each kind comes: some storms have none of it, and some little else.</summary>
    private static readonly int[] Shares = [0, 0, 1, 1, 4];

    private static readonly long[] PausesMax = [300 * Millisecond, 900 * Millisecond, 900 * Millisecond, 2 * Second];

    private readonly WholeMesh _mesh = mesh;
    private readonly long _end = end;
    private readonly Timeline _time = mesh.Time;

    /// <summary>Cuts between two game servers that outlast the storm: players must go on nevertheless.</summary>
    public List<(string From, string To)> Partition { get; } = [];

    /// <summary>Starts this seed's own mix of all kinds.</summary>
    public void Swarm(bool withDisasters = true)
    {
        Action[] all =
        [
            KillServer, KillServer, KillSeveral, FailJournal, SlowDisks, Terminate, LimitPlayers, Drain, BreakHandOver, BreakHandOver,
            SuspectFalsely, SuspectFalsely,
            HoldUp, StopLong, Part, CutServers, CutServers, CutServersForGood, BreakLinks, RefuseLinks, CutFromCoordinator, CutFromCoordinators,
            Elect, ElectNobody, LoseLeader, RestartCoordinator, LoseLogs, LoseDatabase, SlowDatabase, Reshape, Reshape,
            CutPlayer, LosePlayer, Relog, Relog, Kick, Ban, ChangeDevice, CutFromDatabase, Teleport, Teleport, Grant, Grant,
            StallTick, PoisonState, DeployBadBuild, Starve, Flap, SetClock, SetSeveralClocks, TeleportIntoOutage, ChangeLink, StallLink,
            .. withDisasters ? new Action[] { LoseDisk, CorruptDisk, LoseMachine, Restore, LoseCloudRegion } : [],
            .. _mesh.Game is null ? [] : new Action[] { CloseRegion, SwitchOffHandler, FailHandler },
        ];
        var shares = all.Distinct().ToDictionary(fault => fault, _ => Shares[_time.Pick(Shares.Length)]);

        // The parts of a region stay together then, so that they can be united again.
        if (_time.Chance(0.5))
            _mesh.Order(new MeshCommand.PauseBalancing(true));
        ChangeLinks();
        Mix(PausesMax[_time.Pick(PausesMax.Length)], [.. all.SelectMany(fault => Enumerable.Repeat(fault, shares[fault]))]);
    }

    /// <summary>Starts a mix of the given kinds.</summary>
    public void Mix(long pauseMax, params Action[] faults) => _time.After(_time.Between(10 * Millisecond, pauseMax), () =>
    {
        if (_time.Now >= _end || faults.Length == 0)
            return;

        faults[_time.Pick(faults.Length)]();
        Mix(pauseMax, faults);
    });

    public void KillServer() => Kill(AnyServer(), losesDisk: false);

    public void KillSeveral()
    {
        var spared = _time.Chance(0.3) ? null : AnyServer();
        foreach (var server in _mesh.Servers.Values.Where(server => server != spared).ToArray())
            Kill(server, losesDisk: false);
    }

    public void LoseDisk() => Kill(AnyServer(), losesDisk: true);

    public void FailJournal() => AnyServer().FailJournal(Lasting(200 * Millisecond, 3 * Second));

    public void CorruptDisk() => _mesh.Corrupt(AnyServer().Name);

    public void Terminate() => Terminate(AnyServer());

    /// <summary>A server is restarted with room for few players, and again with the usual limit when the faults end.</summary>
    public void LimitPlayers()
    {
        var (name, limit) = (AnyServer().Name, 1 + _time.Pick(3));
        if (!_mesh.PlayerLimits.TryAdd(name, limit))
            return;

        _time.Tell($"{name} is set to take {limit} players");
        Terminate(_mesh.Servers[name]);
        _time.At(_end, () =>
        {
            _mesh.PlayerLimits.Remove(name);
            if (_mesh.Servers[name].Simulation.Context.Options.PlayersPerServerMax == limit)
                Terminate(_mesh.Servers[name]);
        });
    }

    public void Drain()
    {
        var server = AnyServer();
        _time.Tell($"{server.Name} wants to be emptied");
        server.Drains = true;
        _time.After(Lasting(200 * Millisecond, 3 * Second), () => server.Drains = false);
    }

    public void HoldUp() => Stop(AnyServer(), Lasting(5 * Millisecond, 900 * Millisecond));

    /// <summary>For longer than the coordinators wait.</summary>
    public void StopLong()
    {
        var server = AnyServer();
        Stop(server, Lasting(2 * Second, 9 * Second));
        if (_mesh.Lacks(Rule.ProofOfDeath))
            _mesh.ReportExit(server);
    }

    /// <summary>For longer than a lease, but not so long that clients disconnect.</summary>
    public void StopUntilReplaced(bool inTick)
    {
        if (inTick)
            AnyServer().StopsInTickFor = 4500 * Millisecond;
        else
            AnyServer().StopsInHeartbeatFor = 4500 * Millisecond;
    }

    public void DivideWithLateCommits()
    {
        SlowDatabase();
        _mesh.Database.MicrosecondsMax = 10 * Millisecond;
        Reshape();
    }

    /// <summary>A replica takes over while the database is down, so only its journal has what it acknowledges. Then all servers crash.</summary>
    public void KillOwnerThenHeir()
    {
        _mesh.Database.Answers = false;
        KillServer();
        _time.After(3 * Second, KillSeveral);
        _time.After(4 * Second, () => _mesh.Database.Answers = true);
    }

    /// <summary>One end of a link crashes while frames are stuck on it.</summary>
    public void CutThenKill()
    {
        var (from, to) = (AnyServer(), AnyServer());
        if (from == to || !_mesh.Map.Regions.Values.All(region => region.BackupSynced))
            return;

        var microseconds = Lasting(Second, 2 * Second);
        _mesh.Network.Cut(from.Name, to.Name, microseconds + 100 * Millisecond);
        _time.After(microseconds, () => Kill(_time.Chance(0.5) ? from : to, losesDisk: false));
    }

    public void CutServers()
    {
        var (one, other) = (AnyServer(), AnyServer());
        if (one != other)
            Cut(one.Name, other.Name, Lasting(5 * Millisecond, 7 * Second));
    }

    public void CutServersForGood()
    {
        var (one, other) = (AnyServer().Name, AnyServer().Name);
        if (one != other && Partition.Count == 0)
            Separate(one, other, bothWays: _time.Chance(0.6));
    }

    /// <summary>As when a send queue overflows: the links of a server end at once, and what is under way is lost.</summary>
    public void BreakLinks() => _mesh.BreakLinks(AnyServer());

    /// <summary>A server reaches the coordinators and no game server.</summary>
    public void RefuseLinks()
    {
        var (server, microseconds) = (AnyServer(), Lasting(Second, 9 * Second));
        foreach (var other in _mesh.Servers.Values.Where(other => other != server))
            _mesh.Network.CutBoth(server.Name, other.Name, microseconds);

        _mesh.BreakLinks(server);
    }

    public void Separate(string one, string other, bool bothWays)
    {
        Partition.AddRange(bothWays ? [(one, other), (other, one)] : [(one, other)]);
        foreach (var (from, to) in Partition)
        {
            _time.Tell($"{from} does not reach {to} any more");
            _mesh.Network.Cut(from, to);
        }
    }

    public void CutFromCoordinator() => Cut(AnyServer().Name, AnyCoordinator().Name, Lasting(5 * Millisecond, 2 * Second));

    public void CutFromCoordinators() => CutFromCoordinators(AnyServer(), Lasting(2 * Second, 9 * Second));

    /// <summary>A server reaches only its clients, so nothing but the clock ends its leases.</summary>
    public void Isolate()
    {
        var server = AnyServer();
        Silence(server, _mesh.Servers.Values, 3 * Second);
        if (_mesh.Database.CutOff.Add(server.Name))
            _time.After(Lasting(3 * Second, 4 * Second), () => _mesh.Database.CutOff.Remove(server.Name));
    }

    public void CutPlayer() => Cut(AnyPlayer().Name, AnyServer().Name, Lasting(50 * Millisecond, 6 * Second));

    public void LosePlayer()
    {
        var player = AnyPlayer();
        _time.Tell($"{player.Name} loses its connections");
        player.LoseEverything(Lasting(100 * Millisecond, 2 * Second));
    }

    public void Relog() =>
        AnyPlayer().LogOut(() => Lasting(Millisecond, _time.Chance(0.5) ? 100 * Millisecond : 1500 * Millisecond), waits: _time.Chance(0.5));

    public void ChangeDevice() => AnyPlayer().ChangeDevice();

    public void Teleport() => _mesh.Teleports.Order(AnyPlayer());

    public void Grant() => _mesh.Mailbox.Send(AnyPlayer());

    public void Kick() => Kick(AnyPlayer());

    public void Ban()
    {
        var player = AnyPlayer();
        player.Gateway.BannedUntil = _time.Now + Lasting(Second, 6 * Second);
        Kick(player);
    }

    public void Elect() => _mesh.Elect(AnyCoordinator().Log.Index);

    public void ElectNobody()
    {
        _time.Tell("nobody is elected for a while");
        _mesh.ElectNobody();
        _time.After(Lasting(100 * Millisecond, 4 * Second), Elect);
    }

    public void RestartCoordinator() => _mesh.RestartCoordinator(AnyCoordinator().Log.Index);

    public void SlowDisks()
    {
        _time.Tell("disks are slow");
        _mesh.DiskMicrosecondsMax = _time.Between(50 * Millisecond, _time.Chance(0.3) ? 5 * Second : 600 * Millisecond);
        _time.After(Lasting(500 * Millisecond, 4 * Second), () => _mesh.DiskMicrosecondsMax = WholeMesh.DiskMicrosecondsUsually);
    }

    public void Reshape()
    {
        _mesh.Reshape();
        _time.After(_time.Between(300 * Millisecond, 1500 * Millisecond), _mesh.Reshape);
    }

    public void LoseLogs() => _mesh.LoseLogs(electAfter: Lasting(100 * Millisecond, 5 * Second));

    // The leader and a game server hear each other, and nobody else: neither knows that the others have gone on without them.
    public void Part()
    {
        var (server, microseconds) = (AnyServer(), Lasting(2 * Second, 9 * Second));
        if (_mesh.Leader is not { } leader)
            return;

        leader.PartedUntil = _time.Now + microseconds;
        foreach (var coordinator in _mesh.Coordinators.Where(coordinator => coordinator != leader))
            _mesh.Network.CutBoth(server.Name, coordinator.Name, microseconds);
        foreach (var other in _mesh.Servers.Values.Where(other => other != server))
        {
            _mesh.Network.CutBoth(other.Name, leader.Name, microseconds);
            _mesh.Network.CutBoth(other.Name, server.Name, microseconds);
        }

        ElectAnother(leader, formerHearsAfter: microseconds);
    }

    public void LoseLeader()
    {
        if (_mesh.Leader is not { } leader)
            return;

        leader.Stop(Lasting(100 * Millisecond, 5 * Second));
        ElectAnother(leader, formerHearsAfter: null);
    }

    public void LoseDatabase()
    {
        if (!_mesh.Database.Answers)
            return;

        _time.Tell("the database is away");
        _mesh.Database.Answers = false;
        _time.After(Lasting(50 * Millisecond, 4 * Second), () =>
        {
            _time.Tell("the database is back");
            _mesh.Database.Answers = true;
        });
    }

    public void SlowDatabase()
    {
        var (database, usual) = (_mesh.Database, _mesh.Database.MicrosecondsMax);
        if (database.AnswersLost > 0)
            return;

        _time.Tell("the database is slow: answers get lost, and commits land after their time-outs");
        (database.MicrosecondsMax, database.AnswersLost, database.LateCommits) = (_time.Between(10 * Millisecond, Second), 0.2, 0.1);
        _time.After(Lasting(200 * Millisecond, 4 * Second), () => (database.MicrosecondsMax, database.AnswersLost, database.LateCommits) = (usual, 0, 0));
    }

    private void ElectAnother(Coordinator leader, long? formerHearsAfter) => _time.After(_time.Between(150 * Millisecond, 700 * Millisecond), () =>
        _mesh.Elect((leader.Log.Index + 1 + _time.Pick(_mesh.Coordinators.Length - 1)) % _mesh.Coordinators.Length, formerHearsAfter));

    private void CutFromCoordinators(GameServerProcess server, long microseconds)
    {
        foreach (var coordinator in _mesh.Coordinators)
            Cut(server.Name, coordinator.Name, microseconds);
    }

    private void Kick(SimulatedPlayer player)
    {
        _time.Tell($"{player.Name} is kicked");
        foreach (var server in _mesh.Servers.Values)
            _time.After(_mesh.Network.Near(), () => server.Do(() => server.Kick(player.Id)));
    }

    private void Terminate(GameServerProcess server)
    {
        server.Terminate();
        if (server.IsAlive)
            _mesh.Restart(server, Lasting(50 * Millisecond, 3 * Second), isReported: true);
    }

    private void Kill(GameServerProcess server, bool losesDisk)
    {
        if (server is { IsAlive: true, DiesInTick: false })
            _mesh.Kill(server, isReported: _time.Chance(0.7), inTick: _time.Chance(0.5), Lasting(50 * Millisecond, 3 * Second), losesDisk);
    }

    // At any time, after a tick whose messages then leave late, or while it waits for an answer of the coordinators.
    private void Stop(GameServerProcess server, long microseconds)
    {
        Action<long>[] ways = [server.Stop, time => server.StopsInTickFor = time, time => server.StopsInHeartbeatFor = time];
        ways[_time.Pick(ways.Length)](microseconds);
    }

    // One way, or both.
    private void Cut(string one, string other, long microseconds)
    {
        _mesh.Network.Cut(one, other, microseconds);
        if (_time.Chance(0.6))
            _mesh.Network.Cut(other, one, microseconds);
    }

    private SimulatedPlayer AnyPlayer() => _mesh.Players[_time.Pick(_mesh.Players.Count)];

    private Coordinator AnyCoordinator() => _mesh.Coordinators[_time.Pick(_mesh.Coordinators.Length)];

    private GameServerProcess AnyServer() => _mesh.Servers.Values.ElementAt(_time.Pick(_mesh.Servers.Count));

    // One fault in ten may last four times as long, so that every time-out of the mesh expires now and then.
    private long Lasting(long least, long most) =>
        Math.Max(Math.Min(_time.Between(least, _time.Chance(0.1) ? 4 * most : most), _end - _time.Now), Millisecond);
}
