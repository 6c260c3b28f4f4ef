using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>Checks, before a backup is used, that the gateways will be able to decrypt its password hashes.</summary>
/// <param name="keys">The gateways' keys. If null, the keys that the present database uses stand in for them.</param>
/// <param name="lost">Ids of keys that the operator has given up.</param>
internal sealed class AccountKeyCheck(AccountSeal? keys, string? lost)
{
    /// <summary>Throws if a key is missing. Returns a notice if there is nothing to compare with, and otherwise null.</summary>
    public async Task<string?> RunAsync(Database restored, Database? present, CancellationToken cancellation)
    {
        if (await ReadAsync(restored, cancellation) is not [_, ..] needed)
            return null;

        string[] available = [.. keys?.Ids ?? (await ReadAsync(present, cancellation)).Select(key => key.Id)];
        if (available.Length == 0)
            return $"Accounts:Keys must contain {string.Join(" and ", needed)}, or the gateways will not start. --keys-file checks that.";
        if (needed.FindAll(key => key.IsMissing(available, lost)) is not [_, ..] missing)
            return null;

        throw new CommandException(
            ExitCode.Refused,
            $"The passwords in this backup need {string.Join(" and ", missing)}, but {(keys is null ? "the present database uses" : "the account keys are")} " +
            $"{string.Join(", ", available)}. Nothing was changed. Add each such key to Accounts:Keys and pass them with --keys-file, or pass its id with " +
            "--lost-keys if it is lost.");
    }

    private static async Task<List<AccountKeyUse>> ReadAsync(Database? database, CancellationToken cancellation)
    {
        await using var source = database?.Source();
        try
        {
            return source is null ? [] : await AccountKeyUse.ReadAsync(source, cancellation);
        }
        catch (PostgresException problem) when (problem.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            // No gateway has run on it.
            return [];
        }
    }
}
