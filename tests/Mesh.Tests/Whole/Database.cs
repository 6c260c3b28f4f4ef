using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.Simulation.Recovery;
using PlanetarySurvival.Simulation.State;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>
/// The tables as the programs' statements see them, one transaction after the other. It is slow at times and away at times, and an answer can get lost after
/// its transaction was committed.
/// </summary>
internal sealed class Database(Timeline time, Observer observer, Rule without)
{
    private readonly Dictionary<PlayerId, PlayerRow> _players = [];
    private readonly Dictionary<RegionId, FormerOwner> _fences = [];
    private readonly Dictionary<RegionId, JournalNote> _notes = [];
    private readonly HashSet<RegionId> _made = [];
    private readonly SortedDictionary<ChunkId, ChunkEdits> _chunks = [];
    private readonly SortedDictionary<(RegionId Cell, ulong Lump), byte[]> _lumps = [];

    /// <summary>Whether it can be reached at all.</summary>
    public bool Answers { get; set; } = true;

    /// <summary>The longest that a statement takes.</summary>
    public long MicrosecondsMax { get; set; } = 4 * Timeline.Millisecond;

    public double AnswersLost { get; set; }

    /// <summary>The share of transactions that time out for the caller and are committed up to three seconds later.</summary>
    public double LateCommits { get; set; }

    public bool IsHealthy => Answers && AnswersLost == 0;

    public IEnumerable<ChunkEdits> Chunks => _chunks.Values;

    public IEnumerable<(RegionId Cell, byte[] State)> Lumps => _lumps.Select(row => (row.Key.Cell, row.Value));

    /// <summary>What the regions' rows say of themselves.</summary>
    public IReadOnlyDictionary<RegionId, JournalNote> Notes => _notes;

    public PlayerRow? Find(PlayerId player) => _players.GetValueOrDefault(player);

    /// <summary>A player who has played before, and left.</summary>
    public void Add(PlayerId player, PlayerRow row) => _players.Add(player, row);

    /// <summary>An edit that was saved long ago.</summary>
    public void Add(ChunkEdits chunk) => _chunks[chunk.Chunk] = chunk;

    /// <summary>Writes or deletes the row of an item drop or structure.</summary>
    public void SetLump(RegionId cell, ulong lump, byte[]? state)
    {
        _lumps.Remove((cell, lump));
        if (state is not null)
            _lumps.Add((cell, lump), state);
    }

    /// <summary>As <c>JournalStore.ForfeitAsync</c>.</summary>
    public void Forfeit(RegionId region)
    {
        foreach (var (id, note) in _notes.Where(note => note.Key.Overlaps(region) && note.Value.Use == JournalUse.Needed).ToArray())
            _notes[id] = note with { Use = JournalUse.Helps };
    }

    /// <summary>As <c>FenceTable.AskAsync</c>.</summary>
    public LeaseAnswer Prolong(RegionId region, ulong epoch, Guid asker) =>
        _fences.GetValueOrDefault(region) is var row && row.Epoch < epoch ? LeaseAnswer.NotYet
        : row == new FormerOwner(epoch, new IncarnationId(asker)) ? LeaseAnswer.Granted
        : LeaseAnswer.Refused;

    /// <summary>Runs a transaction at some moment, and answers later; null if the asker cannot know what became of it.</summary>
    public void Ask<T>(Process asker, Func<T> transaction, Action<T?> answer) where T : class
    {
        if (LateCommits > 0 && Answers && time.Chance(LateCommits))
        {
            time.After(time.Between(100L, Timeline.Second), () => asker.Do(() => answer(null)));
            time.After(time.Between(Timeline.Second, 3 * Timeline.Second), () => transaction());
            return;
        }

        time.After(time.Between(200L, MicrosecondsMax), () =>
        {
            var result = Answers ? transaction() : null;
            if (result is not null && time.Chance(AnswersLost))
                result = null;

            var patience = result is null ? Timeline.Second : MicrosecondsMax;
            time.After(time.Between(100L, patience), () => asker.Do(() => answer(result)));
        });
    }

    /// <summary>As <c>FenceStore.RaiseAsync</c>.</summary>
    public IReadOnlyDictionary<RegionId, FenceRow> Raise(IReadOnlyList<RegionRecord> regions)
    {
        var rows = new Dictionary<RegionId, FenceRow>();
        foreach (var region in regions)
        {
            var before = HighestFence(region.Id);
            TryHold(region.Id, region.Epoch, region.Owner.Incarnation);
            rows.Add(region.Id, new FenceRow(HighestFence(region.Id)!.Value, before));
        }

        return rows;
    }

