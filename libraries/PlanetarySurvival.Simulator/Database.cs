using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Gameplay;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Simulator;

/// <summary>
/// The tables as the programs' statements see them, one transaction after the other. It is slow at times and away at times, and an answer can get lost after
/// its transaction was committed.
/// </summary>
internal sealed partial class Database(Timeline time, Observer observer, Rule without)
{
    /// <summary>The name of its machine, for <see cref="Timeline.DateErrors"/>.</summary>
    public const string Name = "database";

    private readonly Dictionary<PlayerId, PlayerRow> _players = [];
    private readonly Dictionary<ulong, Fence> _fences = [];
    private readonly Dictionary<RegionId, JournalNote> _notes = [];
    private readonly HashSet<RegionId> _made = [];
    private readonly SortedDictionary<ChunkId, ChunkEdits> _chunks = [];
    private readonly SortedDictionary<(RegionId Cell, ulong Entity), EntitySave> _lumps = [];
    private readonly List<(WorldTime Time, DateTimeOffset SavedAt)> _worldClock = [];
    private ulong _restoredEpoch;

    /// <summary>Whether it can be reached at all.</summary>
    public bool Answers { get; set; } = true;

    /// <summary>The longest that a statement takes.</summary>
    public long MicrosecondsMax { get; set; } = 4 * Timeline.Millisecond;

    /// <summary>The longest until a failure is known.</summary>
    public long FailureMicrosecondsMax { get; set; } = Timeline.Second;

    public double AnswersLost { get; set; }

    /// <summary>The share of transactions that time out for the caller and are committed up to three seconds later.</summary>
    public double LateCommits { get; set; }

    /// <summary>Processes that do not reach it, while all others do.</summary>
    public HashSet<string> CutOff { get; } = [];

    /// <summary>The same for the processes of another mesh, which have the names of this one's.</summary>
    public Func<Process, bool> IsAbroadAndCutOff { get; set; } = _ => false;

    public ActiveMesh Active { get; set; } = new(Guid.Empty, NextGeneration: 0);

    public bool IsHealthy => Answers && AnswersLost == 0 && CutOff.Count == 0;

    public IEnumerable<ChunkEdits> Chunks => _chunks.Values;

    public List<Mail> Mail { get; } = [];

    /// <summary>Every request to store a report. The real database's limit and its check for repetitions are not simulated.</summary>
    public List<StoreReport> Reports { get; } = [];

    public ParcelRows Parcels { get; } = new();

    /// <summary>The components that <c>world_content</c> has as given up.</summary>
    public HashSet<byte> GivenUp { get; } = [];

    public IEnumerable<(RegionId Cell, byte[] State)> Entities => _lumps.Select(row => (row.Key.Cell, row.Value.State!));

    /// <summary>What the regions' rows say of themselves.</summary>
    public IReadOnlyDictionary<RegionId, JournalNote> Notes => _notes;

    public PlayerRow? Find(PlayerId player) => _players.GetValueOrDefault(player);

    /// <summary>A player who has played before, and left.</summary>
    public void Add(PlayerId player, PlayerRow row) => _players.Add(player, row);

    /// <summary>An edit that was saved long ago.</summary>
    public void Add(ChunkEdits chunk) => _chunks[chunk.Chunk] = chunk;

    public StoreReport Store(StoreReport report)
    {
        Reports.Add(report);
        return report;
    }

    /// <summary>Writes or deletes the row of an item drop or structure.</summary>
    public void SetEntity(RegionId cell, ulong lump, byte[]? state)
    {
        _lumps.Remove((cell, lump));
        if (state is not null)
            _lumps.Add((cell, lump), new EntitySave(lump, state, cell) { WakeTime = StoredRows.WakeTimeOf(new(lump, state, cell)) });
    }

    /// <summary>As <c>JournalStore.ForfeitAsync</c>.</summary>
    public void Forfeit(RegionId region)
    {
        foreach (var (id, note) in _notes.Where(note => note.Key.Overlaps(region) && note.Value.Use == JournalUse.Needed).ToArray())
            _notes[id] = note with { Use = JournalUse.Helps };
    }

    /// <summary>As <c>JournalStore.ForfeitAllAsync</c>.</summary>
    public void ForfeitAll(MeshState map)
    {
        foreach (var (id, note) in _notes.Where(note => note.Value.Use == JournalUse.Needed).ToArray())
        {
            if (map.Regions.GetValueOrDefault(id) is not { } region || !(region.BackupSynced || region.Epoch == note.Epoch))
                _notes[id] = note with { Use = JournalUse.Helps };
        }
    }

