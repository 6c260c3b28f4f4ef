namespace PlanetarySurvival.Hosting.Engines;

/// <summary>Finds installed programs.</summary>
internal static class SearchPath
{
    /// <summary>The full path of a command, or null if it is not on the search path.</summary>
    public static string? FindCommand(string name) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries)
            .Select(folder => FindIn(folder.Trim('"'), name)) // Windows allows quotes around a folder
            .FirstOrDefault(path => path is not null);

    /// <summary>The full path of a command in a folder, or null if it is not there.</summary>
    public static string? FindIn(string folder, string name) =>
        (OperatingSystem.IsWindows() ? [".exe", ".cmd"] : (string[])[""]).Select(ending => Path.Combine(folder, name + ending)).FirstOrDefault(IsFile);

    // File.Exists is also true of a link whose target was uninstalled.
    private static bool IsFile(string path) => File.Exists(path) && File.ResolveLinkTarget(path, returnFinalTarget: true) is not { Exists: false };
}
