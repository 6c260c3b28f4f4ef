using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulator;

/// <summary>The phases of a run (start, faults, recovery, orderly stop), and what must hold at the end of each.</summary>
internal sealed partial class WholeMesh
{
    private const long ForfeitEvery = 500 * Timeline.Millisecond;
    private const long LookEvery = 100 * Timeline.Millisecond;

    /// <summary>Until everybody plays.</summary>
    private const long Beginning = 2 * Timeline.Second;

    /// <summary>The longest way back: 10 s for which a silent replica is awaited, 3.3 s for its owner's lease, and a player who looks for a server.</summary>
    private const long Recovery = 20 * Timeline.Second;

    /// <summary>The same after a trial of isolated state that began at a bad moment and timed out, and the pause before the next.</summary>
    private const long Healing = Recovery + 50 * Timeline.Second;

    /// <summary>Until the last input is safe: five seconds of them may have waited.</summary>
    private const long Settling = 8 * Timeline.Second;

    private const long AfterForfeit = 2 * Timeline.Second;

    private bool _isOperatorPresent;
    private long? _forfeitsAllAt;

    /// <summary>Whether the run's last stop has begun, after which no server is restarted.</summary>
    public bool IsEnding { get; private set; }

    /// <summary>What the leader keeps from running.</summary>
    public MeshCoordinator.Mesh.Isolation[] Isolations
    {
        get
        {
            MeshCoordinator.Mesh.Isolation[] all = [];
            Leader?.Desk.TryLead((state, memory, _) => all = [.. memory.Reports.Faults.Isolations(state)]);
            return all;
        }
    }

    /// <summary>Puts the database back to what it was before the run.</summary>
    public Action? FirstBackup { get; private set; }

    /// <summary>Players beside the usual six.</summary>
    public int MoreDiggers { get; init; }

    /// <summary>Null, or what went wrong and when.</summary>
    /// <param name="duration">For how long there are faults; then everything has to be well again soon.</param>
    /// <param name="faults">Starts them; null for none.</param>
    public string? Run(long duration, Action<Storm>? faults)
    {
        ForfeitInTime();
        for (var i = 1ul; i <= 6 + (ulong)MoreDiggers; i++)
            Join(i);
        BeginGame();
        Database.KeepWorldTime(new(Time.Date, Running: Time.Date));
        FirstBackup = Database.Snapshot();
        RunFor(Beginning);
        RunStorm(duration, faults);
        if (Observer is { IsForfeited: true, Violation: null })
            RunStormAfterForfeit();
        return Finish();
    }

    /// <summary>Lets every input become durable, stops the mesh and checks the database. Null, or what has gone wrong and when.</summary>
    public string? Finish()
    {
        foreach (var player in Players)
            player.IsDone = true;
        RunUntil(Settling, Unsettled, "not everything was settled");
        RunUntil(Settling, () => Answers.IsSettled ? [] : ["actions"], "there is no answer to");
        RunUntil(Settling, StaleTerrain, "a client's terrain differs from its server's");
        if (Observer.Violation is null)
            StopAll();
        return Observer.Violation is { } violation ? $"seed {_seed}, {Time.Now / 1e6:0.000} s: {violation}" : null;
    }

    private void RunStorm(long duration, Action<Storm>? faults)
    {
        var storm = new Storm(this, Time.Now + duration);
        faults?.Invoke(storm);
        IsInStorm = true;
        RunFor(duration);
        IsInStorm = false;
        while ((_isDown || _isReplacedMeshBack) && Observer.Violation is null)
            RunFor(LookEvery);

        Time.Tell("the faults are over");
        if (storm.Partition is [_, ..] partition)
        {
            var since = Time.Now;
            RunUntil(Recovery, () => Stalled(since), "a partition between two game servers stalls players");
            partition.ForEach(cut => Network.Heal(cut.From, cut.To));
        }

        // The operator only forfeits lost journals. Isolations and exclusions must end by themselves.
        _isOperatorPresent = true;
        RunUntil(Figures.ContainsKey("poisoned servers") ? Healing : Recovery, Troubles, "there is trouble left");
        if (Game?.Previous is not null && !_isUpgraded)
        {
            FinishUpgrade();
            RunUntil(Recovery, Troubles, "the rolling update does not end");
        }

        if (Conversations is not null)
            RunUntil(Recovery, Conversations.Troubles, "voices are missing");
        RunUntil(Healing, Deliveries.Watch(), "there is no end of");
        _isOperatorPresent = false;
    }

