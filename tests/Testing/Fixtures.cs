namespace PlanetarySurvival.Testing;

/// <summary>Stored data of released builds; see <c>tests/Fixtures/README.md</c>.</summary>
public static class Fixtures
{
    /// <summary>A file or folder of a release. Tests must copy what they change.</summary>
    public static string PathOf(string release, string name) => Path.Combine(AppContext.BaseDirectory, "Fixtures", release, name);
}
