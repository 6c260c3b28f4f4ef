using System.Globalization;
using System.Web;
using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>CockroachDB's own backups: its nodes write to a bucket and read from it, with their own credentials.</summary>
/// <param name="world">What is backed up.</param>
/// <param name="place">The bucket as CockroachDB writes it, such as <c>s3://BUCKET/PREFIX?AUTH=implicit</c>.</param>
/// <param name="passphrase">Encrypts it.</param>
internal sealed class CockroachBackup(Database world, string place, string passphrase)
{
    /// <summary>After this, a moment has passed on all nodes.</summary>
    private static readonly TimeSpan ClockOffsetMax = TimeSpan.FromMilliseconds(500);

    private string Encryption => $"encryption_passphrase = {Text(passphrase)}";

    /// <summary>Whether the database is CockroachDB.</summary>
    public static async Task<bool> IsForAsync(Database database, CancellationToken cancellation) =>
        ((string)(await database.ReadAsync("SELECT version()", cancellation))!).StartsWith("CockroachDB", StringComparison.Ordinal);

    /// <summary>The names of the full backups in a location, oldest first. Each includes the incremental backups that were added to it.</summary>
    public static async Task<IReadOnlyList<string>> ListAsync(Database world, string place, CancellationToken cancellation)
    {
        await using var connection = await world.Server.OpenAsync(cancellation);
        var names = await connection.ReadRowsAsync(
            $"SHOW BACKUPS IN {Text(WithPathStyle(place))}", [], row => row.GetString(0).TrimStart('/'), cancellation);
        return [.. names.Order(StringComparer.Ordinal)];
    }

    /// <summary>When the full backup of this name was made; null for other names.</summary>
    public static DateTimeOffset? TimeOf(string name) =>
        DateTimeOffset.TryParseExact(name, "yyyy/MM/dd-HHmmss.ff", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;

    /// <summary>The clause that reads the past.</summary>
    public static string AsOf(DateTimeOffset time) =>
        string.Create(CultureInfo.InvariantCulture, $"AS OF SYSTEM TIME '{time.UtcDateTime:yyyy-MM-dd HH:mm:ss.ffffff}'");

    /// <summary>
    /// Chooses the moment of a backup, and finds the regions that lag behind then. It is in whole microseconds, so
    /// <see cref="CockroachCheck"/> can read exactly it.
    /// </summary>
    public static async Task<(DateTimeOffset Moment, IReadOnlyList<RegionId> Lagging)> ChooseMomentAsync(
        Database world, CancellationToken cancellation)
    {
        await using var source = world.Source();
        var chosen = await source.RunSerializableAsync(
            async (connection, token) => (
                (await connection.ReadRowsAsync("SELECT now()", [], row => row.GetFieldValue<DateTimeOffset>(0), token))[0],
                await ConsistentCut.FindLaggingAsync(connection, token)),
            cancellation);
        await Task.Delay(ClockOffsetMax, cancellation);
        return chosen;
    }

    /// <summary>Makes a backup. An incremental one is added to the newest full one; if there is none, or that fails, a full one is made.</summary>
    public async Task MakeAsync(DateTimeOffset moment, bool incremental, Action<string> say, CancellationToken cancellation)
    {
        try
        {
            if (incremental && await ListAsync(world, place, cancellation) is [_, ..])
            {
                await world.ExecuteAsync(MakeSql(moment, incremental: true), cancellation);
                return;
            }
        }
        catch (PostgresException problem)
        {
            // After a gap longer than the GC TTL, and after a restore, only a full backup can succeed. Neither has an error code of its own.
            say($"The incremental backup failed, so a full one follows: {BackupPlace.Shown(problem.MessageText)}");
        }

        await world.ExecuteAsync(MakeSql(moment), cancellation);
    }

    /// <summary>Makes a database of a backup and returns the moment that it shows.</summary>
    /// <param name="name">The backup, as <c>SHOW BACKUPS</c> has it, and optionally <c>@TIME</c> to leave out later increments; null for the newest.</param>
    /// <param name="restored">The new database.</param>
    /// <param name="cancellation">Gives up.</param>
    public async Task<DateTimeOffset> RestoreAsync(string? name, Database restored, CancellationToken cancellation)
    {
        var (full, until) = Split(name);

        // Read first: another incremental backup may be added while the restore runs.
        if (await world.Server.ReadAsync(EndSql(full, until), cancellation) is not DateTime end)
            throw new CommandException(ExitCode.Refused, $"The backup {full} was made after {until:u}. Name an earlier one.");

        // Without revision history, RESTORE accepts only the exact end of a backup. That of a schedule may have nanoseconds, which a client does not see.
        var made = new DateTimeOffset(end, TimeSpan.Zero);
        await world.Server.ExecuteAsync(RestoreSql(full, restored.Name, until is null ? null : made), cancellation);
        return made;
    }

    internal static (string? Full, DateTimeOffset? Until) Split(string? name)
    {
        if (name?.Split('@', 2) is not [var full, var time])
            return (name, null);

        return DateTimeOffset.TryParseExact(time, "yyyy-MM-dd'T'HH:mm", CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var until)
            ? (full, until)
            : throw new CommandException(ExitCode.Usage, $"'{time}' is not a time in UTC such as 2026-12-22T13:45.");
    }

    internal string EndSql(string? name, DateTimeOffset? until) =>
        $"SELECT max(end_time) FROM [SHOW BACKUP FROM {From(name)} WITH {Encryption}]{(until is { } time ? $" WHERE end_time <= '{time:u}'" : "")}";

    internal string MakeSql(DateTimeOffset asOf, bool incremental = false) =>
        $"BACKUP DATABASE \"{world.Name}\" INTO {(incremental ? From(name: null) : Text(WithPathStyle(place)))} " +
        $"{AsOf(asOf)} WITH {Encryption}";

    internal string RestoreSql(string? name, string newName, DateTimeOffset? asOf = null) =>
        $"RESTORE DATABASE \"{world.Name}\" FROM {From(name)} {(asOf is { } time ? $"{AsOf(time)} " : "")}WITH {Encryption}, new_db_name = {Text(newName)}";

    /// <summary>CockroachDB would call BUCKET.HOST, which does not resolve for a self-hosted store.</summary>
    private static string WithPathStyle(string place) =>
        HttpUtility.ParseQueryString(place.Split('?', 2).ElementAtOrDefault(1) ?? "") is var query &&
        query["AWS_ENDPOINT"] is not null && query["AWS_USE_PATH_STYLE"] is null
            ? $"{place}&AWS_USE_PATH_STYLE=true"
            : place;

    private string From(string? name) => $"{(name is null ? "LATEST" : Text(name))} IN {Text(WithPathStyle(place))}";

    private static string Text(string text) => $"'{text.Replace("'", "''", StringComparison.Ordinal)}'";
}
