using System.Text.RegularExpressions;
using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>
/// Replaces players' names in the audit log with their ids, so that a deletion reaches every entry. Names are in the entries of earlier
/// releases, and in the paths of proxied requests.
/// </summary>
public static partial class AuditNames
{
    private const string Accounts = "SELECT player, name_key, created_at FROM accounts WHERE name_key = ANY($1) OR player = ANY($2)";

    /// <summary>Handles all entries that it has not seen, a page at a time. Throws what the database throws.</summary>
    public static async Task ReplaceAsync(NpgsqlDataSource database, CancellationToken cancellation)
    {
        for (var replaced = 1; replaced > 0;)
            replaced = await database.RunSerializableAsync(ReplacePageAsync, cancellation, TimeSpan.FromMinutes(1));
    }

    private static async Task<int> ReplacePageAsync(NpgsqlConnection connection, CancellationToken cancellation)
    {
        var entries = await connection.ReadRowsAsync(
            AuditSql.Unread, [], row => new Entry(row.GetGuid(0), row.GetDateTime(1), row.GetString(2), row.GetString(3)), cancellation);
        if (entries.Count == 0)
            return 0;

        var accounts = await connection.ReadRowsAsync(
            Accounts, [entries.Select(entry => entry.NameKey).ToArray(), entries.Select(entry => entry.NamedId).ToArray()],
            row => (Player: row.GetInt64(0), NameKey: row.GetString(1), CreatedAt: row.GetDateTime(2)), cancellation);
        await using var batch = new NpgsqlBatch(connection);
        foreach (var entry in entries)
        {
            // An account that is younger than the entry has taken the name of a deleted player.
            var player = accounts.Exists(account => account.Player == entry.NamedId)
                ? entry.NamedId
                : accounts.Find(account => account.NameKey == entry.NameKey && account.CreatedAt <= entry.At).Player;
            var (did, detail) = !entry.Name.Success ? (entry.Did, entry.Detail)
                : player != 0 ? (entry.Naming($"{player:x16}"), entry.Detail)
                : (entry.Naming("(deleted)"), "");
            batch.BatchCommands.Add(Commands.ForBatch(AuditSql.Rewrite, entry.Id, did, detail, player));
        }

        return await batch.ExecuteNonQueryAsync(cancellation);
    }

    [GeneratedRegex(
        @"\A(?:(?:kick|ban|lift the ban of|mute|unmute|reset the password of|teleport|give) (?<name>.+)|\w+ /api/players/(?<name>[^/]+))",
        RegexOptions.IgnoreCase | RegexOptions.Singleline)]
    private static partial Regex NamingAction();

    private sealed record Entry(Guid Id, DateTime At, string Did, string Detail)
    {
        public Group Name { get; } = Did.StartsWith("give the key ", StringComparison.Ordinal)
            ? Match.Empty
            : NamingAction().Match(Did).Groups["name"];

        public string NameKey => Name.Value.Trim().ToLowerInvariant();

        public long NamedId => NameKey.Split("id:")[^1] is { Length: 16 } digits && digits.All(char.IsAsciiHexDigit)
            ? Convert.ToInt64(digits, 16)
            : 0;

        public string Naming(string player) => Did[..Name.Index] + player + Did[(Name.Index + Name.Length)..];
    }
}
