using Aspire.Hosting.Pipelines;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Deployments;

internal static partial class ClusterSetup
{
    /// <summary>Adds the steps of <c>aspire publish</c>, which writes the Helm chart, and of <c>aspire deploy</c>.</summary>
    public static void AddCluster(this IDistributedApplicationBuilder builder, PlanetaryMeshResource mesh)
    {
        var isStandalone = mesh.Launch.Settings.IsStandalone;
        var output = builder.Configuration["Pipeline:OutputPath"] ?? Path.Combine(builder.AppHostDirectory, "aspire-output");

        // Another AppHost may publish more than the mesh.
        var chart = Path.GetFullPath(isStandalone ? output : Path.Combine(output, mesh.Name));
        var model = new Lazy<ChartModel>(() => new ChartModel(mesh));
        var deployment = new Lazy<Deployment>(() => new Deployment(builder, model.Value, chart));

        // Without a step, Aspire would run all of them.
        builder.Configuration["Pipeline:Step"] ??= WellKnownPipelineSteps.Publish;
        builder.Pipeline.AddStep("publish-chart", WriteChartAsync, requiredBy: WellKnownPipelineSteps.Publish);
        builder.Pipeline.AddStep("find-cluster", step => deployment.Value.FindClusterAsync(step));
        builder.Pipeline.AddStep("check-chart", async step =>
        {
            await WriteChartAsync(step);
            await deployment.Value.CheckAsync(step);
        }, dependsOn: new[] { "find-cluster", WellKnownPipelineSteps.DeployPrereq });
        builder.Pipeline.AddStep("push-mesh-images", step => deployment.Value.PushAsync(step), dependsOn: "check-chart");
        builder.Pipeline.AddStep(
            "install-chart", step => deployment.Value.InstallAsync(step), "push-mesh-images", WellKnownPipelineSteps.Deploy);
        builder.Pipeline.AddStep("keep-mesh", step =>
        {
            const string Refusal = "'aspire destroy' does not remove the mesh. Use 'helm uninstall', which keeps the world's volumes.";
            step.Summary.Add(mesh.Name, isStandalone ? throw new DistributedApplicationException(Refusal) : Refusal);
            return Task.CompletedTask;
        }, requiredBy: WellKnownPipelineSteps.Destroy);

        async Task WriteChartAsync(PipelineStepContext step)
        {
            await new ChartWriter(chart, step.ExecutionContext).WriteAsync(model.Value, step.CancellationToken);
            new ChartFolder(BuiltPrograms.DeployFolder(builder.AppHostAssembly), chart).Complete(model.Value.Services);
            step.Logger.Say($"Wrote the chart to {chart}.");
            SayWhatIsLeftOut(step, model.Value, mesh);
        }
    }

    /// <summary>A placeholder for a server of the chart. <see cref="ClusterSecrets"/> sets its connection string.</summary>
    public static IResourceBuilder<ConnectionStringResource> AddOfPlatform(this IDistributedApplicationBuilder builder, string name) =>
        builder.AddConnectionString(name, ReferenceExpression.Create($"{name}"));

    [LoggerMessage(5500, LogLevel.Information, "{Text}")]
    public static partial void Say(this ILogger logger, string text);

    private static void SayWhatIsLeftOut(PipelineStepContext step, ChartModel model, PlanetaryMeshResource mesh)
    {
        foreach (var store in new[] { mesh.Database.Resource, mesh.Cache.Resource }.Except(model.ExternalStores.Values))
        {
            if (!mesh.Launch.IsPart(store))
                step.Logger.Say($"The chart's own server replaces '{store.Name}'. For another one, use AddConnectionString.");
        }

        if (step.Model.GetComputeResources().Except(model.Projects.Select(one => one.Project)).ToList() is [_, ..] others)
            step.Logger.Say($"Not in the mesh's chart: {string.Join(", ", others.Select(one => one.Name))}.");
        if (string.Join(", ", model.Supplied.Keys) is [_, ..] keys)
            step.Logger.Say($"The secret {Platform.Supplied} needs these keys, which 'aspire deploy' writes: {keys}.");
    }
}
