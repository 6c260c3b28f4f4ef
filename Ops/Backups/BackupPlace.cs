using System.Globalization;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.Ops.Backups;

/// <summary>Where backups lie. Their names are the times of their making, so the last one is the newest.</summary>
internal abstract partial class BackupPlace
{
    /// <summary>How a place is written on the command line.</summary>
    public const string Forms = "a folder or s3://BUCKET/PREFIX";

    /// <summary>More than one, because the newest may be damaged, or show the damage that is to be undone.</summary>
    public const int NewestKept = 3;

    private const string NameFormat = "yyyyMMdd'T'HHmmss'Z.sql.gpg'";

    /// <summary>The place that these words name. Nothing is asked of it yet.</summary>
    public static BackupPlace Parse(string words) =>
        NotAFolder().IsMatch(words) ? BucketPlace.Parse(words.Trim()) : new FolderPlace(Arguments.ExpandHome(words));

    /// <summary>A location without the credentials that it may contain.</summary>
    public static string Shown(string words) => Credentials().Replace(words, "***");

    public static string NameOf(DateTimeOffset time) => time.UtcDateTime.ToString(NameFormat, CultureInfo.InvariantCulture);

    /// <summary>When a backup was made; null for a file of somebody else.</summary>
    public static DateTimeOffset? TimeOf(string name) =>
        DateTimeOffset.TryParseExact(name, NameFormat, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;

    /// <summary>The names of all backups, the oldest first.</summary>
    public async Task<IReadOnlyList<string>> ListAsync(CancellationToken cancellation) =>
        [.. (await ListFilesAsync(cancellation)).Where(name => TimeOf(name) is not null).Order(StringComparer.Ordinal)];

    /// <summary>The same for a location of either database.</summary>
    /// <param name="cockroach">The database if it is CockroachDB, which lists its own backups.</param>
    /// <param name="place">The location.</param>
    /// <param name="cancellation">Gives up.</param>
    public static Task<IReadOnlyList<string>> ListAsync(Database? cockroach, string place, CancellationToken cancellation) =>
        cockroach is null ? Parse(place).ListAsync(cancellation) : CockroachBackup.ListAsync(cockroach, place, cancellation);

    /// <summary>A cut-off that spares the newest backups. Those that a wrong clock has dated after now do not count among them.</summary>
    public static DateTimeOffset SparingNewest(DateTimeOffset before, IEnumerable<DateTimeOffset?> backups, DateTimeOffset now) =>
        backups.OfType<DateTimeOffset>().Where(time => time <= now).OrderDescending().Take(NewestKept).Append(before).Min();

    /// <summary>Deletes backups from before this time, but never the newest ones. Returns how many.</summary>
    public async Task<int> DeleteOldAsync(DateTimeOffset before, DateTimeOffset now, CancellationToken cancellation)
    {
        var names = await ListAsync(cancellation);
        before = SparingNewest(before, names.Select(TimeOf), now);
        var old = names.Where(name => TimeOf(name) < before).ToArray();
        foreach (var name in old)
            await DeleteAsync(name, cancellation);
        return old.Length;
    }

    /// <summary>Puts a local file there: whole, or not at all.</summary>
    public abstract Task WriteAsync(string name, string file, CancellationToken cancellation);

    /// <summary>Makes a local file of one that is there.</summary>
    public abstract Task ReadAsync(string name, string file, CancellationToken cancellation);

    public abstract Task<IEnumerable<string>> ListFilesAsync(CancellationToken cancellation);

    public abstract Task DeleteAsync(string name, CancellationToken cancellation);

    // Empty, a URL, or a mistyped one such as s3:/bucket, s3//bucket or host:/path. A drive letter has only one character before its colon.
    [GeneratedRegex(@"\A\s*\z|://|\A[^/\\]{2,}:/|\A\s*(s3|gs)(:|//)|\A\s*arn:", RegexOptions.IgnoreCase)]
    private static partial Regex NotAFolder();

    [GeneratedRegex(@"(?<=:/+)[^/?]*:[^?]*(?=@)|(?<=[?&]\w*(KEY|SECRET|TOKEN|CREDENTIALS)\w*=)[^&]*", RegexOptions.IgnoreCase)]
    private static partial Regex Credentials();
}
