using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.AppHost.Playing;

internal static class PlaySetup
{
    private const int HttpPort = 8090;

    /// <summary>Adds the browser client. It waits for nothing, because its page shows what the login is waiting for.</summary>
    public static void AddPlay<TProject>(
        this IDistributedApplicationBuilder builder, string name, IResourceBuilder<ProjectResource> gateway, LocalLaunch launch)
        where TProject : IProjectMetadata, new()
    {
        var port = launch.Ports.Take(name, "http", HttpPort);
        builder.AddProgram<TProject>(name)
            .WithHttp(port, env: null)
            .WithArgs("--port", $"{port}", "--gateway", gateway.GetEndpoint("http").NumericUrl())
            .WithHttpReadiness("/")
            .WithLink("Play", "/");
    }
}
