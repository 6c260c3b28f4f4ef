using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;

namespace PlanetarySurvival.Simulator;

/// <summary>The journal, as <c>Journal</c>, <c>JournalUpkeep</c> and <c>RegionRecovery</c> keep and read it, on a disk that outlives the process.</summary>
internal sealed partial class GameServerProcess
{
    private readonly SimulatedDisk _disk;
    private bool _isFlushing;
    private bool _hasFailed;

    /// <summary>As <c>Journal</c> after a failed write or on a full disk: it takes nothing for a while, then begins a file.</summary>
    public void FailJournal(long microseconds)
    {
        if (!IsRunning || _hasFailed || _isFlushing)
            return;

        Time.Tell($"the journal of {Name} fails for {microseconds / 1000} ms");
        _hasFailed = true;
        _disk.Crash(new Random(Time.Pick(int.MaxValue)));
        _arrived.Enqueue(_simulation.JournalFailed);
        Later(microseconds, BeginJournal);
    }

    private void BeginJournal()
    {
        _hasFailed = false;
        _disk.Begin(Incarnation);
        _arrived.Enqueue(_simulation.JournalBegun);
    }

    public void AppendToJournal(ReadOnlySpan<byte> record)
    {
        _entriesLeft--;
        _mesh.Ledger.Logged(this, record);
        if (_hasFailed)
            return;

        _disk.Write(record);
        _mesh.Script?.Journaled?.Invoke(record.ToArray());
        if (_mesh.Lacks(Rule.SafeOnDisk) && JournalRecord.TryRead(record, out var read))
        {
            var (region, epoch, number) = (read.Region, read.Epoch, read.Number);
            _arrived.Enqueue(() => _simulation.JournalWritten(region, epoch, number));
        }
    }

    public void Flush()
    {
        if (_isFlushing || _disk.Unflushed == 0 || _mesh.Script is { DisksAnswer: false })
            return;

        var count = _disk.Unflushed;
        _isFlushing = true;
        Later(Time.Between(_mesh.DiskMicrosecondsMin, _mesh.DiskMicrosecondsMax), () =>
        {
            _isFlushing = false;
            foreach (var (key, number) in _disk.Flush(count))
                _arrived.Enqueue(() => _simulation.JournalWritten(key.Region, key.Epoch, number));
            if (_disk.IsFileFull)
            {
                BeginJournal();
                _disk.RemoveUnneeded((region, epoch) => JournalNote.Settles(region, epoch, Name, Owns(region, epoch), _mesh.Database.Notes));
            }

            Flush();
        });
    }

    private bool Owns(RegionId region, ulong epoch) => Status.Regions.Any(owned => owned.Region == region && owned.Epoch == epoch);

    /// <summary>The rows of a region, with what the journals that they name have beyond them (rule R2).</summary>
    private void Complete(RegionLoad rows)
    {
        var plan = new RecoveryPlan(rows, _mesh.Planet);
        if (rows.Outcome != SaveOutcome.Committed || _mesh.Lacks(Rule.JournalIsRead))
            Loaded(rows);
        else
            Complete(plan, plan.Reads().GetEnumerator());
    }

    private void Complete(RecoveryPlan plan, IEnumerator<JournalRead> reads)
    {
        if (reads.MoveNext())
        {
            Ask(reads.Current, () => Complete(plan, reads));
            return;
        }

        var result = plan.Result();
        var journals = string.Join(", ", plan.Used.Select(used => $"{used.Read.Server} for {used.Read.Region}@{used.Read.Epoch} up to {used.State.Number}"));
        Time.Tell($"{Name} loads {result.Region}@{result.Epoch} with the journals [{journals}] {result.Closure}");
        if (result.Journaled is not { } whole)
        {
            Loaded(result);
            return;
        }

        _mesh.Count("journal replays");
        _mesh.Database.Ask(this, () => _mesh.Database.Take(PlayerWhereabouts.In(whole)), elsewhere =>
        {
            foreach (var player in elsewhere ?? [])
                whole.Players.Remove(player);
            Loaded(elsewhere is null ? result with { Outcome = SaveOutcome.Failed, Journaled = null } : result);
        });
    }

    private void Loaded(RegionLoad load) => _arrived.Enqueue(() => _simulation.RegionLoaded(load));

    private void Ask(JournalRead read, Action answered)
    {
        var isOver = false;
        if (read.Server == Name || (Map.Server(read.Server) is { Alive: true } && !_mesh.Network.IsAnyCut(Name, read.Server)))
            Time.After(_mesh.Network.Near(), () => _mesh.Servers[read.Server].Do(() => Time.After(_mesh.Network.Near(), Answer(_mesh.DiskOf(read.Server)))));
        Later(CallMax, () => End(read.Unavailable));

        Action Answer(SimulatedDisk disk)
        {
            var answer = read with { };
            disk.Answer(answer);
            return () => Do(() => End(answer.Problem is { } problem ? () => read.Damaged(problem.Detail) : () => read.Records = answer.Records));
        }

        void End(Action fill)
        {
            if (isOver)
                return;

            isOver = true;
            fill();
            answered();
        }
    }
}
