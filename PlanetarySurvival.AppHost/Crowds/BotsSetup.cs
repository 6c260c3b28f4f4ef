using System.Globalization;
using PlanetarySurvival.AppHost.Launch;
using PlanetarySurvival.AppHost.Watching;

namespace PlanetarySurvival.AppHost.Crowds;

internal static class BotsSetup
{
    /// <summary>Adds a crowd of bots in one process, or nothing if the count is 0.</summary>
    public static IReadOnlyList<IResourceBuilder<ProjectResource>> AddBots<TProject>(
        this IDistributedApplicationBuilder builder, string name, int count, IResourceBuilder<ProjectResource> gateway)
        where TProject : IProjectMetadata, new() => count == 0 ? [] :
        [
            builder.AddProgram<TProject>(name)
                .WithArgs("--count", count.ToString(CultureInfo.InvariantCulture), "--gateway", gateway.GetEndpoint("http").NumericUrl())
                .WithAnnotation(new MayFinish())
                .WaitFor(gateway),
        ];
}
