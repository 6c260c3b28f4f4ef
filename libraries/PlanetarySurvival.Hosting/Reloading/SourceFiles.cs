using System.IO.Enumeration;
using System.Security.Cryptography;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.Hosting.Reloading;

/// <summary>
/// The files in the folders of a project and of those that it references. They are polled: that also works on shared folders, and whichever
/// way an editor saves.
/// </summary>
internal sealed partial class SourceFiles
{
    private const long HashedBytesMax = 1 << 20;

    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    // Some file systems keep times in steps of two seconds, so a file can change again without a new time.
    private static readonly TimeSpan TimeResolution = TimeSpan.FromSeconds(3);

    private readonly string _project;
    private readonly string _dataFolder;
    private readonly Dictionary<string, Stamp> _settled = [];

    // A file stays here if its time cannot be set, so that no later reload succeeds without it.
    private readonly HashSet<Stamp> _backdated = [];
    private HashSet<Stamp> _known;

    /// <param name="project">The project file.</param>
    /// <param name="dataFolder">Is left out, since the mesh writes to it.</param>
    public SourceFiles(string project, string dataFolder)
    {
        _project = project;
        _dataFolder = Path.TrimEndingDirectorySeparator(dataFolder);
        Folders = FindFolders();
        _known = Scan();
    }

    public IReadOnlyList<string> Folders { get; private set; }

    /// <summary>Whether there is a change that <see cref="WaitForChangesAsync"/> has not returned yet.</summary>
    public bool HaveChanged => !Scan().SetEquals(_known);

    public static bool IsProjectFile(string file) => Path.GetExtension(file) is ".csproj" or ".props" or ".targets";

    /// <summary>
    /// Returns the files that were changed, added or deleted, once the writing has paused. Each is then newer than any earlier build.
    /// </summary>
    public async Task<string[]> WaitForChangesAsync(CancellationToken cancellation)
    {
        var now = _known;
        var lastUnchanged = DateTimeOffset.UtcNow;
        for (var before = now; now.SetEquals(_known) || !now.SetEquals(before); now = Scan())
        {
            if (now.SetEquals(_known))
                lastUnchanged = DateTimeOffset.UtcNow;
            before = now;
            await Task.Delay(Interval, cancellation);
        }

        string[] changed = [.. now.Except(_known).Concat(_known.Except(now)).Select(stamp => stamp.File).Distinct().Order()];
        _backdated.UnionWith(now.Except(_known).Where(stamp => stamp.Written <= lastUnchanged));
        _known = now;
        if (changed.Any(IsProjectFile))
        {
            Folders = FindFolders();
            _known = Scan();
        }

        _backdated.IntersectWith(_known);
        _backdated.ToList().ForEach(Touch);
        return changed;
    }

    // MSBuild skips a source that is older than its output: a backup that was moved into place, or a save while the compiler ran.
    private void Touch(Stamp stamp)
    {
        File.SetLastWriteTimeUtc(stamp.File, DateTime.UtcNow);
        _backdated.Remove(stamp);
        _known.Remove(stamp);
        _known.Add(stamp with { Written = File.GetLastWriteTimeUtc(stamp.File) });
    }

    // A project file that is being edited may not be valid XML.
    private List<string> FindFolders()
    {
        List<string> projects = [_project];
        for (var i = 0; i < projects.Count; i++)
        {
            var folder = Path.GetDirectoryName(projects[i])!;
            var text = File.Exists(projects[i]) ? File.ReadAllText(projects[i]) : "";
            projects.AddRange([.. Reference().Matches(text)
                .Select(match => match.Groups[1].Value.Replace("$(MSBuildThisFileDirectory)", "").Replace('\\', '/'))
                .Select(path => Path.GetFullPath(path, folder)).Where(File.Exists).Except(projects)]);
        }

        return [.. projects.Select(project => Path.GetDirectoryName(project)!).Distinct().Order()];
    }

    private HashSet<Stamp> Scan()
    {
        try
        {
            return [.. Folders.Where(Directory.Exists).SelectMany(StampsIn).Select(WithHash)];
        }
        catch (IOException)
        {
            // A folder was deleted during the scan. The next one sees the result.
            return _known ?? [];
        }
    }

    private Stamp WithHash(Stamp stamp)
    {
        if (_settled.TryGetValue(stamp.File, out var settled) && settled with { Hash = 0 } == stamp)
            return settled;

        var hasSettled = DateTimeOffset.UtcNow - stamp.Written > TimeResolution;
        try
        {
            // Opening a pipe, whose length is 0, would block.
            if (stamp.Length is > 0 and <= HashedBytesMax)
            {
                using var file = new FileStream(stamp.File, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
                stamp = stamp with { Hash = BitConverter.ToInt64(SHA256.HashData(file)) };
            }
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            // The length and time have to do for a file that is locked.
        }

        if (hasSettled)
            _settled[stamp.File] = stamp;
        return stamp;
    }

    private FileSystemEnumerable<Stamp> StampsIn(string folder) => new(
        folder, (ref entry) => new Stamp(entry.ToFullPath(), entry.Length, entry.LastWriteTimeUtc), new() { RecurseSubdirectories = true })
    {
        ShouldRecursePredicate = (ref entry) => !Ignored().IsMatch(entry.FileName) && entry.ToFullPath() != _dataFolder,
        ShouldIncludePredicate = (ref entry) => !entry.IsDirectory && !Ignored().IsMatch(entry.FileName),
    };

    [GeneratedRegex("""<ProjectReference\s[^>]*?\bInclude\s*=\s*["']([^"']+)""")]
    private static partial Regex Reference();

    // Build output, hidden files, and what editors keep beside a file.
    [GeneratedRegex(@"^(bin|obj|[.#].*|.*(~|\.tmp|\.log|___))$", RegexOptions.IgnoreCase)]
    private static partial Regex Ignored();

    private readonly record struct Stamp(string File, long Length, DateTimeOffset Written, long Hash = 0);
}
