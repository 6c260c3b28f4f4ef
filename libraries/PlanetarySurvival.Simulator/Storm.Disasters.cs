using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulator;

/// <summary>Disasters: as single faults of a swarm, and as whole storms in which no forfeit is allowed.</summary>
internal sealed partial class Storm
{
    private const long GivingWayMax = 10 * Second;

    private bool _hasGoneBack;

    /// <summary>Together with other faults, that can need a forfeit.</summary>
    public void LoseMachine()
    {
        if (_mesh.MachinesLeft <= 2)
            return;

        _mesh.ForfeitsLostMachines = true;
        _mesh.LoseMachine(AnyServer().Name);
    }

    public void CutFromDatabase()
    {
        var name = _time.Chance(0.7) ? AnyServer().Name : AnyCoordinator().Name;
        if (!_mesh.Database.CutOff.Add(name))
            return;

        _time.Tell($"{name} does not reach the database");
        _time.After(Lasting(200 * Millisecond, 9 * Second), () => _mesh.Database.CutOff.Remove(name));
    }

    /// <summary>The backup is made now and restored a little later, under whatever map there is by then. Once in a storm.</summary>
    public void Restore() => Restore(_mesh.Database.Snapshot);

    /// <summary>The backup is from before any region had an owner, so it has no fences.</summary>
    public void RestoreFirstBackup() => Restore(() => _mesh.FirstBackup!);

    public void LoseCloudRegion()
    {
        if (_hasGoneBack || _end - _time.Now < Second)
            return;

        _hasGoneBack = true;
        _mesh.LoseCloudRegion();
    }

    /// <summary>The backup catches an open transfer, and its source is split before the restore.</summary>
    public void RestoreAfterSplit()
    {
        if (_mesh.Matter.SavedTransfers().FirstOrDefault(transfer => transfer.Id.Source.Level == 0) is not { } open)
        {
            if (_end - _time.Now > 3 * Second)
                _time.After(10 * Millisecond, RestoreAfterSplit);
            return;
        }

        var backup = _mesh.Database.Snapshot();
        Split();
        _time.After(2 * Second, () =>
        {
            if (!_mesh.Map.Regions.ContainsKey(open.Id.Source))
                _mesh.Count("restores of a transfer under a later map");
            _mesh.Restore(backup);
        });

        void Split()
        {
            if (_mesh.Map.Regions.GetValueOrDefault(open.Id.Source) is not { } source || _mesh.Figures.ContainsKey("restores"))
                return;

            _mesh.Order(new MeshCommand.Divide(source.Id, source.Epoch));
            _time.After(Second, Split);
        }
    }

    /// <summary>One machine or one zone is lost for good while servers are drained and restarted, and regions split.</summary>
    public void LoseDuringRoutineMoves(int zones)
    {
        // A stopping server that is the only replica must outlast a failover.
        _mesh.DrainingMax = (long)new MeshOptions().DrainingMax.TotalMicroseconds;
        var isAimed = _time.Chance(0.5);
        Mix(1500 * Millisecond, Reshape, Reshape, OneByOne(Drain), OneByOne(Terminate));
        _time.After(_time.Between(2 * Second, _end - _time.Now), Lose);

        // An aimed loss waits for the worst moment: a region with players has no replica in sync, or is getting another.
        void Lose()
        {
            var exposed = _mesh.Owned.FirstOrDefault(region => region is { IsAuthoritative: true, Players.Count: > 0 } &&
                (!region.View.IsReplicaSynced || region.ReplicaChange is not null));
            if (isAimed && exposed is null && _end - _time.Now > 100 * Millisecond)
            {
                _time.After(5 * Millisecond, Lose);
                return;
            }

            var name = exposed?.View.Owner ?? AnyServer().Name;
            if (zones > 0)
                _mesh.LoseZone(Enumerable.Range(0, zones).First(zone => _mesh.ZoneOf(name) == $"zone-{zone}"));
            else
                _mesh.LoseMachine(name);
        }
    }

    /// <summary>
    /// The database fails over to a standby that lacks up to two seconds, while players log in and out. In some seeds regions migrate and split meanwhile,
    /// the promotion takes a while, or a game server crashes together with the primary. Every region has a replica: the loss of an owner
    /// without one can take writes with it that only the primary had.
    /// </summary>
    public void FailOverToLaggingStandby()
    {
        _mesh.EvictsAnyChunk = false;
        Mix(_time.Chance(0.5) ? Second : 3 * Second, Relog);
        Mix(2 * Second, [.. new Action[] { OneByOne(Drain), Reshape }.Where(_ => _time.Chance(0.5))]);
        _time.After(_time.Between(Second, 3 * Second), () =>
        {
            var standby = _mesh.Database.Snapshot();
            _time.After(_time.Between(100 * Millisecond, 2 * Second), () =>
            {
                _mesh.FailOver(standby);
                if (_time.Chance(0.5))
                    LoseDatabase();
                if (_time.Chance(0.5))
                    KillServer();
            });
        });
    }

    /// <summary>The leader or a game server loses the database until the storm ends, and must have given way after ten seconds.</summary>
    public void CutOneFromDatabase(bool isLeader)
    {
        Mix(Second, Relog);
        var name = isLeader ? _mesh.Leader!.Name : _mesh.Map.Regions.Values.ElementAt(_time.Pick(4)).Owner.Server;
        _time.Tell($"{name} does not reach the database");
        _mesh.Database.CutOff.Add(name);
        _time.At(_end, () => _mesh.Database.CutOff.Remove(name));
        _time.After(GivingWayMax, () =>
        {
            if (_mesh.Leader?.Name == name || _mesh.Map.Regions.Values.Any(region => region.Owner.Server == name))
                _mesh.Observer.Fail($"D1: {name} has not given way");
        });
    }

    private void Restore(Func<Action> backUp)
    {
        if (_hasGoneBack || _end - _time.Now < Second)
            return;

        _hasGoneBack = true;
        var backup = backUp();
        _time.After(Math.Min(Lasting(100 * Millisecond, 3 * Second), _end - _time.Now - 500 * Millisecond), () => _mesh.Restore(backup));
    }

    /// <summary>As in a rolling upgrade, the fault strikes only while all servers are ready.</summary>
    private Action OneByOne(Action fault) => () =>
    {
        if (_mesh.Servers.Values.All(server => server is { IsAlive: true, IsTerminating: false, Drains: false }) &&
            _mesh.Map.Servers.Values.Count(server => server.State == ServerState.Ready) == _mesh.Servers.Count)
            fault();
    };
}
