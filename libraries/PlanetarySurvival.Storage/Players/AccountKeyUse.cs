using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>An account key that stored password hashes are encrypted with.</summary>
/// <param name="Id">The key's id, which is no secret.</param>
/// <param name="Accounts">How many accounts need it.</param>
public sealed record AccountKeyUse(string Id, long Accounts)
{
    private const int ScanSecondsMax = 60;

    /// <summary>Scans all accounts. Throws what the database throws.</summary>
    public static Task<List<AccountKeyUse>> ReadAsync(NpgsqlDataSource database, CancellationToken cancellation) => database.RunSerializableAsync(
        async (connection, token) =>
        {
            await using var command = connection.Command(AccountsSql.KeysInUse);
            command.CommandTimeout = ScanSecondsMax;
            await using var reader = await command.ExecuteReaderAsync(token);
            var keys = new List<AccountKeyUse>();
            while (await reader.ReadAsync(token))
                keys.Add(new AccountKeyUse(reader.GetString(0), reader.GetInt64(1)));
            return keys;
        },
        cancellation, TimeSpan.FromSeconds(ScanSecondsMax));

    /// <summary>Whether the key is neither among the available ids nor in a text that lists the ids of lost keys.</summary>
    public bool IsMissing(IEnumerable<string> available, string? lost) =>
        !available.Contains(Id) && lost?.Contains(Id, StringComparison.OrdinalIgnoreCase) is not true;

    /// <inheritdoc/>
    public override string ToString() => $"the key {Id} (accounts: {Accounts})";
}
