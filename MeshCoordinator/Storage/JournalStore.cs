using Npgsql;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>What regions' rows say of the journals that go on from them. Game servers write it; here an operator gives a journal up.</summary>
internal sealed class JournalStore(NpgsqlDataSource database)
{
    // Who owns the region by now has written nothing yet: it waits, perhaps for several that had its space. Of an open region the owner itself is asked, not an
    // operator; and the fence of one that is divided belongs to nobody. With journal = 1 the region still uses every journal that can be read.
    private const string ForfeitSql =
        """
        UPDATE region_journals SET journal = 1, forfeited_by = $2, forfeited_at = now()
        WHERE region = ANY($3) AND journal = 2 AND epoch < (SELECT epoch FROM region_fences WHERE region = $1 AND incarnation <> $4)
        RETURNING server
        """;

    /// <summary>
    /// Lets a region open without the journal that it waits for, and returns whose that is; null if it waits for none. Throws what
    /// <see cref="FenceStore.IsUnreachable"/> knows.
    /// </summary>
    public async Task<string?> ForfeitAsync(RegionId region, string by, CancellationToken cancellation)
    {
        await using var command = database.CreateCommand(ForfeitSql);
        command.Parameters.Add(new NpgsqlParameter<long> { TypedValue = (long)region.Packed });
        command.Parameters.Add(new NpgsqlParameter<string> { TypedValue = by });
        command.Parameters.Add(new NpgsqlParameter<long[]> { TypedValue = [.. SharedSpace.Of(region).Select(id => (long)id.Packed)] });
        command.Parameters.Add(new NpgsqlParameter<Guid> { TypedValue = Guid.Empty });
        return (string?)await command.ExecuteScalarAsync(cancellation);
    }
}
