using System.Globalization;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>
/// CockroachDB's own backups: its nodes write to a bucket and read from it, with rights of their own, and compare checksums. This follows its manual and was
/// never run.
/// </summary>
/// <param name="world">What is backed up.</param>
/// <param name="place">The bucket as CockroachDB writes it, such as <c>s3://BUCKET/PREFIX?AUTH=implicit</c>.</param>
/// <param name="passphrase">Encrypts it.</param>
internal sealed class CockroachBackup(Database world, string place, string passphrase)
{
    private string Encryption => $"encryption_passphrase = {Text(passphrase)}";

    /// <summary>Whether the database is CockroachDB.</summary>
    public static async Task<bool> IsForAsync(Database database, CancellationToken cancellation) =>
        ((string)(await database.ReadAsync("SELECT version()", cancellation))!).StartsWith("CockroachDB", StringComparison.Ordinal);

    /// <summary>The names of the full backups in a location, oldest first. Each includes the incremental backups that were added to it.</summary>
    public static async Task<IReadOnlyList<string>> ListAsync(Database world, string place, CancellationToken cancellation)
    {
        await using var source = world.Server.Source();
        var names = await source.ReadRowsAsync($"SHOW BACKUPS IN {Text(place)}", [], row => row.GetString(0).TrimStart('/'), cancellation);
        return [.. names.Order(StringComparer.Ordinal)];
    }

    /// <summary>When the full backup of this name was made; null for other names.</summary>
    public static DateTimeOffset? TimeOf(string name) =>
        DateTimeOffset.TryParseExact(name, "yyyy/MM/dd-HHmmss.ff", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;

    /// <summary>Makes a backup as of a moment that has passed on all nodes. An incremental one is added to the newest full one, if there is any.</summary>
    public async Task MakeAsync(bool incremental, CancellationToken cancellation) => await world.ExecuteAsync(
        MakeSql(incremental && await world.ReadAsync($"SHOW BACKUPS IN {Text(place)}", cancellation) is not null), cancellation);

    /// <summary>Makes a database of a backup and returns when that was made.</summary>
    /// <param name="name">The backup, as <c>SHOW BACKUPS</c> has it; null for the newest.</param>
    /// <param name="restored">The new database.</param>
    /// <param name="cancellation">Gives up.</param>
    public async Task<DateTimeOffset> RestoreAsync(string? name, Database restored, CancellationToken cancellation)
    {
        await world.Server.ExecuteAsync(RestoreSql(name, restored.Name), cancellation);
        return new DateTimeOffset((DateTime)(await world.Server.ReadAsync(TimeSql(name), cancellation))!, TimeSpan.Zero);
    }

    internal string MakeSql(bool incremental = false) =>
        $"BACKUP DATABASE \"{world.Name}\" INTO {(incremental ? From(name: null) : Text(place))} AS OF SYSTEM TIME '-10s' WITH {Encryption}";

    internal string RestoreSql(string? name, string newName) =>
        $"RESTORE DATABASE \"{world.Name}\" FROM {From(name)} WITH {Encryption}, new_db_name = {Text(newName)}";

    private string TimeSql(string? name) => $"SELECT max(end_time) FROM [SHOW BACKUP FROM {From(name)} WITH {Encryption}]";

    private string From(string? name) => $"{(name is null ? "LATEST" : Text(name))} IN {Text(place)}";

    private static string Text(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
