using Npgsql;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>The row of the world's time. Its methods throw what <see cref="FenceStore.IsUnreachable"/> knows.</summary>
internal sealed class WorldClockStore(NpgsqlDataSource database)
{
    public async Task<StoredTime?> ReadAsync(CancellationToken cancellation) =>
        await database.ReadRowsAsync(WorldClockSql.Read, [], Read, cancellation) is [var row] ? row : null;

    public Task SaveAsync(WorldTime time, CancellationToken cancellation) =>
        database.ChangeRowsAsync(WorldClockSql.Save, [time.Now, time.Settled], cancellation);

    private static StoredTime Read(NpgsqlDataReader row) => new(
        new WorldTime(row.GetFieldValue<DateTimeOffset>(0), row.GetDateTime(0) - row.GetDateTime(1)),
        row.GetDateTime(4) - row.GetDateTime(2));
}
