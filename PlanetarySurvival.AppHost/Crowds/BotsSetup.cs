using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Hosting.Watching;

namespace PlanetarySurvival.AppHost.Crowds;

internal static class BotsSetup
{
    // Bots beyond these are light ones: they walk and cross borders at a fraction of the CPU time, and leave the other behaviours to these.
    private const int SdkBotsMax = 8;
    private const string SdkBehaviours = "commute=1,crowd=2,dig=1,build=1,fight=2,automate=1";

    /// <summary>
    /// Adds bots in one process, which starts when players can join. A crowd at the spawn takes the place of the light ones. Adds nothing
    /// if both counts are 0.
    /// </summary>
    public static void AddBots(
        this IDistributedApplicationBuilder builder, string name, string projectPath, int count, int crowd, IResourceBuilder<ProjectResource> gateway,
        IEnumerable<IResourceBuilder<ProjectResource>> gameServers)
    {
        if (count + crowd == 0)
            return;

        var bots = builder.AddProgram(name, new BuiltProject(builder, projectPath))
            .WithArgs("--count", $"{Math.Clamp(count, 1, SdkBotsMax)}", "--gateway", gateway.GetEndpoint("http").NumericUrl())
            .WithAnnotation(new MayFinish());
        if (crowd > 0)
            bots.WithArgs("--light", $"{crowd}", "--gather", "0", "--relay", "0", "--behaviours", SdkBehaviours);
        else if (count > SdkBotsMax)
            bots.WithArgs("--light", $"{count - SdkBotsMax}", "--behaviours", SdkBehaviours);
        foreach (var needed in gameServers.Append(gateway))
            bots.WaitFor(needed);
    }
}
