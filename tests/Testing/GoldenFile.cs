using System.Text;

namespace PlanetarySurvival.Testing;

/// <summary>The expected output of a test, in the <c>Golden</c> folder of its project. <c>./build golden</c> replaces it with the actual output.</summary>
public static class GoldenFile
{
    public static byte[] Read(string project, string name, byte[] actual)
    {
        var path = SourceRoot.Find("tests", project, "Golden", name);
        if (Environment.GetEnvironmentVariable("PLANETARY_GOLDEN") == "write")
            File.WriteAllBytes(path, actual);
        return File.ReadAllBytes(path);
    }

    public static string Read(string project, string name, string actual) => Encoding.UTF8.GetString(Read(project, name, Encoding.UTF8.GetBytes(actual)));
}
