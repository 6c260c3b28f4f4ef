using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Claims and forgets parcels (rule G11). Its methods throw what the database throws.</summary>
internal sealed class ParcelTable(NpgsqlDataSource database)
{
    /// <summary>Far longer than a save that has timed out can still be committed.</summary>
    private static readonly TimeSpan CollectedKeptFor = TimeSpan.FromHours(1);

    private long _cleanUpAt;

    /// <summary>One round trip if there is nothing to claim. One call at a time.</summary>
    public async Task<ILookup<RegionId, EntitySave>> CollectAsync(CollectParcels request, CancellationToken cancellation)
    {
        await CleanUpAsync(request.Now, cancellation);
        await using var connection = await database.OpenConnectionAsync(cancellation);
        await using var probe = new NpgsqlBatch(connection);
        probe.BatchCommands.Add(Commands.ForBatch(
            ParcelsSql.Recipients, request.Regions.SelectMany(region => region.Recipients).Select(id => (long)id).ToArray()));
        probe.BatchCommands.Add(Commands.ForBatch(
            ParcelsSql.DueHomes, request.Regions.Select(region => ParcelRows.Home(region.Region)).Distinct().ToArray(), request.Now));
        var found = await ReadAsync(probe, row => (ulong)row.GetInt64(0), cancellation);
        var recipients = found.Where(id => id.Statement == 0).Select(id => id.Row).ToHashSet();

        await using var claims = new NpgsqlBatch(connection);
        var collectors = new List<RegionId>();
        foreach (var region in request.Regions)
        {
            var home = ParcelRows.Home(region.Region);
            foreach (var (recipient, count) in region.Shares(recipients))
                Claim(region, ParcelsSql.ClaimForRecipient, (long)recipient, (long)count, home, (long)region.Cell.Packed, request.Now);
            if (found.Contains((1, (ulong)home)))
                Claim(region, ParcelsSql.ClaimDue, home, (long)region.DueMax, RegionTable.Inside(region.Region), request.Now);
        }

        var rows = collectors.Count == 0
            ? []
            : await ReadAsync(claims, row => new EntitySave((ulong)row.GetInt64(0), (byte[])row[1], default), cancellation);
        return rows.ToLookup(claimed => collectors[claimed.Statement], claimed => claimed.Row);

        void Claim(ParcelCollector region, string sql, params object[] values)
        {
            collectors.Add(region.Region);
            claims.BatchCommands.Add(Commands.ForBatch(sql, values));
        }
    }

    private static async Task<List<(int Statement, T Row)>> ReadAsync<T>(
        NpgsqlBatch batch, Func<NpgsqlDataReader, T> read, CancellationToken cancellation)
    {
        var rows = new List<(int, T)>();
        await using var reader = await batch.ExecuteReaderAsync(cancellation);
        for (var statement = 0; statement < batch.BatchCommands.Count; statement++, await reader.NextResultAsync(cancellation))
        {
            while (await reader.ReadAsync(cancellation))
                rows.Add((statement, read(reader)));
        }

        return rows;
    }

    // A page with each poll, until none is left.
    private async Task CleanUpAsync(long now, CancellationToken cancellation)
    {
        if (now < _cleanUpAt)
            return;

        _cleanUpAt = now + (long)StorageLimits.BetweenDeletions.TotalMilliseconds;
        if (await Retention.CutoffAsync(database, CollectedKeptFor, cancellation) is { } before &&
            await database.ChangeRowsAsync(ParcelsSql.KeepCollected, [before], cancellation) +
            await database.ChangeRowsAsync(ParcelsSql.DeleteCollected, [before], cancellation) >= ParcelsSql.DeletedMax)
            _cleanUpAt = now;
    }
}
