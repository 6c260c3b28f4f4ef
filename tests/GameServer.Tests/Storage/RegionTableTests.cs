using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>Edited ground and lumps on a real PostgreSQL.</summary>
public sealed class RegionTableTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    private static int s_nextRegion = 100;

    private readonly RegionId _region = new(0, Interlocked.Increment(ref s_nextRegion), 3, 0);
    private readonly ChunkId _chunk = new(-1, 320, 2);

    [Fact]
    public async Task A_region_is_new_until_something_of_it_was_written()
    {
        var table = Table();

        var first = await table.LoadAsync(new LoadRegion(_region, 1), default);
        await table.SaveAsync(new SaveRegion(_region, 1, 5, []) { Entities = [new EntitySave(7, [1, 2], Cell(0))] }, default);
        await table.SaveAsync(new SaveRegion(_region, 1, 6, []) { Entities = [new EntitySave(7, null, default)] }, default);
        var second = await table.LoadAsync(new LoadRegion(_region, 2), default);

        Assert.Equal((SaveOutcome.Committed, true), (first.Outcome, first.IsNew));
        Assert.Equal((SaveOutcome.Committed, false), (second.Outcome, second.IsNew));
        Assert.Empty(second.Entities);
    }

    [Fact]
    public async Task What_was_saved_last_is_loaded_and_what_was_put_back_is_gone()
    {
        var table = Table();
        var other = new ChunkId(5, 6, 7);

        await table.SaveAsync(
            new SaveRegion(_region, 1, 5, [])
            {
                Chunks = [new ChunkEdits(_chunk, 3, [1]), new ChunkEdits(other, ulong.MaxValue, [2])],
                Entities = [new EntitySave(ulong.MaxValue, [3], Cell(0)), new EntitySave(4, [4], Cell(1))],
            },
            default);
        await table.SaveAsync(
            new SaveRegion(_region, 1, 6, []) { Chunks = [new ChunkEdits(_chunk, 9, [1, 1])], Entities = [new EntitySave(4, null, default)] }, default);
        await table.SaveAsync(new SaveRegion(_region, 1, 7, []) { Chunks = [new ChunkEdits(other, 0, null)], Transfers = [5, 6] }, default);
        var load = await table.LoadAsync(new LoadRegion(_region, 1), default);

        var chunk = Assert.Single(load.Chunks);
        Assert.Equal((_chunk, 9ul), (chunk.Chunk, chunk.Stamp));
        Assert.Equal([1, 1], chunk.Delta!);
        Assert.Equal([3], Assert.Single(load.Entities).State!);
        Assert.Equal([5, 6], load.Notes[_region].Transfers);
    }

    [Fact]
    public async Task A_region_with_too_many_chunks_loads_their_ids_and_the_rows_on_request()
    {
        var table = Table();
        var (part, first) = (_region.Child(7), ChunkId.At(_region.Child(7).Centre));
        ChunkId[] chunks = [first, first.Neighbour(1, 0, 0), first.Neighbour(0, 9, 0), ChunkId.At(_region.Child(0).Centre)];
        await table.SaveAsync(new SaveRegion(_region, 1, 5, []) { Chunks = [.. chunks.Select((chunk, i) => new ChunkEdits(chunk, 3, [(byte)i]))] }, default);

        var whole = await table.LoadAsync(new LoadRegion(part, 2) { ChunksMax = 3 }, default);
        var paged = await table.LoadAsync(new LoadRegion(part, 2) { ChunksMax = 2 }, default);
        var rows = await table.LoadAsync(new LoadChunks(part, [chunks[2], first.Neighbour(2, 2, 2)]), default);

        Assert.Equal((3, 0), (whole.Chunks.Count, whole.PagedOut.Count));
        Assert.Empty(paged.Chunks);
        Assert.Equal(chunks[..3], chunks.Where(paged.PagedOut.Contains));
        Assert.Equal([2], Assert.Single(rows).Delta!);
    }

    [Fact]
    public async Task Who_loads_a_region_ends_the_writing_of_its_former_owner()
    {
        var (former, heir) = (Table(), Table());
        await former.SaveAsync(new SaveRegion(_region, 1, 5, []) { Chunks = [new ChunkEdits(_chunk, 3, [1])] }, default);

        var load = await heir.LoadAsync(new LoadRegion(_region, 2), default);
        var late = await former.SaveAsync(new SaveRegion(_region, 1, 6, []) { Chunks = [new ChunkEdits(_chunk, 4, [2])] }, default);
        var lateLoad = await former.LoadAsync(new LoadRegion(_region, 1), default);

        Assert.Equal([1], Assert.Single(load.Chunks).Delta!);
        Assert.Equal((SaveOutcome.Fenced, SaveOutcome.Fenced), (late.Outcome, lateLoad.Outcome));
        Assert.Equal(3, await world.ScalarAsync<long>($"SELECT stamp FROM region_chunks WHERE region = {(long)_region.Packed}"));
    }

    [Fact]
    public async Task A_part_that_was_written_leaves_the_rest_of_its_region_new()
    {
        var table = Table();
        var (low, high) = (_region.Child(0), _region.Child(7));
        await table.SaveAsync(new SaveRegion(low, 1, 5, []) { Entities = [new EntitySave(1, [1], low.Child(3))] }, default);

        var written = await table.LoadAsync(new LoadRegion(low.Child(1), 2), default);
        var other = await table.LoadAsync(new LoadRegion(high, 3), default);
        var whole = await table.LoadAsync(new LoadRegion(_region, 4), default);

        Assert.Equal((false, true, true), (written.IsNew, other.IsNew, whole.IsNew));
        Assert.Empty(other.MadeParts);
        Assert.Equal([low], whole.MadeParts);
    }

    [Fact]
    public async Task The_rows_say_how_far_they_go_and_whose_journal_goes_on()
    {
        var table = Table();
        await table.SaveAsync(new SaveRegion(_region, 3, 17, []) { Journal = JournalUse.Needed }, default);
        var named = await table.LoadAsync(new LoadRegion(_region, 4), default);
        await table.SaveAsync(new SaveRegion(_region, 4, 2, []), default);
        var full = await table.LoadAsync(new LoadRegion(_region, 5), default);

        Assert.Equal(new JournalNote(3, 17, "game-server-0", JournalUse.Needed), named.Notes[_region] with { Transfers = [] });
        Assert.Equal(new JournalNote(4, 2, "game-server-0", JournalUse.None), full.Notes[_region] with { Transfers = [] });
        Assert.True(named.IsNew);
    }

    [Fact]
    public async Task Whoever_has_a_part_of_a_region_or_the_whole_again_finds_what_lies_there()
    {
        var table = Table();
        var (low, high) = (_region.Child(0), _region.Child(7));
        var chunks = new[] { ChunkId.At(low.Centre), ChunkId.At(high.Centre) };
        await table.SaveAsync(
            new SaveRegion(_region, 1, 5, [])
            {
                Chunks = [.. chunks.Select(chunk => new ChunkEdits(chunk, 3, [1]))],
                Entities = [new EntitySave(1, [1], low.Child(3)), new EntitySave(2, [2], high.Child(3))],
            },
            default);

        var part = await table.LoadAsync(new LoadRegion(high, 2), default);
        await table.SaveAsync(
            new SaveRegion(high, 2, 1, [])
            {
                Chunks = [new ChunkEdits(chunks[1], 4, [2])],
                Entities = [new EntitySave(2, [3], high.Child(4)), new EntitySave(1, null, default)],
            },
            default);
        var whole = await table.LoadAsync(new LoadRegion(_region, 3), default);

        Assert.False(part.IsNew);
        Assert.Equal(chunks[1], Assert.Single(part.Chunks).Chunk);
        Assert.Equal([2], Assert.Single(part.Entities).State!);
        Assert.Equal([(chunks[0], 3ul), (chunks[1], 4ul)], whole.Chunks.Select(chunk => (chunk.Chunk, chunk.Stamp)).Order());

        // The part had no say over what lies in another one.
        Assert.Equal([[1], [3]], whole.Entities.Select(row => row.State!));
    }

    [Fact]
    public async Task Who_has_a_part_ends_the_writing_of_whoever_had_the_whole_and_the_other_way_round()
    {
        var (former, heir) = (Table(), Table());
        var part = _region.Child(2).Child(2);
        await former.SaveAsync(new SaveRegion(_region, 1, 5, []), default);
        await heir.SaveAsync(new SaveRegion(part, 2, 5, []), default);
        var late = await former.SaveAsync(new SaveRegion(_region, 1, 6, []), default);
        var again = await former.SaveAsync(new SaveRegion(_region, 2, 6, []), default);
        var beside = await former.SaveAsync(new SaveRegion(_region.Child(3), 2, 6, []), default);
        var united = await former.SaveAsync(new SaveRegion(_region, 3, 6, []), default);
        var lateToo = await heir.SaveAsync(new SaveRegion(part, 2, 6, []), default);

        Assert.Equal((SaveOutcome.Fenced, SaveOutcome.Fenced, SaveOutcome.Committed), (late.Outcome, again.Outcome, beside.Outcome));
        Assert.Equal((SaveOutcome.Committed, SaveOutcome.Fenced), (united.Outcome, lateToo.Outcome));
    }

    [Fact]
    public async Task Whose_journal_goes_on_is_told_by_who_last_had_each_part_of_a_region()
    {
        var table = Table();
        var part = _region.Child(1);
        await table.SaveAsync(new SaveRegion(_region, 1, 9, []) { Journal = JournalUse.Needed }, default);
        await table.SaveAsync(new SaveRegion(part, 2, 9, []) { Journal = JournalUse.Needed }, default);
        var saved = await table.LoadAsync(new LoadRegion(part, 3), default);
        var other = await table.LoadAsync(new LoadRegion(_region.Child(2), 3), default);
        var whole = await table.LoadAsync(new LoadRegion(_region, 4), default);
        await table.SaveAsync(new SaveRegion(_region, 4, 1, []) { Journal = JournalUse.Needed }, default);
        var united = await table.LoadAsync(new LoadRegion(_region, 4), default);

        Assert.Equal([part], saved.Notes.Keys);
        Assert.Equal([_region], other.Notes.Keys);
        Assert.Equal([_region, part], whole.Notes.Keys.Order());
        Assert.Equal([_region], united.Notes.Keys);
    }

    // Where a lump lies.
    private RegionId Cell(int index) => _region.Child(index).Child(index);

    private PlayerTable Table() => new(world.Source, "game-server-0", Guid.NewGuid());
}
