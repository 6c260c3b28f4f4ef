using Npgsql;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Storage;

/// <summary>
/// The world's time in PostgreSQL, and the retentions that depend on it. The mesh's clock dates the periods.
/// </summary>
public sealed class WorldClockStoreTests : IAsyncLifetime
{
    private static readonly TimeSpan Month = TimeSpan.FromDays(30);
    private static readonly IReadOnlyList<Migration> Migrations = Migration.ReadAll(typeof(WorldClockStore).Assembly);

    private readonly DateTimeOffset _now = DateTimeOffset.FromUnixTimeSeconds(DateTimeOffset.UtcNow.ToUnixTimeSeconds() - 60);
    private NpgsqlDataSource _source = null!;

    private WorldClockStore Store => new(_source);

    public async ValueTask InitializeAsync() => _source = NpgsqlDataSource.Create(await SharedPostgres.CreateDatabaseAsync());

    public ValueTask DisposeAsync() => _source.DisposeAsync();

    [Fact]
    public async Task A_world_from_before_the_worlds_time_ran_until_its_last_change_of_owner_and_keeps_the_calendar()
    {
        await MigrateAsync(count: 4);
        await _source.ChangeRowsAsync("INSERT INTO region_fences VALUES (1, 1, $1, $2)", [Guid.Empty, _now - Month], default);
        Assert.Null(await CutoffAsync());

        await MigrateAsync();

        var stored = (await Store.ReadAsync(default))!.Value;
        Assert.Equal(_now - Month, stored.Time.Running);
        Assert.True(stored.Time.Now > _now);
        Assert.Equal(_now - 2 * Month, await CutoffAsync());
    }

    [Fact]
    public async Task A_world_of_1_3_keeps_its_times()
    {
        await MigrateAsync(count: 5);
        var time = new WorldTime(_now - Month, _now - 2 * Month);
        await _source.ChangeRowsAsync(WorldClockSql.Save, [time.Now, time.Running], default);

        await MigrateAsync();

        Assert.Equal(time, (await Store.ReadAsync(default))!.Value.Time);
        Assert.Equal(_now - 3 * Month, await CutoffAsync());
    }

    [Fact]
    public async Task Retention_counts_only_the_time_in_which_the_mesh_ran()
    {
        await MigrateAsync();
        await SaveAsync(ranDays: 0, day: 0);
        await SaveAsync(ranDays: 20, day: 20);
        Assert.Null(await CutoffAsync());

        // A stop of a year, or clocks that have jumped so far.
        await SaveAsync(ranDays: 20, day: 385);
        Assert.Null(await CutoffAsync());
        await SaveAsync(ranDays: 35, day: 400);
        Assert.Equal(Day(5), await CutoffAsync());
        await SaveAsync(ranDays: 55, day: 420);
        Assert.Equal(Day(390), await CutoffAsync());
    }

    [Fact]
    public async Task What_was_dated_by_a_clock_that_was_behind_is_kept_for_its_whole_time()
    {
        await MigrateAsync();
        await SaveAsync(ranDays: 0, day: 400);
        await SaveAsync(ranDays: 50, day: 85);
        await SaveAsync(ranDays: 51, day: 451);
        await SaveAsync(ranDays: 79, day: 479);
        Assert.Equal(Day(85), await CutoffAsync());

        await SaveAsync(ranDays: 82, day: 482);
        Assert.Equal(Day(452), await CutoffAsync());
    }

    private DateTimeOffset Day(int number) => _now.AddDays(number - 1000);

    private Task SaveAsync(int ranDays, int day) => Store.SaveAsync(new WorldTime(Day(day), Day(ranDays)), Day(day), default);

    private Task<DateTimeOffset?> CutoffAsync() => Retention.CutoffAsync(_source, Month, default);

    private Task<IReadOnlyList<string>> MigrateAsync(int count = int.MaxValue) =>
        new MigrationRun(_source, "MeshCoordinator", [.. Migrations.Take(count)]).ApplyAsync(default);
}
