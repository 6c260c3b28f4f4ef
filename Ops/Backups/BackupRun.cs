using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>Makes backups.</summary>
/// <param name="world">What is backed up.</param>
/// <param name="passphrase">Encrypts them.</param>
/// <param name="time">Dates them.</param>
/// <param name="say">Tells people what was done.</param>
/// <param name="noteDeletion">Records deleted backups in the audit log.</param>
internal sealed class BackupRun(Database world, string passphrase, TimeProvider time, Action<string> say, Func<string, Task> noteDeletion)
{
    /// <summary>Puts a backup into each of these places, whatever becomes of the others, and deletes those from more than so many days ago.</summary>
    public async Task MakeAsync(string[] places, int? keepDays, bool incremental, CancellationToken cancellation)
    {
        // One clock that is ahead must not give this backup a name that stays the newest.
        var now = new[] { time.GetUtcNow(), new((DateTime)(await world.ReadAsync("SELECT now()", cancellation))!) }.Min();
        var cutoff = keepDays is null ? null : await CutoffAsync(now, keepDays.Value, cancellation);
        if (await CockroachBackup.IsForAsync(world, cancellation))
        {
            var (moment, behind) = await CockroachBackup.ChooseMomentAsync(world, cancellation);
            await ForEachAsync(PlacesFor(places, behind), async place =>
            {
                await new CockroachBackup(world, place, passphrase).MakeAsync(moment, incremental, say, cancellation);
                if (cutoff is not { } before)
                    return;

                await DeleteOldAsync(place, keepDays!.Value, before, moment, cancellation);
                if (behind.Count == 0 && await ConsistentCut.ListMarkedAsync(world, place, cancellation) is not [])
                    await DeleteOldAsync(ConsistentCut.MarkedPlaceOf(place), keepDays.Value, before, DateTimeOffset.MinValue, cancellation);
            });
            return;
        }

        // A mistyped location is refused before the work.
        Array.ForEach(places, place => BackupPlace.Parse(place));
        using var folder = new ScratchFolder();
        var (name, file) = (BackupPlace.NameOf(now), folder.File("backup"));
        IReadOnlyList<RegionId> lagging = [];
        await SealedFile.WriteAsync(
            file, passphrase, async script => lagging = await PostgresBackup.WriteAsync(world, script, cancellation));
        await ForEachAsync(Array.ConvertAll(PlacesFor(places, lagging), BackupPlace.Parse), async place =>
        {
            await place.WriteAsync(name, file, cancellation);
            if (cutoff is { } before && await place.DeleteOldAsync(before, now, cancellation) is > 0 and var deleted)
                await noteDeletion($"{deleted} older than {keepDays} days, in {place}");
        });

        // Marked backups are pruned after consistent ones too, and none of them is then the newest.
        foreach (var place in lagging.Count == 0 && cutoff is not null ? places : [])
        {
            var marked = BackupPlace.Parse(ConsistentCut.MarkedPlaceOf(place));
            if (await ConsistentCut.ListMarkedAsync(cockroach: null, place, cancellation) is not [] &&
                await marked.DeleteOldAsync(cutoff!.Value, now: DateTimeOffset.MinValue, cancellation) is > 0 and var deleted)
                await noteDeletion($"{deleted} older than {keepDays} days, in {marked}");
        }
    }

    private string[] PlacesFor(string[] places, IReadOnlyList<RegionId> lagging)
    {
        if (lagging.Count == 0)
            return places;

        say($"Warning: this backup is marked as {ConsistentCut.Marked}, and is restored only by its name. It may double or lack items, " +
            $"because these regions have not saved what their neighbours have: {string.Join(' ', lagging)}. See 'ops map'.");
        return Array.ConvertAll(places, ConsistentCut.MarkedPlaceOf);
    }

    private async Task<DateTimeOffset?> CutoffAsync(DateTimeOffset now, int days, CancellationToken cancellation)
    {
        await using var source = world.Source();
        return await Retention.CutoffAsync(source, now, TimeSpan.FromDays(days), cancellation);
    }

    // CockroachDB writes with its own identity. If this one may not delete, the backup has still succeeded, and a deployment that waits for it goes on.
    private async Task DeleteOldAsync(string place, int days, DateTimeOffset before, DateTimeOffset now, CancellationToken cancellation)
    {
        var shown = BackupPlace.Shown(place);
        try
        {
            if (!place.TrimStart().StartsWith("s3://", StringComparison.OrdinalIgnoreCase))
                throw new CommandException(ExitCode.Usage, "Only s3:// locations can be pruned; use a lifecycle rule of the bucket.");

            var bucket = BackupPlace.Parse(place);
            var complete = await CockroachBackup.ListAsync(world, place, cancellation);
            before = BackupPlace.SparingNewest(before, complete.Select(CockroachBackup.TimeOf), now);
            var expired = CockroachRetention.Expired(await bucket.ListFilesAsync(cancellation), complete, before).ToArray();
            foreach (var file in expired.SelectMany(backup => backup))
                await bucket.DeleteAsync(file, cancellation);
            if (expired.Length > 0)
                await noteDeletion($"{expired.Length} older than {days} days, in {shown}");
        }
        catch (Exception problem) when (CommandException.CodeOf(problem) is not null)
        {
            say($"Warning: backups older than {days} days were not deleted from {shown}. {BackupPlace.Shown(problem.Message)}");
        }
    }

    private async Task ForEachAsync<T>(T[] places, Func<T, Task> write)
    {
        var problems = new List<string>();
        foreach (var place in places)
        {
            var shown = BackupPlace.Shown($"{place}");
            try
            {
                await write(place);
                say($"Backed up the database {world.Name} to {shown}.");
            }
            catch (Exception problem) when (CommandException.CodeOf(problem) is not null)
            {
                problems.Add($"{shown}: {BackupPlace.Shown(problem.Message)}");
            }
        }

        if (problems.Count > 0)
            throw new CommandException(ExitCode.Refused, string.Join('\n', problems));
    }
}
