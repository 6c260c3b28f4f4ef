using System.ComponentModel;
using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.AppHost.Precompiling;

internal static partial class PrecompilationSetup
{
    /// <summary>Once the mesh is up, compiles the images that the build has deferred. Later starts are then faster.</summary>
    public static void AddPrecompilation(
        this IDistributedApplicationBuilder builder, IResource gateway, IEnumerable<IResourceBuilder<ProjectResource>> gameServers,
        LocalLaunch launch)
    {
        // A test must not change the build that it runs.
        if (Assembly.GetEntryAssembly() != builder.AppHostAssembly)
            return;

        var images = builder.Resources.OfType<ProjectResource>()
            .Select(program => BuiltPrograms.AssemblyOf(builder.AppHostAssembly, program.GetProjectMetadata().ProjectPath))
            .SelectMany(MissingImage.Of).DistinctBy(missing => missing.Image).ToList();
        if (images.Count == 0)
            return;

        // The tick path has its images. Optimizing all other code at its first call would be almost half of a game server's start.
        // The call-counting delay, 1,000 ms in hexadecimal, postpones optimizing the hot code until the start is over.
        foreach (var server in gameServers)
            server.WithEnvironment("DOTNET_TC_QuickJit", "1").WithEnvironment("DOTNET_TC_CallCountingDelayMs", "0x3E8");

        launch.Remarks.Add("Idle cores are precompiling the services, which makes later starts faster.");
        builder.Services.AddHostedService(services => ActivatorUtilities.CreateInstance<Precompilation>(services, images, gateway));
    }

    [LoggerMessage(5400, LogLevel.Warning, "Could not precompile {Assembly}; the next start tries again. {Problem}")]
    private static partial void LogFailed(ILogger logger, string assembly, string problem);

    private sealed class Precompilation(
        List<MissingImage> images, IResource gateway, ResourceNotificationService resources, ILogger<Precompilation> logger)
        : BackgroundService
    {
        protected override async Task ExecuteAsync(CancellationToken stoppingToken)
        {
            await resources.WaitForResourceHealthyAsync(gateway.Name, WaitBehavior.WaitOnResourceUnavailable, stoppingToken);
            foreach (var image in images)
            {
                try
                {
                    await image.CompileAsync(logger, stoppingToken);
                }
                catch (Exception problem) when (
                    problem is DistributedApplicationException or IOException or UnauthorizedAccessException or Win32Exception)
                {
                    LogFailed(logger, Path.GetFileName(image.Assembly), problem.Message);
                }
            }
        }
    }
}
