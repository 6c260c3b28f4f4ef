using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Playing;

internal static class PlaySetup
{
    private const int HttpPort = 8090;

    /// <summary>Adds the browser client. It waits for nothing, because its page shows what the login is waiting for.</summary>
    public static void AddPlay(this IDistributedApplicationBuilder builder, BuiltProject project, PlanetaryMeshResource mesh)
    {
        var name = mesh.Launch.NamePart(builder, "play");
        var port = mesh.Launch.Ports.Take(name, "http", HttpPort);
        builder.AddProgram(name, project)
            .WithHttp(port, env: null)
            .WithArgs("--port", $"{port}", "--gateway", mesh.Gateway.GetEndpoint("http").NumericUrl())
            .WithArgs(start =>
            {
                foreach (var argument in mesh.BuildsFolder is { } builds ? (string[])["--builds", builds] : [])
                    start.Args.Add(argument);
            })
            .WithHttpReadiness("/")
            .WithLink("Play", "/");
    }
}
