using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Simulator;

/// <summary>As <c>CheckpointTables</c>. The real <see cref="CheckpointCommit"/> decides, and every task is complete when it returns.</summary>
internal sealed partial class Database : ICheckpointTables
{
    private readonly Dictionary<RegionId, (Checkpoint Checkpoint, byte[] Body)> _held = [];

    /// <summary>Raised after each transaction that wrote checkpoints, with their number.</summary>
    public event Action<int>? Committed;

    /// <summary>Whether <c>checkpoint_gaps</c> has a row. Only then may the other tables be no consistent cut.</summary>
    public bool HasGaps { get; set; }

    /// <summary>As <c>PlayerTable.SaveAsync</c>.</summary>
    public SaveResult Save(SaveRegion save, string server, Guid asker)
    {
        if (!TryHold(save.Region, save.Epoch, asker))
            return new SaveResult(save.Region, save.Epoch, save.Number, SaveOutcome.Fenced, []);

        save = save with { Needs = without == Rule.ConsistentCut ? [] : save.Needs, Bases = without == Rule.BaseIsChecked ? [] : save.Bases };
        var result = CheckpointCommit.RunAsync(new Checkpoint(save, server, asker), this).Result;
        if (time.Story is not null && result.Outcome != SaveOutcome.Committed)
            time.Tell($"the save {save.Position} of {server} is {result.Outcome}: {string.Join(' ', result.Missing)}");
        return result;
    }

    /// <summary>As <c>PlayerTable.ProbeAsync</c>.</summary>
    public DatabaseProbed Probe(ProbeDatabase probe) =>
        new(CheckpointCommit.FindLostAsync(without == Rule.BaseIsChecked ? [] : probe.Checkpoints, this).Result);

    public Task<List<LogPosition>> ReadCommittedAsync(IReadOnlyCollection<RegionId> regions) =>
        Task.FromResult(regions.Where(_notes.ContainsKey).Select(id => new LogPosition(id, _notes[id].Epoch, _notes[id].Number)).ToList());

    public Task<Checkpoint?> ReadHeldAsync(LogPosition entry) => Task.FromResult(
        _held.Values.Where(held => held.Checkpoint.Save.Position.Includes(entry) && HoldsFence(held.Checkpoint))
            .Select(held => held.Checkpoint with { Save = HeldCheckpointFormat.TryRead(held.Body)! }).FirstOrDefault());

    public Task HoldAsync(Checkpoint checkpoint)
    {
        var save = checkpoint.Save;
        HasGaps |= save.Gaps.Count > 0;
        if (!_held.TryGetValue(save.Region, out var held) || held.Checkpoint.Save.Epoch != save.Epoch || held.Checkpoint.Save.Number < save.Number)
            _held[save.Region] = (checkpoint, HeldCheckpointFormat.Write(save));
        return Task.CompletedTask;
    }

    public Task<IReadOnlyList<PlayerId>> WriteAsync(IReadOnlyList<Checkpoint> group)
    {
        HasGaps |= group[0].Save.Gaps.Count > 0;
        var stale = new List<PlayerId>();
        foreach (var (player, of) in group.SelectMany(member => member.Save.Players.Select(row => (Row: row, member))).OrderBy(player => player.Row.Epoch))
        {
            if (_players[player.Player].Epoch <= player.Epoch)
                _players[player.Player] = new PlayerRow(player.Epoch, player.Session, player.Region, player.Place, player.Inventory, player.Progress,
                    player.Extension, player.Online, player.Flight);
            else if (ReferenceEquals(of, group[0]))
                stale.Add(player.Player);
        }

        foreach (var (save, server, _) in group)
            Write(save, server);
        Committed?.Invoke(group.Count);
        return Task.FromResult<IReadOnlyList<PlayerId>>(stale);
    }

    private bool HoldsFence(Checkpoint checkpoint) =>
        _fences.GetValueOrDefault(checkpoint.Save.Region.Packed) == new Fence(checkpoint.Save.Epoch, checkpoint.Incarnation);

    private void Write(SaveRegion save, string server)
    {
        var heir = without == Rule.HeirIsAsked ? null : save.Heir;
        _notes[save.Region] = new JournalNote(save.Epoch, save.Number, server, save.Journal) { Transfers = save.Transfers, Heir = heir };
        if (time.Story is not null)
            time.Tell($"{server} saves {save.Position}: {save.Journal}, heir {save.Heir?.Server ?? "none"}, needs [{string.Join(' ', save.Needs)}]");
        if (_held.TryGetValue(save.Region, out var held) && save.Position.Includes(held.Checkpoint.Save.Position))
            _held.Remove(save.Region);

        if (save.IsRewrite || save.Chunks.Count + save.Entities.Count > 0)
            _made.Add(save.Region);
        foreach (var chunk in save.Chunks)
        {
            _chunks.Remove(chunk.Chunk);
            if (chunk.Delta is not null)
                _chunks.Add(chunk.Chunk, chunk);
        }

        var ids = save.Entities.Select(lump => lump.Id).ToHashSet();
        foreach (var row in _lumps.Keys.Where(row => (save.IsRewrite || ids.Contains(row.Entity)) && row.Cell.Overlaps(save.Region)).ToArray())
            _lumps.Remove(row);
        foreach (var lump in save.Entities.Where(lump => lump.State is not null))
        {
            _lumps.Add((lump.Cell, lump.Id), lump with { WakeTime = StoredRows.WakeTimeOf(lump) });
            Parcels.Write(lump);
        }
    }
}