    /// <summary>Accepts what the forfeit has cost, and checks everything again through another storm that damages no disk.</summary>
    private void RunStormAfterForfeit()
    {
        Count("forfeits");

        // After the coordinators have lost their logs, a damaged region may be activated only now.
        _isOperatorPresent = true;
        Players.ForEach(player => player.LogOut(() => Quiet, waits: false));
        RunFor(Quiet - 1);
        Ledger.Rebase();
        Observer.Rebase();
        RunFor(AfterForfeit);

        // As "ops forfeit --all". A player may first visit such a region in the next storm, when nothing may be forfeited.
        foreach (var (region, _) in Database.Notes.Where(note => note.Value.Use == JournalUse.Needed && !Map.Overlaps(note.Key)).ToArray())
            Database.Forfeit(region);

        var checks = Matter.Checks;
        RunUntil(Recovery, () => Matter.Checks == checks ? ["a region has no owner"] : Troubles(), "matter cannot be counted");
        Matter.CheckOwners();
        Matter.Rebase();
        Ledger.Rebase();
        Observer.Rebase();
        Observer.IsForfeited = Database.HasGaps = _isOperatorPresent = ForfeitsLostMachines = false;
        RunStorm(2 * AfterForfeit, storm => storm.Swarm(withDisasters: false));
    }

    /// <summary>
    /// After the faults, an operator gives up journals on damaged disks and lost machines; no region may ask for that otherwise. It waits until all other
    /// regions have recovered, because the checks for loss pause here.
    /// </summary>
    private void ForfeitInTime()
    {
        if (Time.Now >= _forfeitsAllAt && !_isDown)
        {
            Time.Tell("an operator forfeits all journals of the lost cluster");
            Database.ForfeitAll(Map);
            _forfeitsAllAt = null;
        }

        if (Isolations.FirstOrDefault(isolation => isolation.IsAutomatic) is var (part, _) && !Figures.ContainsKey("poisoned servers"))
            Observer.Fail($"F3: the {part} is isolated, although it has ended no server");

        var closed = Owned.Where(region => region is not { IsAuthoritative: true }).ToArray();
        if (_isOperatorPresent && _forfeitsAllAt is null && closed.All(region => region?.Lifecycle.Closure is { } closure && IsHopeless(closure)))
        {
            foreach (var region in closed)
            {
                Time.Tell($"an operator forfeits {region!.Id}");
                Observer.IsForfeited = true;
                Database.Forfeit(region.Id);
            }
        }

        Time.After(ForfeitEvery, ForfeitInTime);
    }

    private bool IsHopeless(RegionClosure closure) =>
        (closure.Reason == ClosureReason.JournalDamaged ? _damagedDisks : ForfeitsLostMachines ? _gone : [])
            .Any(name => closure.Detail.Contains($"{name} ", StringComparison.Ordinal));

    public void RunFor(long microseconds) => Time.RunUntil(Time.Now + microseconds, () => Observer.Violation is not null);

    public void RunUntil(long most, Func<IEnumerable<string>> problems, string complaint)
    {
        for (var left = most / LookEvery; left > 0 && problems().Any(); left--)
            RunFor(LookEvery);
        if (Observer.Violation is null && problems().Any())
            Observer.Fail($"{complaint}: {string.Join("; ", problems())}");
    }

    // All servers stop at once, sometimes after the coordinators. Then the database alone must hold the world.
    private void StopAll()
    {
        // A game goes on sending messages and a conveyor parcels, so of those only the ones that are open now have to end.
        var open = OpenTransfers().Select(transfer => transfer.Id).ToHashSet();
        var due = () => OpenTransfers().Where(one => open.Contains(one.Id) || (Game is null && one.Payload is not TransferPayload.Parcel));
        RunUntil(Settling, () => due().Select(transfer => $"{transfer.Id}"), "there is no end of transfers");

        // A migration that the coordinators leave half done does need the former owner's journal.
        if (Time.Chance(0.5) && !_log.IsBusy && !Map.Regions.Values.Any(region => region.IsAsked) &&
            Owned.All(region => region?.Durability.SavedJournals is not null))
        {
            Time.Tell("the coordinators stop");
            Array.ForEach(Coordinators, coordinator => coordinator.Die());
        }

        // After the coordinators have lost their logs, a region recovers only when somebody wants it again. That may be just now.
        var unrecovered = Database.Notes.Where(note => note.Value.Epoch >> MeshLimits.GenerationShift < Map.Generation &&
            !Owned.Any(region => region is { IsAuthoritative: true } && region.Id.Overlaps(note.Key))).ToHashSet();
        IsEnding = true;
        foreach (var server in Servers.Values)
            Time.After(Time.Between(0, 200 * Timeline.Millisecond), server.Terminate);
        RunUntil(Recovery, () => Servers.Values.Where(server => server.IsAlive).Select(server => server.Name), "servers do not stop");

        if (Observer.Violation is not null)
            return;

        var needed = Map.Regions.Keys.SelectMany(region => JournalNote.SpeakingFor(region, Database.Notes)).Where(note => note.Value.Use == JournalUse.Needed);
        foreach (var (region, note) in needed.Except(unrecovered))
            Observer.Fail($"after an orderly stop {region} needs the journal of {note.Server}");
        var last = Matter.CheckRows();
        Matter.Game?.Report(last);
    }

