using System.Globalization;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>Brings a backup back, in earnest or to see that it can be done: either way first into a database of its own on the same server.</summary>
/// <param name="world">The database of the world.</param>
/// <param name="place">Where the backup lies.</param>
/// <param name="name">Which backup; null for the newest.</param>
/// <param name="passphrase">What it was encrypted with.</param>
/// <param name="now">For the names of databases.</param>
/// <param name="keys">Checks the account keys.</param>
internal sealed class RestoreRun(Database world, string place, string? name, string passphrase, DateTimeOffset now, AccountKeyCheck keys)
{
    private static readonly TimeSpan ClockErrorMax = TimeSpan.FromMinutes(10);

    private readonly List<string> _notices = [];
    private readonly string _now = now.UtcDateTime.ToString("yyyyMMddHHmmssfff", CultureInfo.InvariantCulture);

    /// <summary>What the database that was there is called after a restore.</summary>
    public string Former => $"{world.Name}_until_{_now}";

    /// <summary>What the operator should know after a successful run.</summary>
    public IReadOnlyList<string> Notices => _notices;

    /// <summary>Whether a restore takes the backup's accounts even if there are present ones.</summary>
    public bool TakesOldAccounts { get; init; }

    /// <summary>Puts a backup in the place of the world's database and returns when that was made.</summary>
    /// <param name="sameWorld">Whether to refuse a newest backup that hides those of an earlier world.</param>
    /// <param name="cancellation">Gives up.</param>
    public async Task<DateTimeOffset> RestoreAsync(bool sameWorld, CancellationToken cancellation)
    {
        await OpenSessions.RefuseAsync(world, cancellation);
        var cockroach = await CockroachBackup.IsForAsync(world.Server, cancellation) ? world : null;
        if (name is null)
            await CheckChoiceAsync(cockroach, cancellation);
        var isThere = await IsThereAsync(cancellation);
        var generation = isThere ? (long?)await TryReadAsync(world, Fences.GenerationSql, cancellation) ?? 0 : 0;
        return await FillAsync(
            async (restored, made) =>
            {
                if (await FindEarlierWorldAsync(cockroach, restored, cancellation) is { } warning)
                    _notices.Add(sameWorld ? throw new CommandException(ExitCode.Refused, $"{warning} Nothing was changed. Name a backup.") : warning);
                var kept = await AccessRules.KeepAsync(isThere ? world : null, restored, made, TakesOldAccounts, cancellation);
                await CheckKeysAsync(restored, cancellation);
                _notices.AddRange(kept);
                await restored.ExecuteAsync(Fences.Raise(generation), cancellation);
                await RenameAsync(restored, isThere, cancellation);
            },
            cancellation);
    }

    private async Task CheckChoiceAsync(Database? cockroach, CancellationToken cancellation)
    {
        // CockroachDB knows which backup it has written last.
        if (cockroach is null && (await BackupPlace.Parse(place).ListAsync(cancellation)).LastOrDefault(IsInFuture) is { } misdated)
        {
            throw new CommandException(
                ExitCode.Refused,
                $"The backup {misdated} is dated in the future, so the newest one is not known. Nothing was changed. Name a backup.");
        }

        if (await ConsistentCut.ListMarkedAsync(cockroach, place, cancellation) is [.., var marked])
            _notices.Add($"Passed over the marked backups, of which {marked} is the last. They may double or lack items.");
    }

    private bool IsInFuture(string backup) => BackupPlace.TimeOf(backup) > now + ClockErrorMax;

    /// <summary>Services that start on an empty database create a new world, whose backups then become the newest. Returns a warning in that case.</summary>
    private async Task<string?> FindEarlierWorldAsync(Database? cockroach, Database restored, CancellationToken cancellation)
    {
        if (name is not null || await TryReadAsync(restored, WorldSettingsSql.CreatedAt, cancellation) is not DateTime created)
            return null;

        var names = await BackupPlace.ListAsync(cockroach, place, cancellation);

        // Names are rounded down to whole seconds.
        return names.SkipLast(1).LastOrDefault(one => (BackupPlace.TimeOf(one) ?? CockroachBackup.TimeOf(one)) < created.AddSeconds(-1)) is { } earlier
            ? $"The newest backup is of a world that was created at {created:u}. The last backup of the world before it is {earlier}."
            : null;
    }

