using Npgsql;
using NpgsqlTypes;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>The statements on <c>region_journals</c>. Whoever writes holds the region's fence.</summary>
internal static class JournalTable
{
    /// <summary>Writes a checkpoint's metadata. False if a later checkpoint of the same epoch is there.</summary>
    /// <remarks>
    /// A SELECT would scan this small table on PostgreSQL, and its predicate lock would make the saves of all regions conflict with each other.
    /// </remarks>
    public static async Task<bool> TryWriteAsync(NpgsqlConnection connection, SaveRegion save, string server, CancellationToken cancellation)
    {
        await using var command = connection.Command(
            CheckpointsSql.SaveMetadata, (long)save.Region.Packed, (long)save.Epoch, (long)save.Number, server, (long)save.Journal, save.Transfers,
            new NpgsqlParameter { Value = save.Heir?.Server ?? (object)DBNull.Value, NpgsqlDbType = NpgsqlDbType.Text },
            new NpgsqlParameter { Value = save.Heir?.Incarnation ?? (object)DBNull.Value, NpgsqlDbType = NpgsqlDbType.Uuid });
        return await command.ExecuteNonQueryAsync(cancellation) > 0;
    }

    /// <summary>Reads what the rows of these regions say; those of which nothing was written are left out. Throws what the database throws.</summary>
    public static Task<Dictionary<RegionId, JournalNote>> ReadAsync(
        NpgsqlDataSource database, IReadOnlyList<RegionId> regions, CancellationToken cancellation) =>
        database.RunSerializableAsync((connection, token) => ReadAsync(connection, regions, token), cancellation);

    /// <summary>Likewise, within a transaction.</summary>
    public static async Task<Dictionary<RegionId, JournalNote>> ReadAsync(
        NpgsqlConnection connection, IReadOnlyList<RegionId> regions, CancellationToken cancellation)
    {
        await using var command = connection.Command(CheckpointsSql.ReadMetadata, regions.Select(id => (long)id.Packed).ToArray());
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
