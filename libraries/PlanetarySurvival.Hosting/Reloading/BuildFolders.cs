using System.Globalization;

namespace PlanetarySurvival.Hosting.Reloading;

/// <summary>
/// Numbered copies of the game server's build, which never change. Servers run from these, so the next build can overwrite its output even
/// on Windows, and a server that restarts never gets a build that the world has refused.
/// </summary>
internal sealed class BuildFolders
{
    // Play's GameBuilds shows the game of the highest folder that has this file.
    private const string StampFile = "running.stamp";

    private readonly string _output;
    private readonly string _assembly;
    private volatile string _current;
    private volatile Trial? _trial;

    /// <summary>Copies the present build, and makes it the current one.</summary>
    /// <param name="root">The folder of the copies.</param>
    /// <param name="assembly">The program's assembly in the build's output folder.</param>
    public BuildFolders(string root, string assembly)
    {
        Root = Directory.CreateDirectory(root).FullName;
        _output = Path.GetDirectoryName(assembly)!;
        _assembly = Path.GetFileName(assembly);
        _current = CopyOutput();
        Announce();
        RemoveOthers();
    }

    public string Root { get; }

    /// <summary>What a server runs at its next start.</summary>
    public string AssemblyFor(string server) =>
        Path.Combine(_trial is { } trial && trial.Server == server ? trial.Build : _current, _assembly);

    /// <summary>Whether the build's output has the same files as the current copy.</summary>
    public bool IsOutputCurrent() => FilesOf(_output).SetEquals(FilesOf(_current)) &&
        FilesOf(_output).All(file => AreEqual(new(Path.Combine(_output, file)), new(Path.Combine(_current, file))));

    /// <summary>Copies the build's output to a new folder, and returns that.</summary>
    public string CopyOutput()
    {
        var last = Directory.GetDirectories(Root).Select(NumberOf).DefaultIfEmpty().Max();
        var build = Path.Combine(Root, (last + 1).ToString(CultureInfo.InvariantCulture));
        foreach (var file in FilesOf(_output))
        {
            var copy = Path.Combine(build, file);
            Directory.CreateDirectory(Path.GetDirectoryName(copy)!);
            File.Copy(Path.Combine(_output, file), copy);
        }

        return build;
    }

    /// <summary>Gives one server a build, until <see cref="EndTrial"/>.</summary>
    public void BeginTrial(string server, string build) => _trial = new Trial(server, build);

    public void EndTrial() => _trial = null;

    /// <summary>All servers start with this build from now on.</summary>
    public void Adopt(string build) => _current = build;

    /// <summary>Tells Play that the world runs the current build.</summary>
    public void Announce() => File.WriteAllText(Path.Combine(_current, StampFile), "");

    /// <summary>Deletes all copies but the current one.</summary>
    public void RemoveOthers()
    {
        foreach (var build in Directory.GetDirectories(Root).Where(build => build != _current && NumberOf(build) > 0))
        {
            try
            {
                Directory.Delete(build, recursive: true);
            }
            catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
            {
                // On Windows, a debugger or a virus scanner may still hold a file. The next call tries again.
            }
        }
    }

    private static int NumberOf(string build) => int.TryParse(Path.GetFileName(build), CultureInfo.InvariantCulture, out var one) ? one : 0;

    private static HashSet<string> FilesOf(string folder) =>
    [
        .. Directory.EnumerateFiles(folder, "*", SearchOption.AllDirectories)
            .Select(file => Path.GetRelativePath(folder, file)).Where(file => file != StampFile),
    ];

    // A copy keeps the time of its original.
    private static bool AreEqual(FileInfo one, FileInfo other) => one.Length == other.Length &&
        (one.LastWriteTimeUtc == other.LastWriteTimeUtc ||
            File.ReadAllBytes(one.FullName).SequenceEqual(File.ReadAllBytes(other.FullName)));

    private sealed record Trial(string Server, string Build);
}