    public int Rows => _chunks.Count + _lumps.Count;

    public bool IsMade(RegionId region) => _made.Any(made => made.Level <= region.Level && made.Overlaps(region));

    /// <summary>Takes a snapshot of all tables. The result puts it back.</summary>
    public Action Snapshot()
    {
        return Of(_players) + Of(_fences) + Of(_notes) + Of(_held) + Of(_made) + Of(_chunks) + Of(_lumps) + Of(_worldClock) + Of(Mail) +
            Of(GivenUp) + Of(Parcels.All);

        static Action Of<T>(ICollection<T> table)
        {
            var rows = table.ToList();
            return () =>
            {
                table.Clear();
                rows.ForEach(table.Add);
            };
        }
    }

    /// <summary>As <c>Fences.Raise</c>.</summary>
    public void FenceAll(ulong generation)
    {
        _restoredEpoch = generation << MeshLimits.GenerationShift;
        Active = new ActiveMesh(Guid.Empty, generation + 1);
        if (without != Rule.RestoreFence)
            _fences.TryAdd(FenceRule.EverySpace, default);
        foreach (var region in _fences.Keys.ToArray())
            _fences[region] = new Fence(_restoredEpoch, default);
        foreach (var (region, note) in _notes.ToArray())
            _notes[region] = note with { Use = JournalUse.None };
    }

    /// <summary>As <c>WorldClockStore</c>: saves a time if there is one, and returns the row if there is one.</summary>
    public StoredTime[] KeepWorldTime(WorldTime? saved)
    {
        var now = time.Date + time.DateErrors.GetValueOrDefault(Name);
        if (saved is not null)
        {
            _worldClock.Clear();
            _worldClock.Add((saved.Value, now));
        }

        return [.. _worldClock.Select(row => new StoredTime(row.Time, now - row.SavedAt))];
    }

    /// <summary>As <c>FenceTable.AskAsync</c>.</summary>
    public LeaseAnswer Prolong(RegionId region, ulong epoch, Guid asker) =>
        FenceTable.Judge(new Fence(epoch, asker), _fences.GetValueOrDefault(region.Packed));

    /// <summary>Runs a transaction at some moment, and answers later; null if the asker cannot know what became of it.</summary>
    public void Ask<T>(Process asker, Func<T?> transaction, Action<T?> answer) where T : class
    {
        if (LateCommits > 0 && IsReachedBy(asker) && time.Chance(LateCommits))
        {
            time.After(time.Between(100L, Timeline.Second), () => asker.Do(() => answer(null)));
            time.After(time.Between(Timeline.Second, 3 * Timeline.Second), () => transaction());
            return;
        }

        time.After(time.Between(200L, MicrosecondsMax), () =>
        {
            var result = IsReachedBy(asker) ? transaction() : null;
            if (result is not null && time.Chance(AnswersLost))
                result = null;

            var patience = result is null ? FailureMicrosecondsMax : MicrosecondsMax;
            time.After(time.Between(100L, patience), () => asker.Do(() => answer(result)));
        });
    }

    /// <summary>As <c>FenceStore.RaiseAsync</c>.</summary>
    public IReadOnlyDictionary<RegionId, FenceRow>? Raise(MeshGroup mesh, IReadOnlyList<RegionRecord> regions)
    {
        if (Active.Replaces(mesh) && without != Rule.ReplacedMeshStandsDown)
            return null;

        Active = new ActiveMesh(mesh.Id, Math.Max(Active.NextGeneration, mesh.Generation + 1));
        return regions.ToDictionary(
            region => region.Id, region => FenceRow.Of(region, Claim(region.Id, new Fence(region.Epoch, region.Owner.Incarnation.Value))));
    }

    /// <summary>As <c>PlayerTable.ClaimAsync</c>.</summary>
    public PlayerLoad Claim(LoadPlayer request, Guid asker)
    {
        var row = _players[request.Player];
        var load = PlayerClaim.DecideAsync(
            without == Rule.BaseIsChecked ? request with { Bases = [] } : request, new(row.Epoch, row.Session, row.Cell, row.Place),
            (region, epoch) => Task.FromResult(TryHold(region, epoch, asker)), this).Result;
        if (load.Outcome != LoadOutcome.Claimed)
            return load;

        _players[request.Player] = row with { Session = request.Session };
        return load with
        {
            Epoch = without == Rule.JoinRaisesTheEpoch ? row.Epoch : load.Epoch,
            Inventory = row.Inventory,
            Progress = row.Progress,
            Extension = row.Extension,
            Flight = row.Flight,
        };
    }

