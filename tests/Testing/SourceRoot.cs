namespace PlanetarySurvival.Testing;

/// <summary>The folder of the solution that these tests were built in.</summary>
public static class SourceRoot
{
    public static string Find()
    {
        var folder = new DirectoryInfo(AppContext.BaseDirectory);
        while (!File.Exists(Path.Combine(folder.FullName, "PlanetarySurvival.sln")))
            folder = folder.Parent ?? throw new InvalidOperationException("PlanetarySurvival.sln lies in no folder above the tests.");
        return folder.FullName;
    }
}
