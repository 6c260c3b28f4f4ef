using Aspire.Hosting.Pipelines;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Deployments;

internal static class ClusterSetup
{
    /// <summary>Adds the publishing step that writes the Helm chart, if a chart is asked for.</summary>
    public static void AddCluster(this IDistributedApplicationBuilder builder, LocalLaunch launch, IEnumerable<ProjectResource> programs)
    {
        if (!launch.IsForKubernetes)
            return;

        var output = Path.GetFullPath(builder.Configuration["Pipeline:OutputPath"]!);
        builder.Configuration["Pipeline:Step"] ??= WellKnownPipelineSteps.Publish;
        builder.Pipeline.AddStep("publish-chart", async step =>
        {
            await new ChartWriter(output, step.ExecutionContext).WriteAsync(programs, step.CancellationToken);
            new ChartFolder(BuiltPrograms.DeployFolder(builder.AppHostAssembly), output).Complete();
            Console.WriteLine($"Wrote the chart to {output}.");
        }, requiredBy: WellKnownPipelineSteps.Publish);
    }

    /// <summary>Stands in the graph for a server of the platform's chart. <see cref="ClusterSecrets"/> tells programs the way there.</summary>
    public static IResourceBuilder<ConnectionStringResource> AddOfPlatform(this IDistributedApplicationBuilder builder, string name) =>
        builder.AddConnectionString(name, ReferenceExpression.Create($"{name}"));
}