    /// <summary>As <c>PlayerTable.ClaimAsync</c>.</summary>
    public PlayerLoad Claim(LoadPlayer load, Guid asker)
    {
        var row = _players[load.Player];
        var region = load.RegionAround(row.Cell);
        if (row.Session > load.Session)
            return Answer(LoadOutcome.Replaced);
        if (region.IsNone || !TryHold(region, load.Regions[region], new IncarnationId(asker)))
            return Answer(LoadOutcome.Elsewhere);

        _players[load.Player] = row with { Session = load.Session };
        return Answer(LoadOutcome.Claimed) with { Epoch = row.Epoch + (without == Rule.JoinRaisesTheEpoch ? 0u : 1) };

        PlayerLoad Answer(LoadOutcome outcome) => new(
            load.Connection, load.Player, load.Session, outcome, row.Epoch, region, row.Place, row.Inventory, row.Progress);
    }

    /// <summary>As <c>PlayerTable.LoadAsync</c>.</summary>
    public RegionLoad Load(LoadRegion load, Guid asker)
    {
        if (!TryHold(load.Region, load.Epoch, new IncarnationId(asker)))
            return new RegionLoad(load.Region, load.Epoch, SaveOutcome.Fenced, false, [], []);

        var (chunks, pagedOut) = (_chunks.Values.Where(row => row.Chunk.Region(load.Region.Level) == load.Region).ToList(), new ChunkSet());
        if (chunks.Count > load.ChunksMax)
            chunks.ForEach(row => pagedOut.Add(row.Chunk));
        return new RegionLoad(
            load.Region, load.Epoch, SaveOutcome.Committed, !_made.Contains(load.Region.Around(0)), pagedOut.Count > 0 ? [] : chunks,
            [.. _lumps.Where(row => row.Key.Cell.Overlaps(load.Region)).Select(row => new LumpSave(row.Key.Lump, row.Value, row.Key.Cell))])
        {
            PagedOut = pagedOut,
            Notes = JournalNote.SpeakingFor(load.Region, _notes),
        };
    }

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

    /// <summary>As <c>PlayerTable.SaveAsync</c>.</summary>
    public SaveResult Save(SaveRegion save, string server, Guid asker)
    {
        if (!TryHold(save.Region, save.Epoch, new IncarnationId(asker)))
            return new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Fenced, []);
        if (_notes.GetValueOrDefault(save.Region) is { } note && note.Epoch == save.Epoch && note.Number > save.Number)
            return new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Committed, []);

        var heir = without == Rule.HeirIsAsked ? null : save.Heir;
        _notes[save.Region] = new JournalNote(save.Epoch, save.Number, server, save.Journal) { Transfers = save.Transfers, Heir = heir };
        if (time.Story is not null)
            time.Tell($"{server} saves {save.Region}@{save.Epoch} at {save.Number}: {save.Journal}, heir {save.Heir?.Server ?? "none"}");
        if (save.Chunks.Count + save.Lumps.Count > 0)
            _made.Add(save.Region.Around(0));
        foreach (var chunk in save.Chunks)
        {
            _chunks.Remove(chunk.Chunk);
            if (chunk.Delta is not null)
                _chunks.Add(chunk.Chunk, chunk);
        }

        foreach (var lump in save.Lumps)
        {
            foreach (var row in _lumps.Keys.Where(row => row.Lump == lump.Id && row.Cell.Overlaps(save.Region)).ToArray())
                _lumps.Remove(row);
            if (lump.State is { } state)
                _lumps.Add((lump.Cell, lump.Id), state);
        }

        var stale = new List<PlayerId>();
        foreach (var player in save.Players)
        {
            var row = _players[player.Player];
            if (row.Epoch > player.Epoch)
            {
                stale.Add(player.Player);
                continue;
            }

            _players[player.Player] = new PlayerRow(player.Epoch, player.Session, player.Region, player.Place, player.Inventory, player.Progress);
        }

        return new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Committed, stale);
    }

    private bool TryHold(RegionId region, ulong epoch, IncarnationId holder)
    {
        if ((HighestFence(region)?.Epoch ?? 0) < epoch)
        {
            foreach (var shared in Sharing(region))
                _fences[shared] = _fences[shared] with { Incarnation = default };
            _fences[region] = new FormerOwner(epoch, holder);
        }

        if (_fences.GetValueOrDefault(region) != new FormerOwner(epoch, holder) && without != Rule.Fence)
            return false;

        observer.Written(region, epoch, holder.Value);
        return true;
    }

    private RegionId[] Sharing(RegionId region) =>
        [.. (without == Rule.FenceBySpace ? [region] : SharedSpace.Of(region)).Where(_fences.ContainsKey)];

    private FormerOwner? HighestFence(RegionId region)
    {
        var rows = Sharing(region).Select(id => _fences[id]).ToArray();
        return rows.Length == 0 ? null : rows.MaxBy(row => row.Epoch);
    }

    internal sealed record PlayerRow(ulong Epoch, ulong Session, RegionId Cell, WorldPosition Place, Inventory Inventory, Progress Progress = default);
}
