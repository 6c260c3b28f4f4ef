using System.Globalization;
using PlanetarySurvival.AppHost.Launch;
using PlanetarySurvival.AppHost.Watching;

namespace PlanetarySurvival.AppHost.Crowds;

internal static class BotsSetup
{
    /// <summary>Adds a crowd of bots in one process, which starts when players can join. Adds nothing if the count is 0.</summary>
    public static IReadOnlyList<IResourceBuilder<ProjectResource>> AddBots<TProject>(
        this IDistributedApplicationBuilder builder, string name, int count, IResourceBuilder<ProjectResource> gateway,
        IEnumerable<IResourceBuilder<ProjectResource>> gameServers)
        where TProject : IProjectMetadata, new()
    {
        if (count == 0)
            return [];

        var bots = builder.AddProgram<TProject>(name)
            .WithArgs("--count", count.ToString(CultureInfo.InvariantCulture), "--gateway", gateway.GetEndpoint("http").NumericUrl())
            .WithAnnotation(new MayFinish());
        foreach (var needed in gameServers.Append(gateway))
            bots.WaitFor(needed);

        return [bots];
    }
}
