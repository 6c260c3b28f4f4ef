namespace PlanetarySurvival.Testing;

/// <summary>The folder of the solution that these tests were built in.</summary>
public static class SourceRoot
{
    /// <summary>The folder itself, or a path below it.</summary>
    public static string Find(params ReadOnlySpan<string> parts)
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "PlanetarySurvival.sln")))
            folder = folder.Parent ?? throw new InvalidOperationException("No folder above the tests contains PlanetarySurvival.sln.");
        return Path.Combine([folder.FullName, .. parts]);
    }
}
