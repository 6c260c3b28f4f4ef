using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>Rules C1 and C2 on a real PostgreSQL. Each region has a server of its own.</summary>
public sealed class CheckpointCommitTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    private static int s_nextRegion;

    private readonly Dictionary<RegionId, PlayerTable> _tables = [];
    private readonly RegionId _a = NewRegion();
    private readonly RegionId _b = NewRegion();
    private readonly RegionId _c = NewRegion();

    [Fact]
    public async Task A_checkpoint_is_not_visible_before_the_one_that_it_needs()
    {
        var arrival = Save(_b, 7, needs: At(_a, 5));

        var held = await SaveAsync(arrival);
        await SaveAsync(Save(_a, 4));
        var stillHeld = await SaveAsync(arrival);
        var visibleEarly = await NumbersAsync();
        await SaveAsync(Save(_a, 5));
        var committed = await SaveAsync(arrival);

        Assert.Equal((SaveOutcome.Held, SaveOutcome.Held, SaveOutcome.Committed), (held.Outcome, stillHeld.Outcome, committed.Outcome));
        Assert.Equal([At(_a, 5)], held.Missing);
        Assert.Equal(("4", "5 7"), (visibleEarly, await NumbersAsync()));
    }

    [Theory]
    [InlineData(SaveOutcome.Committed)]
    [InlineData(SaveOutcome.Held)]
    public async Task A_checkpoint_that_has_given_up_a_neighbour_marks_the_gap(SaveOutcome outcome)
    {
        var save = Save(_a, 1) with { Gaps = [At(_b, 20)], Needs = outcome == SaveOutcome.Held ? [At(_c, 1)] : [] };

        Assert.Equal(outcome, (await SaveAsync(save)).Outcome);

        Assert.Equal(20, await world.ScalarAsync<long>($"SELECT number FROM checkpoint_gaps WHERE neighbour = {(long)_b.Packed}"));
    }

    [Fact]
    public async Task Checkpoints_that_need_each_other_are_committed_together_with_all_their_rows()
    {
        var player = new PlayerId((ulong)_a.X);
        await Table(_a).ClaimAsync(new LoadPlayer(1, player, 1, _a, new Dictionary<RegionId, ulong> { [_a] = 1 }), default);
        var (inventory, chunk, heir) = (new Inventory(), ChunkId.At(_a.Origin), new Heir("heir", Guid.NewGuid()));
        inventory[3] = 9;
        var first = Save(_a, 5, At(_b, 6)) with
        {
            Players = [new PlayerSave(player, 1, 1, _a.PartAt(_a.Origin, RegionId.LevelMax), _a.Origin, inventory, new Progress(2, 3), Online: true)],
            Chunks = [new ChunkEdits(chunk, 8, [1, 2])],
            Transfers = [4],
            Journal = JournalUse.Needed,
            Heir = heir,
        };

        await SaveAsync(first);
        await SaveAsync(Save(_b, 6, At(_c, 7)));
        var before = await NumbersAsync();
        var last = await SaveAsync(Save(_c, 7, At(_a, 5)));

        Assert.Equal(("", SaveOutcome.Committed, "5 6 7"), (before, last.Outcome, await NumbersAsync()));
        var rows = await Table(_a).LoadAsync(new LoadRegion(_a, 1), default);
        var claimed = await Table(_a).ClaimAsync(new LoadPlayer(1, player, 2, _a, new Dictionary<RegionId, ulong> { [_a] = 1 }), default);
        Assert.Equal((inventory, new Progress(2, 3), _a.Origin), (claimed.Inventory, claimed.Progress, claimed.Place!.Value));
        Assert.Equal([1, 2], Assert.Single(rows.Chunks).Delta);
        Assert.Equal((JournalUse.Needed, heir, $"{_a}", 4), (rows.Notes[_a].Use, rows.Notes[_a].Heir, rows.Notes[_a].Server, rows.Notes[_a].Transfers[0]));
        Assert.Equal(SaveOutcome.Committed, (await SaveAsync(first)).Outcome);
        Assert.Equal(0, await world.ScalarAsync<long>($"SELECT count(*) FROM held_checkpoints WHERE region IN ({Ids})"));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_checkpoint_above_the_message_limit_of_CockroachDB_is_held_in_parts_and_committed_whole()
    {
        PostgresServer.Require();
        await using var proxy = new StatementProxy(world.ConnectionString, Task.FromResult);
        await using var source = NpgsqlDataSource.Create($"{proxy.ConnectionString};Pooling=false");
        foreach (var region in (RegionId[])[_a, _b])
            _tables[region] = new PlayerTable(source, $"{region}", Guid.NewGuid());
        var (first, second) = (Large(Save(_a, 5, At(_b, 6))), Large(Save(_b, 6, At(_a, 5))));
        var countParts = $"SELECT count(*) FROM held_checkpoint_parts WHERE region IN ({Ids})";

        // An earlier checkpoint is replaced, and a repetition adds nothing.
        foreach (var save in (SaveRegion[])[first with { Number = 4 }, first, first])
            Assert.Equal((SaveOutcome.Held, 5), ((await SaveAsync(save)).Outcome, await world.ScalarAsync<long>(countParts)));
        Assert.Equal((SaveOutcome.Committed, "5 6"), ((await SaveAsync(second)).Outcome, await NumbersAsync()));

        var stored = (await Table(_a).LoadAsync(new LoadRegion(_a, 1), default)).Chunks.ToDictionary(chunk => chunk.Chunk);
        Assert.All(first.Chunks, chunk => Assert.True(chunk.Delta.SequenceEqual(stored[chunk.Chunk].Delta)));
        Assert.Equal(0, await world.ScalarAsync<long>(countParts));
        Assert.Null(HeldCheckpointFormat.TryRead([]));

        static SaveRegion Large(SaveRegion save) => save with
        {
            Chunks = [.. Enumerable.Range(0, 1000).Select(i => new ChunkEdits(
                Offset(ChunkId.At(save.Region.Origin), i), 8, [.. Enumerable.Repeat((byte)i, 17_000)]))],
        };

        static ChunkId Offset(ChunkId corner, int i) => new(corner.X + i % 10, corner.Y + i / 10 % 10, corner.Z + i / 100);
    }

    [Fact]
    public async Task Of_two_that_need_each_other_and_arrive_at_once_one_commits_both()
    {
        for (var number = 1ul; number <= 20; number++)
        {
            await Task.WhenAll(SaveAsync(Save(_a, number, At(_b, number))), SaveAsync(Save(_b, number, At(_a, number))));

            Assert.Equal($"{number} {number}", await NumbersAsync());
        }
    }

    [Fact]
    public async Task A_held_checkpoint_of_a_fenced_owner_is_never_committed_and_a_later_epoch_meets_the_need()
    {
        await SaveAsync(Save(_a, 5, At(_b, 6)));
        var successor = new PlayerTable(world.Source, "successor", Guid.NewGuid());
        await successor.LoadAsync(new LoadRegion(_a, 2), default);

        var held = await SaveAsync(Save(_b, 6, At(_a, 5)));
        await successor.SaveAsync(Save(_a, 1, At(_b, 6)) with { Epoch = 2 }, default);

        Assert.Equal((SaveOutcome.Held, "1 6"), (held.Outcome, await NumbersAsync()));
    }

    [Fact]
    public async Task A_database_that_went_back_refuses_saves_and_logins_until_the_region_is_rewritten()
    {
        await SaveAsync(Save(_a, 5));
        var lost = At(_a, 8);
        var login = new LoadPlayer(1, new PlayerId((ulong)_a.X), 1, _a, new Dictionary<RegionId, ulong> { [_a] = 1 }) { Bases = [lost] };

        var refused = await SaveAsync(Save(_a, 9) with { Bases = [lost] });

        Assert.Equal((SaveOutcome.DatabaseBehind, lost, "5"), (refused.Outcome, Assert.Single(refused.Missing), await NumbersAsync()));
        Assert.Equal([lost, At(_b, 1)], (await Table(_a).ProbeAsync(new ProbeDatabase([At(_a, 5), lost, At(_b, 1)]), default)).Missing);
        Assert.Equal(LoadOutcome.Failed, (await Table(_a).ClaimAsync(login, default)).Outcome);

        await SaveAsync(Save(_a, 10) with { IsRewrite = true });

        Assert.Equal(("10", LoadOutcome.Claimed), (await NumbersAsync(), (await Table(_a).ClaimAsync(login, default)).Outcome));
    }

    private string Ids => $"{(long)_a.Packed}, {(long)_b.Packed}, {(long)_c.Packed}";

    private static RegionId NewRegion() => new(0, Interlocked.Increment(ref s_nextRegion), 3, 0);

    private static LogPosition At(RegionId region, ulong number) => new(region, 1, number);

    // Each adds an item drop whose id is the checkpoint's number, and removes the one before.
    private static SaveRegion Save(RegionId region, ulong number, params LogPosition[] needs) => new(region, 1, number, [])
    {
        Needs = needs,
        Entities = [new EntitySave(number, [1], region.PartAt(region.Origin, RegionId.LevelMax)), new EntitySave(number - 1, null, default)],
    };

    private PlayerTable Table(RegionId region) =>
        _tables.TryGetValue(region, out var table) ? table : _tables[region] = new PlayerTable(world.Source, $"{region}", Guid.NewGuid());

    private Task<SaveResult> SaveAsync(SaveRegion save) => Table(save.Region).SaveAsync(save, default);

    /// <summary>The checkpoints whose item drops a backup would see.</summary>
    private async Task<string> NumbersAsync()
    {
        var cells = new[] { _a, _b, _c }.Select(region => (long)region.PartAt(region.Origin, RegionId.LevelMax).Packed).ToArray();
        return string.Join(' ', await PlanetarySurvival.Storage.SerializableTransactions.ReadRowsAsync(
            world.Source, "SELECT lump FROM region_lumps WHERE region = ANY($1) ORDER BY lump", [cells], row => row.GetInt64(0), default));
    }
}
