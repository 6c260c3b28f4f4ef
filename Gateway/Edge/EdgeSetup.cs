using Microsoft.Extensions.Options;

namespace PlanetarySurvival.Gateway.Edge;

/// <summary>The relay that brings players' datagrams to the game servers and back.</summary>
internal static class EdgeSetup
{
    private const int DevelopmentFactor = 100;

    public static void AddEdge(this WebApplicationBuilder builder)
    {
        builder.Services.AddOptions<EdgeOptions>()
            .Configure(options => options.AddressDatagramsPerSecond *= builder.Environment.IsDevelopment() ? DevelopmentFactor : 1)
            .BindConfiguration(EdgeOptions.Section).ValidateDataAnnotations().ValidateOnStart();
        builder.Services.AddOptions<HostOptions>().Configure<IOptions<EdgeOptions>>((host, edge) => host.ShutdownTimeout += edge.Value.LingerMax);
        builder.Services.AddSingleton<RelayDoor>();
        builder.Services.AddSingleton<RelayServers>();
        builder.Services.AddSingleton<RelayMetrics>();
        builder.Services.AddHostedService<Relay>();
    }
}
