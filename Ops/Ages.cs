using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops;

/// <summary>The ages in a selection. They count only the time in which the mesh ran.</summary>
internal static class Ages
{
    /// <summary>Those owners who have not played for so long, and whose friends have not either. Never 0, which is nobody.</summary>
    public static async Task<HashSet<long>> AbsentAmongAsync(
        NpgsqlDataSource database, IEnumerable<long> owners, TimeSpan absence, CancellationToken cancellation)
    {
        var absent = owners.Where(owner => owner != 0).ToHashSet();
        var since = await CutoffAsync(database, absence, cancellation);
        foreach (var some in absent.Chunk(1000).ToArray())
            absent.ExceptWith(await database.ReadRowsAsync(PlayersSql.ActiveAmong, [some, since], row => row.GetInt64(0), cancellation));
        return absent;
    }

    public static async Task<DateTime> CutoffAsync(NpgsqlDataSource database, TimeSpan time, CancellationToken cancellation) =>
        (await Retention.CutoffAsync(database, time, cancellation))?.UtcDateTime ?? DateTime.UnixEpoch;
}
