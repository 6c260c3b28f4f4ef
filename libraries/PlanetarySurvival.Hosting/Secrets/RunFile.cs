using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Secrets;

/// <summary>Keeps the addresses and secrets of a local run in <c>secrets/run.json</c>, where <c>ops</c> finds them.</summary>
internal static class RunFile
{
    public static void AddRunFile(
        this IDistributedApplicationBuilder builder, LocalLaunch launch, IResourceBuilder<ProjectResource> gateway,
        IResourceBuilder<IResourceWithConnectionString> world, IResourceBuilder<IResourceWithConnectionString> cache,
        IResourceBuilder<ParameterResource> meshSecret,
        IResourceBuilder<ParameterResource> accountKeys) => gateway.OnBeforeResourceStarted(async (_, starting, cancellation) =>
    {
        var run = new JsonObject
        {
            ["process"] = Environment.ProcessId,
            ["gateway"] = $"http://127.0.0.1:{gateway.GetEndpoint("http").Port}",
            ["database"] = await (launch.External?.ConnectionString ?? world.Resource).GetValueAsync(cancellation),
            ["cache"] = await cache.Resource.GetConnectionStringAsync(cancellation),
            ["mesh_secret"] = await meshSecret.Resource.GetValueAsync(cancellation),
            ["account_keys"] = await accountKeys.Resource.GetValueAsync(cancellation),
        };
        var file = Path.Combine(launch.DataFolder, "secrets", "run.json");
        SecretFile.Write(file + ".new", run.ToJsonString());
        File.Move(file + ".new", file, overwrite: true);
        starting.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopped.Register(() => File.Delete(file));
        if (launch.HasDefaultDataFolder)
            LeavePointer(launch);
    });

    // For ops outside the checkout.
    private static void LeavePointer(LocalLaunch launch)
    {
        try
        {
            var state = Environment.GetFolderPath(Environment.SpecialFolder.LocalApplicationData, Environment.SpecialFolderOption.DoNotVerify);
            File.WriteAllText(Path.Combine(Directory.CreateDirectory(Path.Combine(state, "planetary-survival")).FullName, "data-folder"), launch.DataFolder);
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            launch.Remarks.Add($"Outside the checkout, ops needs --data {launch.DataFolder}: {problem.Message}");
        }
    }
}
