using Npgsql;
using NpgsqlTypes;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>The table of who has owned which region.</summary>
internal sealed class OwnerStore(NpgsqlDataSource database)
{
    /// <summary>Owners of one region that are told.</summary>
    private const int OwnersMax = 100;

    private static readonly TimeSpan KeptFor = TimeSpan.FromDays(30);

    /// <summary>Notes the owners of these epochs, where they are not noted yet.</summary>
    public async Task WriteAsync(IReadOnlyCollection<RegionRecord> regions, CancellationToken cancellation)
    {
        await using var command = database.CreateCommand(
            """
            INSERT INTO region_owners (region, epoch, owner, incarnation)
            SELECT * FROM ROWS FROM (unnest($1), unnest($2), unnest($3), unnest($4)) ON CONFLICT (region, epoch) DO NOTHING
            """);
        Add(NpgsqlDbType.Bigint, regions.Select(region => (long)region.Id.Packed).ToArray());
        Add(NpgsqlDbType.Bigint, regions.Select(region => (long)region.Epoch).ToArray());
        Add(NpgsqlDbType.Text, regions.Select(region => region.Owner.Server).ToArray());
        Add(NpgsqlDbType.Uuid, regions.Select(region => region.Owner.Incarnation.Value).ToArray());
        await command.ExecuteNonQueryAsync(cancellation);

        void Add(NpgsqlDbType type, object values) => command.Parameters.Add(new NpgsqlParameter { NpgsqlDbType = NpgsqlDbType.Array | type, Value = values });
    }

    /// <summary>Deletes what is a month old.</summary>
    public async Task ForgetAsync(CancellationToken cancellation)
    {
        if (await Retention.CutoffAsync(database, KeptFor, cancellation) is { } before)
            await database.ChangeRowsAsync("DELETE FROM region_owners WHERE since < $1", [before], cancellation);
    }

    /// <summary>The newest owners of a region, the newest first; null if the database does not answer.</summary>
    public async Task<IReadOnlyList<PastOwner>?> TryReadAsync(RegionId region, CancellationToken cancellation)
    {
        try
        {
            await using var command = database.CreateCommand(
                "SELECT epoch, owner, incarnation, since FROM region_owners WHERE region = $1 ORDER BY epoch DESC LIMIT $2");
            command.Parameters.Add(new NpgsqlParameter<long> { TypedValue = (long)region.Packed });
            command.Parameters.Add(new NpgsqlParameter<int> { TypedValue = OwnersMax });
            await using var reader = await command.ExecuteReaderAsync(cancellation);
            var owners = new List<PastOwner>();
            while (await reader.ReadAsync(cancellation))
                owners.Add(new PastOwner((ulong)reader.GetInt64(0), reader.GetString(1), reader.GetGuid(2), reader.GetFieldValue<DateTimeOffset>(3)));

            return owners;
        }
        catch (Exception exception) when (FenceStore.IsUnreachable(exception, cancellation))
        {
            return null;
        }
    }
}

/// <summary>An entry of a region's ownership history.</summary>
/// <param name="Epoch">The epoch of this ownership.</param>
/// <param name="Owner">The name of the server.</param>
/// <param name="Incarnation">The server's incarnation (one run of its process).</param>
/// <param name="Since">When it was recorded: within a second of the Raft commit, if the database was available.</param>
internal sealed record PastOwner(ulong Epoch, string Owner, Guid Incarnation, DateTimeOffset Since);
