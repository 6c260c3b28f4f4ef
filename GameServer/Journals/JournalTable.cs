using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>Reads the metadata of checkpoints from <c>region_journals</c>.</summary>
internal static class JournalTable
{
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
