using Npgsql;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.MeshCoordinator.Tests.Storage;

/// <summary>
/// The world's time in PostgreSQL, and the retentions that depend on it. The database's clock is "set" by moving the row.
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
    public async Task A_world_of_an_earlier_release_begins_at_its_last_change_of_owner()
    {
        await MigrateAsync(count: 4);
        await _source.ChangeRowsAsync("INSERT INTO region_fences VALUES (1, 1, $1, $2)", [Guid.Empty, _now - Month], default);
        Assert.Equal(_now - Month, await CutoffAsync(_now));

        await MigrateAsync();

        var stored = (await Store.ReadAsync(default))!.Value;
        Assert.Equal(new WorldTime(_now - Month, TimeSpan.Zero), stored.Time);
        Assert.True(stored.Age > Month);
    }

    [Fact]
    public async Task Retention_goes_by_the_settled_time_however_far_the_other_clocks_are_ahead()
    {
        await MigrateAsync();
        Assert.Null(await Store.ReadAsync(default));
        var time = new WorldTime(_now - 12 * Month, Unsettled: Month);

        await Store.SaveAsync(time, default);

        Assert.Equal(time, (await Store.ReadAsync(default))!.Value.Time);
        Assert.Equal(_now - 14 * Month, await CutoffAsync(_now + 100 * Month));
    }

    [Fact]
    public async Task Nothing_is_deleted_for_one_period_after_the_databases_clock_has_jumped_back()
    {
        await MigrateAsync();
        await Store.SaveAsync(new WorldTime(_now - 2 * Month, default), default);
        await _source.ChangeRowsAsync("UPDATE world_clock SET saved_at = saved_at + INTERVAL '1 year'", [], default);

        await Store.SaveAsync(new WorldTime(_now - 2 * Month, default), default);
        Assert.Null(await CutoffAsync(_now));
        await Store.SaveAsync(new WorldTime(_now - Month, default), default);
        Assert.Equal(_now - 2 * Month, await CutoffAsync(_now));
    }

    private Task<DateTimeOffset?> CutoffAsync(DateTimeOffset now) => Retention.CutoffAsync(_source, now, Month, default);

    private Task<IReadOnlyList<string>> MigrateAsync(int count = int.MaxValue) =>
        new MigrationRun(_source, "MeshCoordinator", [.. Migrations.Take(count)]).ApplyAsync(default);
}