    // A region that waits for a journal across the partition stays closed, and transfers into it wait.
    private IEnumerable<string> Stalled(long since) =>
        from player in Players
        where Isolations.Length == 0
        where player.AcknowledgedAt < since + Timeline.Second && !Owned.Any(region => region?.Lifecycle.Closure is not null)
        select $"{player.Name} has input {player.Last.AppliedInput} applied and {player.Last.SafeInput} safe";

    private IEnumerable<OutgoingTransfer> OpenTransfers() =>
        Owned.SelectMany(region => region?.Transfers.Outgoing.Values.AsEnumerable() ?? []);

    private IEnumerable<string> Unsettled() =>
        from player in Players where !player.IsSettled select $"{player.Name} has input {player.Last.AppliedInput} applied and {player.Last.SafeInput} safe";

    private IEnumerable<string> StaleTerrain() =>
        from player in Players
        from side in Enumerable.Range(0, player.Server is null ? 0 : 27)
        let chunk = ChunkId.At(player.Place).Neighbour(side % 3 - 1, side / 3 % 3 - 1, side / 9 - 1)
        where !AreEqual(player.Server!.Simulation.Terrain.Field, player.Client.Field!, chunk, withScenery: player.Bot is not null)
        select $"{player.Name} in {chunk}";

    // A client without the game must have no scenery, and misses the versions that changed only that.
    private static bool AreEqual(VoxelField server, VoxelField client, ChunkId chunk, bool withScenery)
    {
        if (withScenery || (server.SceneryOf(chunk) is null && server.DeltaOf(chunk)?.Version == client.DeltaOf(chunk)?.Version))
            return new TerrainLedger(server).Encode(chunk).SequenceEqual(new TerrainLedger(client).Encode(chunk));

        return client.SceneryOf(chunk) is null &&
            Enumerable.Range(0, ChunkId.Voxels).All(index => Voxel(server, index) == Voxel(client, index));

        (sbyte, byte)? Voxel(VoxelField field, int index) =>
            field.DeltaOf(chunk) is { } delta && delta.TryGet(index, out var density, out var material) ? (density, material) : null;
    }

    public IEnumerable<string> Troubles()
    {
        foreach (var (part, _) in Isolations)
            yield return $"{part.Name} is isolated";
        if (Map.Regions.Count < 4)
            yield return $"only {Map.Regions.Count} regions are active";
        foreach (var (id, region) in Map.Regions)
        {
            var owner = Servers[region.Owner.Server];
            if (region is not { Open: true, BackupSynced: true, OwnerGone: false } || owner.Incarnation != region.Owner.Incarnation.Value ||
                _gone.Overlaps([owner.Name, region.Backup?.Server ?? ""]))
                yield return $"{region}";
            if (owner.Simulation.Regions.Of(id) is not { IsAuthoritative: true })
                yield return $"{owner.Name} does not act for {id}: {owner.Simulation.Regions.Of(id)?.Lifecycle.Closure}";
        }

        var servers = Servers.Values.Where(server => !_gone.Contains(server.Name)).ToArray();
        foreach (var server in servers.Where(server => server is not { IsRunning: true, IsTerminating: false, DiesInTick: false } ||
            !server.IsTicking))
            yield return $"{server.Name} does not run";
        foreach (var server in Map.Servers.Values.Where(server => server.State == ServerState.Suspect && !_gone.Contains(server.Name)))
            yield return $"{server.Name} is suspected";

        foreach (var server in servers.Where(server => server.Status.ExpectsRegion))
            yield return $"{server.Name} expects a region that does not come";

        foreach (var player in Players.Where(player => !player.IsPlaying))
            yield return $"{player.Name} does not play";
        foreach (var trouble in Teleports.Troubles().Concat(Mailbox.Troubles()))
            yield return trouble;
    }
}
