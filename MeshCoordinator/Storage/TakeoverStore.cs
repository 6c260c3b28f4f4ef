using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator.Storage;

/// <summary>Takes the world from the active mesh (rule L9).</summary>
internal sealed class TakeoverStore(NpgsqlDataSource database)
{
    // It reads the rows of all players.
    private static readonly TimeSpan ExtraTime = TimeSpan.FromMinutes(2);

    /// <summary>
    /// In one transaction, fences every server off, gives up all journals, and names a new mesh. Returns null and changes nothing if the
    /// active mesh is no longer <paramref name="replaced"/>. Throws what <see cref="FenceStore.IsUnreachable"/> knows.
    /// </summary>
    public Task<Takeover?> TakeOverAsync(
        Guid replaced, Guid mesh, string by, CancellationToken cancellation) => database.RunSerializableAsync(
        async (connection, token) =>
        {
            var active = await connection.ReadRowsAsync(
                FencesSql.LockMesh, [], row => row.IsDBNull(0) ? Guid.Empty : row.GetGuid(0), token);
            if (active.SingleOrDefault() != replaced)
                return null;

            var journals = await connection.ReadRowsAsync(
                FencesSql.ForfeitEveryJournal, [by],
                row => (RegionId.TryUnpack((ulong)row.GetInt64(0), out var id) ? id : default, row.GetString(1)), token);

            await using var logOut = connection.Command(FencesSql.LogEverybodyOut);
            logOut.CommandTimeout = (int)ExtraTime.TotalSeconds;
            var players = await logOut.ExecuteNonQueryAsync(token);

            await using var fence = new NpgsqlCommand(Fences.RaiseAboveAll(known: 0), connection);
            fence.CommandTimeout = logOut.CommandTimeout;
            await fence.ExecuteNonQueryAsync(token);

            var rows = await connection.ReadRowsAsync(
                FencesSql.NameMesh, [mesh], row => (Generation: (ulong)row.GetInt64(0), AliveAt: GenerationStore.TimeOf(row, 1)), token);
            return new Takeover(new MeshGroup(mesh, rows[0].Generation), rows[0].AliveAt, players, [.. journals.OrderBy(one => one.Item1)]);
        },
        cancellation, ExtraTime);
}

/// <summary>What a takeover has found.</summary>
/// <param name="Group">The mesh that may begin the next generation.</param>
/// <param name="AliveAt">The last write of the replaced mesh's leader; null if there was none.</param>
/// <param name="Players">How many were in the world.</param>
/// <param name="Journals">The regions that may have had more than their checkpoints hold, each with the server that had it.</param>
internal sealed record Takeover(MeshGroup Group, DateTime? AliveAt, int Players, IReadOnlyList<(RegionId Region, string Server)> Journals);
