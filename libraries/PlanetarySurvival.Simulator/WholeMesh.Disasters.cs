using System.Globalization;
using PlanetarySurvival.Simulation.Ownership;

namespace PlanetarySurvival.Simulator;

/// <summary>Machines that never return, and databases that go back in time.</summary>
internal sealed partial class WholeMesh
{
    /// <summary>Messages of dead processes arrive within this time.</summary>
    private const long Quiet = 400 * Timeline.Millisecond;

    /// <summary>Transactions of dead processes are committed within this time.</summary>
    private const long LastCommit = 3100 * Timeline.Millisecond;

    /// <summary>Two seconds until a probe finds the loss, and the time of the rewrite.</summary>
    private const long Repair = 3 * Timeline.Second;

    private readonly int _zones;
    private readonly HashSet<string> _gone = [];
    private long _rowsUnreliableUntil;
    private bool _isDown;

    /// <summary>How often some rare events happened.</summary>
    public SortedDictionary<string, int> Figures { get; } = [];

    /// <summary>In the seeds that page terrain: whether chunks are evicted that were saved a moment ago.</summary>
    public bool EvictsAnyChunk { get; set; } = true;

    /// <summary>Whether an operator may forfeit the journal of a machine that is gone.</summary>
    public bool ForfeitsLostMachines { get; set; }

    /// <summary>Shorter than the product's, so that some drains time out.</summary>
    public long DrainingMax { get; set; } = 3 * Timeline.Second;

    public int MachinesLeft => Servers.Count - _gone.Count;

    public void Count(string figure) => Figures[figure] = Figures.GetValueOrDefault(figure) + 1;

    public string ZoneOf(string name) => _zones == 0 ? "" : $"zone-{int.Parse(name[(name.LastIndexOf('-') + 1)..], CultureInfo.InvariantCulture) % _zones}";

    /// <summary>The machine goes silent with its disk. Nobody reports an exit.</summary>
    public void LoseMachine(string name)
    {
        if (!_gone.Add(name))
            return;

        Time.Tell($"the machine of {name} is lost for good");
        Count("machines lost");
        foreach (var other in Servers.Keys.Where(other => other != name))
        {
            Network.Cut(name, other);
            Network.Cut(other, name);
        }

        if (Servers[name].IsAlive)
            Servers[name].Die();
    }

    /// <summary>All its game servers and its coordinator.</summary>
    public void LoseZone(int zone)
    {
        foreach (var name in Servers.Keys.Where(name => ZoneOf(name) == $"zone-{zone}"))
            LoseMachine(name);
        Coordinators[zone].Die();
        if (Leader == Coordinators[zone])
            Time.After(ElectAgainAfter, () => Elect(zone));
    }

    /// <summary>A standby takes over that lacks the last transactions.</summary>
    public void FailOver(Action standby)
    {
        Time.Tell("the database fails over to a standby that is behind");
        standby();
        Observer.ForgetWrites();
        AwaitRepair();

        // The time for the repair runs once the database answers and all regions have working owners.
        void AwaitRepair()
        {
            _rowsUnreliableUntil = Time.Now + Repair;
            Time.After(LookEvery, () =>
            {
                if (!Database.IsHealthy || Owned.Any(region => region is not { IsAuthoritative: true } || !Servers[region.View.Owner!].IsAlive))
                    AwaitRepair();
            });
        }
    }

    /// <summary><c>ops restore</c>: the Raft logs and journals stay as they are.</summary>
    public void Restore(Action backup) => GoBack(() =>
    {
        Time.Tell("a backup is restored");
        Count("restores");
        backup();
        Database.FenceAll(_log.RaiseGeneration());
        for (var i = 0; i < CoordinatorCount; i++)
            RestartCoordinator(i);
    });

    /// <summary>Another cluster with empty disks takes over the database, and an operator runs <c>ops forfeit --all</c>.</summary>
    public void LoseCloudRegion() => GoBack(() =>
    {
        Count("cloud regions lost");
        foreach (var name in Servers.Keys)
            DiskOf(name).Lose();
        LoseLogs(electAfter: ElectAgainAfter);
        _forfeitsAllAt = Time.Now + LastCommit;
    });

    public void CheckpointLost(GameServerProcess server, CheckpointLost lost)
    {
        Time.Tell($"{server.Name} finds that the database has lost {lost.Checkpoint}");
        Count("rewrites");
        if (Time.Now > _rowsUnreliableUntil && !_isDown && server.IsAlive)
            Observer.Fail($"{server.Name} says that the database has lost {lost.Checkpoint}");
    }

    public void DependencyDropped(GameServerProcess server, DependencyDropped dropped)
    {
        Time.Tell($"{server.Name} stops waiting for {dropped.Need}");
        Count("dependencies dropped");
        if (Database.IsHealthy && Owned.Any(region => region is { IsAuthoritative: true, Durability.HeldSinceTick: null } &&
            region.Id == dropped.Need.Region && region.Epoch == dropped.Need.Epoch && region.Durability.PendingSave is null))
            Observer.Fail($"C1: {server.Name} stops waiting for {dropped.Need}, although that region could save");
    }

    // Players lose what the database lacks, but the sums of all matter must stay.
    private void GoBack(Action recover)
    {
        if (_isDown || Database.HasGaps)
            return;

        _isDown = true;
        foreach (var process in Servers.Values.Concat<Process>(Coordinators).Where(process => process.IsAlive))
            process.Die();
        Time.After(Quiet, () =>
        {
            _isDown = false;
            recover();
            Mailbox.ForgetLost();
            Ledger.Rebase();
            Observer.Rebase();
            Players.ForEach(player => player.ChangeDevice());
            foreach (var name in Servers.Keys.Except(_gone).ToArray())
                Start(name);
        });
    }

    // Reading an old world takes long, so only some of its states are checked.
    private void CheckCut(int checkpoints)
    {
        if (checkpoints > 1)
            Count("group commits");
        if (Database.HasGaps || Time.Now < _rowsUnreliableUntil || (Database.Rows > 500 && !Time.Chance(0.05)))
            return;

        Count("cuts checked");
        Matter.CheckRows();
    }
}
