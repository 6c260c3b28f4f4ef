using Npgsql;
using NpgsqlTypes;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.GameServer.Simulation;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The statements on <c>region_journals</c>. Whoever writes holds the region's fence.</summary>
internal static class JournalTable
{
    /// <summary>Adds to a save what its rows say of themselves.</summary>
    public static NpgsqlBatchCommand Note(SaveRegion save, string server) => new(
        """
        INSERT INTO region_journals (region, epoch, number, server, journal, transfers, heir_server, heir_incarnation, heir_epoch)
        VALUES ($1, $2, $3, $4, $5, $6, $7, $8, $2)
        ON CONFLICT (region) DO UPDATE SET epoch = excluded.epoch, number = excluded.number, server = excluded.server, journal = excluded.journal,
            transfers = excluded.transfers, heir_server = excluded.heir_server, heir_incarnation = excluded.heir_incarnation, heir_epoch = excluded.heir_epoch
        """)
    {
        Parameters =
        {
            new NpgsqlParameter<long> { TypedValue = (long)save.Region.Packed },
            new NpgsqlParameter<long> { TypedValue = (long)save.Epoch },
            new NpgsqlParameter<long> { TypedValue = (long)save.Number },
            new NpgsqlParameter<string> { TypedValue = server },
            new NpgsqlParameter<long> { TypedValue = (long)save.Journal },
            new NpgsqlParameter<byte[]> { TypedValue = save.Transfers },
            new NpgsqlParameter { Value = save.Heir?.Server ?? (object)DBNull.Value, NpgsqlDbType = NpgsqlDbType.Text },
            new NpgsqlParameter { Value = save.Heir?.Incarnation ?? (object)DBNull.Value, NpgsqlDbType = NpgsqlDbType.Uuid },
        },
    };

    /// <summary>Reads what the rows of these regions say; those of which nothing was written are left out. Throws what the database throws.</summary>
    public static async Task<Dictionary<RegionId, JournalNote>> ReadAsync(
        NpgsqlDataSource database, IReadOnlyList<RegionId> regions, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        return await ReadAsync(connection, regions, cancellation);
    }

    /// <summary>Likewise, within a transaction.</summary>
    public static async Task<Dictionary<RegionId, JournalNote>> ReadAsync(
        NpgsqlConnection connection, IReadOnlyList<RegionId> regions, CancellationToken cancellation)
    {
        await using var command = new NpgsqlCommand(
            """
            SELECT region, epoch, number, server, journal, coalesce(transfers, ''), CASE WHEN heir_epoch = epoch THEN heir_server END, heir_incarnation
            FROM region_journals WHERE region = ANY($1)
            """, connection)
        {
            Parameters =
            {
                new NpgsqlParameter { NpgsqlDbType = NpgsqlDbType.Array | NpgsqlDbType.Bigint, Value = regions.Select(id => (long)id.Packed).ToArray() },
            },
        };
        var notes = new Dictionary<RegionId, JournalNote>();
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        while (await reader.ReadAsync(cancellation))
        {
            if (RegionId.TryUnpack((ulong)reader.GetInt64(0), out var region))
            {
                notes[region] = new JournalNote((ulong)reader.GetInt64(1), (ulong)reader.GetInt64(2), reader.GetString(3), (JournalUse)reader.GetInt64(4))
                {
                    Transfers = reader.GetFieldValue<byte[]>(5),
                    Heir = reader.IsDBNull(6) ? null : new Heir(reader.GetString(6), reader.GetGuid(7)),
                };
            }
        }

        return notes;
    }
}
