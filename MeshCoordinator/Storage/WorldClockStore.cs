using Npgsql;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>The row of the world's time. Its methods throw what <see cref="FenceStore.IsUnreachable"/> knows.</summary>
internal sealed class WorldClockStore(NpgsqlDataSource database)
{
    public async Task<StoredTime?> ReadAsync(CancellationToken cancellation) =>
        await database.ReadRowsAsync(WorldClockSql.Read, [], Read, cancellation) is [var row] ? row : null;

    /// <param name="time">The reading.</param>
    /// <param name="meshTime">The mesh's time of day at that moment.</param>
    /// <param name="cancellation">Cancels it.</param>
    public async Task SaveAsync(WorldTime time, DateTimeOffset meshTime, CancellationToken cancellation)
    {
        // The period comes first, so that a retention never counts a new running time by the dates of an earlier period.
        if (await database.ChangeRowsAsync(WorldClockSql.BeginPeriodIfShifted, [time.Running, meshTime], cancellation) > 0)
            await database.ChangeRowsAsync(WorldClockSql.DeleteEarliestPeriods, [], cancellation);
        await database.ChangeRowsAsync(WorldClockSql.Save, [time.Now, time.Running], cancellation);
    }

    private static StoredTime Read(NpgsqlDataReader row) => new(
        new WorldTime(row.GetFieldValue<DateTimeOffset>(0), row.GetFieldValue<DateTimeOffset>(1)), row.GetDateTime(3) - row.GetDateTime(2));
}
