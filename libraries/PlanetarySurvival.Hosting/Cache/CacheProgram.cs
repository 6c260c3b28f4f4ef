namespace PlanetarySurvival.Hosting.Cache;

internal static class CacheProgram
{
    private static int Main(string[] args) => EmbeddedCache.Run(port: args[0]);
}
