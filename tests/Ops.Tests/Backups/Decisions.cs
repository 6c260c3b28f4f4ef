using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>A world before its backup, what people decide afterwards, and what of that a database holds.</summary>
internal static class Decisions
{
    public const string Before =
        """
        INSERT INTO accounts (player, name, name_key, password)
            VALUES (11, 'Ada', 'ada', 'old'), (12, 'Ben', 'ben', 'old'), (13, 'Cy', 'cy', 'old');
        INSERT INTO players (player, epoch, session, inventory, experience, updated_at)
            VALUES (11, 1, 0, '', 10, now()), (12, 1, 0, '', 10, now());
        INSERT INTO identities (provider, issuer, subject, player) VALUES ('steam', '', 'thief', 11), ('steam', '', 'ben', 12);
        INSERT INTO logins (id, player, secret, expires_at) VALUES (gen_random_uuid(), 11, 'stolen', '2099-01-01');
        INSERT INTO token_keys VALUES (gen_random_uuid(), 'leaked', now());
        INSERT INTO friends VALUES (11, 12), (11, 13);
        INSERT INTO bans VALUES (13, '2099-01-01', 'lifted');
        INSERT INTO audit_log (id, who, did, detail) VALUES (gen_random_uuid(), 'operator', 'kick Ben', 'private')
        """;

    private static readonly string[] Kept =
    [
        "accounts", "identities", "logins", "token_keys", "friends", "blocks", "bans", "mutes", "sanction_keys", "used_proofs",
        "player_reports", "player_report_lines", "player_mail", "retired_mail",
    ];

    public static async Task MakeAsync(NpgsqlDataSource database)
    {
        await ExecuteAsync(
            database,
            $"""
            UPDATE accounts SET password = 'new', session = 7 WHERE player = 11;
            UPDATE players SET experience = 20 WHERE true;
            UPDATE identities SET subject = 'ada' WHERE player = 11;
            DELETE FROM logins WHERE true; DELETE FROM token_keys WHERE true;
            DELETE FROM friends WHERE friend = 13; DELETE FROM bans WHERE true;
            INSERT INTO logins (id, player, secret, expires_at) VALUES (gen_random_uuid(), 11, 'own', '2099-01-01');
            INSERT INTO blocks VALUES (11, 13);
            INSERT INTO mutes VALUES (12, '2099-01-01', 'spam');
            INSERT INTO used_proofs (hash) VALUES ('used');
            INSERT INTO player_reports VALUES (1, 11, 1, 12, 'insults', now());
            INSERT INTO player_report_lines VALUES (1, 0, 12, 'you fool', now());
            INSERT INTO player_mail VALUES (12, {MailSql.NumberAt(DateTime.UtcNow)}, 'first', '', now())
            """);
        await PlayerDeletion.RunAsync(database, 12, default);
        await ExecuteAsync(
            database,
            $"""
            INSERT INTO accounts (player, name, name_key, password) VALUES (14, 'Ben', 'ben', 'another');
            INSERT INTO player_mail VALUES (14, {MailSql.NumberAt(DateTime.UtcNow)}, 'second', '', now())
            """);
    }

    /// <summary>All rows of the tables that a restore keeps.</summary>
    public static async Task<List<string>> ReadAsync(NpgsqlDataSource database, params string[] only)
    {
        var rows = new List<string>();
        foreach (var table in only is [] ? Kept : only)
            rows.AddRange(await database.ReadRowsAsync($"SELECT * FROM {table}", [], row => $"{table} {Show(row)}", default));
        return [.. rows.Order(StringComparer.Ordinal)];

        static string Show(NpgsqlDataReader row) =>
            string.Join(' ', Enumerable.Range(0, row.FieldCount).Select(i => row[i] is byte[] bytes ? Convert.ToHexString(bytes) : row[i]));
    }

    private static async Task ExecuteAsync(NpgsqlDataSource database, string sql)
    {
        await using var command = database.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }
}
