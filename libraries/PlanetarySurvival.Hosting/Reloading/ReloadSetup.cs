using System.Reflection;
using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.Hosting.Reloading;

internal static class ReloadSetup
{
    /// <summary>Runs the game servers from copies of their build, and replaces them when their source changes.</summary>
    public static void AddReload(this IDistributedApplicationBuilder builder, PlanetaryMeshResource mesh)
    {
        // An IDE starts the programs itself, from the build's own folder.
        var launch = mesh.Launch;
        if (!launch.Reloads || mesh.BuildsFolder is not null || mesh.GameServers is not [var first, ..] ||
            !string.IsNullOrEmpty(builder.Configuration["DEBUG_SESSION_PORT"]))
            return;

        var project = first.Resource.GetProjectMetadata().ProjectPath;
        var assembly = BuiltPrograms.AssemblyOf(builder.AppHostAssembly, project);
        var builds = new BuildFolders(Path.Combine(launch.DataFolder, "builds"), assembly);
        mesh.BuildsFolder = builds.Root;
        foreach (var server in mesh.GameServers)
        {
            // Aspire evaluates the arguments anew for each start. "dotnet NAME.dll" is the program's own process, not a wrapper.
            server.Resource.Annotations.OfType<ExecutableAnnotation>().Last().Command = BuiltPrograms.Dotnet;
            server.WithArgs(start => start.Args.Insert(0, builds.AssemblyFor(server.Resource.Name)));

            // A start is mostly JIT compilation, so only hot code is optimised.
            server.WithEnvironment("DOTNET_TC_QuickJit", "1");
        }

        var sources = new SourceFiles(project, launch.DataFolder);
        var configuration = builder.AppHostAssembly?.GetCustomAttribute<AssemblyConfigurationAttribute>()?.Configuration ?? "Debug";
        var compiler = new ProjectBuild(project, configuration);
        var servers = mesh.GameServers.Select(server => server.Resource).ToList();
        builder.Services.AddSingleton<IServerRestarts, ServerRestarts>();
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<Canary>(services, servers));
        builder.Services.AddSingleton(services => ActivatorUtilities.CreateInstance<RollingUpdate>(services, servers, builds));
        builder.Services.AddEarlyService(services => ActivatorUtilities.CreateInstance<Reloader>(services, sources, compiler, builds));
        launch.Remarks.Add($"Reload      save a file in {string.Join(" or ", sources.Folders.Select(Path.GetFileName))}");
    }
}