    /// <summary>As <c>PlayerTable.LoadAsync</c>.</summary>
    public RegionLoad Load(LoadRegion load, Guid asker)
    {
        if (!TryHold(load.Region, load.Epoch, asker))
            return new RegionLoad(load.Region, load.Epoch, SaveOutcome.Fenced, false, [], []);

        var (chunks, pagedOut) = (_chunks.Values.Where(row => row.Chunk.Region(load.Region.Level) == load.Region).ToList(), new ChunkSet());
        if (chunks.Count > load.ChunksMax)
            chunks.ForEach(row => pagedOut.Add(row.Chunk));
        return new RegionLoad(
            load.Region, load.Epoch, SaveOutcome.Committed, !IsMade(load.Region), pagedOut.Count > 0 ? [] : chunks,
            [.. _lumps.Where(row => row.Key.Cell.Overlaps(load.Region)).Select(row => row.Value)])
        {
            MadeParts = [.. _made.Where(made => made.Level > load.Region.Level && made.Overlaps(load.Region))],
            PagedOut = pagedOut,
            Notes = JournalNote.SpeakingFor(load.Region, _notes),
        };
    }

    /// <summary>As <c>CheckpointsSql.ReadSomeBodies</c>.</summary>
    public List<EntitySave> Read(IEnumerable<(RegionId Cell, ulong Id)> rows) =>
        [.. rows.Where(_lumps.ContainsKey).Select(row => _lumps[row])];

    /// <summary>As <c>CheckpointsSql.DueCells</c>.</summary>
    public List<RegionId> DueCells(DeadlinePage page) =>
    [
        .. _lumps.Values.Where(row => row.WakeTime.DueAt <= page.DueBy || row.WakeTime.ExpiresAt <= page.ExpiredBy).Select(row => row.Cell)
            .Union(Parcels.Waiting.Where(row => row.DueAt <= page.ExpiredBy).Select(row => row.Cell))
            .Where(cell => (long)cell.Packed > page.AfterKey).OrderBy(cell => (long)cell.Packed).Take(DeadlinePage.CellsMax),
    ];

    /// <summary>As <c>RegionTable.ReadChunksAsync</c>.</summary>
    public List<ChunkEdits> Read(IEnumerable<ChunkId> chunks) => [.. chunks.Where(_chunks.ContainsKey).Select(chunk => _chunks[chunk])];

    /// <summary>As <c>PlayerTable.TakeAsync</c>: the players of a journal that are somewhere else by now.</summary>
    public IReadOnlyList<PlayerId> Take(IEnumerable<PlayerWhereabouts> players)
    {
        var elsewhere = new List<PlayerId>();
        foreach (var (player, epoch, cell) in players)
        {
            if (_players[player].Epoch > epoch)
                elsewhere.Add(player);
            else
                _players[player] = _players[player] with { Cell = cell };
        }

        return elsewhere;
    }

    private bool IsReachedBy(Process asker) => Answers && !CutOff.Contains(asker.Name) && !IsAbroadAndCutOff(asker);

    private bool TryHold(RegionId region, ulong epoch, Guid holder) => Claim(region, new Fence(epoch, holder)).IsHeld;

    /// <summary>As <c>FenceRows.ClaimAsync</c>.</summary>
    private FenceDecision Claim(RegionId region, Fence claim)
    {
        var space = without == Rule.FenceBySpace ? [region] : SharedSpace.Of(region);
        var decision = FenceRule.Decide(new FenceClaim(region.Packed, space.Select(id => id.Packed), claim), _fences);
        foreach (var closed in decision.Closes)
            _fences[closed] = _fences[closed] with { Incarnation = default };
        if (decision.Raises)
            _fences[region.Packed] = claim;
        if (!decision.IsHeld && without != Rule.Fence)
            return decision;

        if (claim.Epoch <= _restoredEpoch)
            observer.Fail($"L7: the database takes epoch {claim.Epoch} of {region}, which is from before its restore");
        observer.Written(region, claim.Epoch, claim.Incarnation);
        return decision with { IsHeld = true };
    }

    internal sealed record PlayerRow(
        ulong Epoch, ulong Session, RegionId Cell, WorldPosition Place, Inventory Inventory, Progress Progress = default,
        PlayerExtension Extension = default, bool IsOnline = false, Flight Flight = default);
}