    private async Task<bool> IsThereAsync(CancellationToken cancellation) =>
        await world.Server.ReadAsync("SELECT count(*) FROM pg_database WHERE datname = $1", cancellation, world.Name) is > 0L;

    private async Task RenameAsync(Database restored, bool isThere, CancellationToken cancellation)
    {
        var moveAway = $"ALTER DATABASE \"{world.Name}\" RENAME TO \"{Former}\"";
        var moveIn = $"ALTER DATABASE \"{restored.Name}\" RENAME TO \"{world.Name}\"";
        if (!isThere)
        {
            await world.Server.ExecuteAsync(moveIn, cancellation);
        }
        else if (await CockroachBackup.IsForAsync(world.Server, cancellation))
        {
            // Changes of the schema do not share a transaction there.
            await world.Server.ExecuteAsync(moveAway, cancellation);
            await world.Server.ExecuteAsync(moveIn, cancellation);
        }
        else
        {
            await world.Server.OnlyPostgres.ExecuteAsync($"{moveAway}; {moveIn}", cancellation);
        }
    }

    private static async Task<object?> TryReadAsync(Database database, string sql, CancellationToken cancellation)
    {
        try
        {
            return await database.ReadAsync(sql, cancellation);
        }
        catch (PostgresException problem) when (problem.SqlState == PostgresErrorCodes.UndefinedTable)
        {
            // A new server has an empty database.
            return null;
        }
    }

    /// <summary>Throws if a backup cannot be restored as it was. Returns when it was made.</summary>
    /// <remarks>A PostgreSQL backup compares its content itself, in every restore.</remarks>
    public async Task<DateTimeOffset> VerifyAsync(CancellationToken cancellation)
    {
        var isCockroach = await CockroachBackup.IsForAsync(world.Server, cancellation);
        return await FillAsync(
            async (restored, made) =>
            {
                await CheckKeysAsync(restored, cancellation);
                if (isCockroach)
                    await CockroachCheck.RunAsync(world, restored, made, cancellation);
            },
            cancellation);
    }

    private async Task CheckKeysAsync(Database restored, CancellationToken cancellation)
    {
        if (await keys.RunAsync(restored, await IsThereAsync(cancellation) ? world : null, cancellation) is { } notice)
            _notices.Add(notice);
    }

    /// <summary>Makes a database of the backup, and drops it unless it has another name by then.</summary>
    private async Task<DateTimeOffset> FillAsync(Func<Database, DateTimeOffset, Task> use, CancellationToken cancellation)
    {
        var restored = world.Beside($"{world.Name}_new_{_now}");
        try
        {
            var made = await CockroachBackup.IsForAsync(world.Server, cancellation)
                ? await new CockroachBackup(world, place, passphrase).RestoreAsync(name, restored, cancellation)
                : await FillPostgresAsync(restored, cancellation);
            await use(restored, made);
            return made;
        }
        finally
        {
            await world.Server.ExecuteAsync($"DROP DATABASE IF EXISTS \"{restored.Name}\"", CancellationToken.None);
        }
    }

    private async Task<DateTimeOffset> FillPostgresAsync(Database restored, CancellationToken cancellation)
    {
        var shelf = BackupPlace.Parse(place);
        var names = await shelf.ListAsync(cancellation);
        var chosen = name ?? names.LastOrDefault(one => !IsInFuture(one));
        if (chosen is null || !names.Contains(chosen))
            throw new CommandException(ExitCode.Refused, $"No backup{(name is null ? "" : $" named {name}")} was found in {shelf}.");

        using var folder = new ScratchFolder();
        var file = folder.File(chosen);
        await shelf.ReadAsync(chosen, file, cancellation);
        await world.Server.ExecuteAsync($"CREATE DATABASE \"{restored.Name}\"", cancellation);
        await PostgresBackup.RunAsync(restored, script => SealedFile.ReadAsync(file, passphrase, script, cancellation), cancellation);
        return BackupPlace.TimeOf(chosen)!.Value;
    }
}
