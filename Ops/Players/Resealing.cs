using System.Security.Cryptography;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Players;

/// <summary>Seals all passwords with the newest key, some at a time, while players log in.</summary>
internal static class Resealing
{
    /// <summary>Returns how many were sealed anew, and what is wrong with those that do not open. These stay as they are.</summary>
    public static async Task<(int Count, IReadOnlyList<string> Problems)> RunAsync(
        NpgsqlDataSource database, AccountSeal seal, CancellationToken cancellation)
    {
        var (count, last, problems) = (0, 0L, new List<string>());
        while (await ReadAsync(database, last, cancellation) is { Count: > 0 } rows)
        {
            last = rows[^1].Player;
            var changes = new List<(long Player, string Former, string Sealed)>();
            foreach (var (player, stored) in rows.Where(row => row.Stored != AccountsSql.NoPassword && !seal.IsNewest(row.Stored)))
            {
                try
                {
                    changes.Add((player, stored, seal.Seal(player, seal.Open(player, stored))));
                }
                catch (CryptographicException problem)
                {
                    problems.Add(problem.Message);
                }
            }

            if (changes.Count > 0)
                count += await database.RunSerializableAsync((connection, token) => WriteAsync(connection, changes, token), cancellation);
        }

        return (count, problems);
    }

    private static async Task<List<(long Player, string Stored)>> ReadAsync(NpgsqlDataSource database, long after, CancellationToken cancellation)
    {
        await using var command = database.Command(AccountsSql.PageOfPasswords, after);
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        var rows = new List<(long, string)>();
        while (await reader.ReadAsync(cancellation))
            rows.Add((reader.GetInt64(0), reader.GetString(1)));
        return rows;
    }

    /// <summary>Leaves those alone that have changed since they were read.</summary>
    private static async Task<int> WriteAsync(
        NpgsqlConnection connection, List<(long Player, string Former, string Sealed)> changes, CancellationToken cancellation)
    {
        await using var batch = new NpgsqlBatch(connection);
        foreach (var (player, former, anew) in changes)
            batch.BatchCommands.Add(Commands.ForBatch(AccountsSql.ReplacePassword, player, former, anew));

        return await batch.ExecuteNonQueryAsync(cancellation);
    }
}
