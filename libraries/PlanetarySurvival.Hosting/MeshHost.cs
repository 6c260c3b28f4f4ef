using System.Diagnostics.CodeAnalysis;
using PlanetarySurvival.Hosting.Cache;
using PlanetarySurvival.Hosting.Coordinators;
using PlanetarySurvival.Hosting.Database;
using PlanetarySurvival.Hosting.Deployments;
using PlanetarySurvival.Hosting.GameServers;
using PlanetarySurvival.Hosting.Gateways;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Hosting.Monitoring;
using PlanetarySurvival.Hosting.Secrets;
using PlanetarySurvival.Hosting.Watching;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Hosting;

/// <summary>The whole of an AppHost's program.</summary>
[Experimental("PSGAME")]
public static class MeshHost
{
    /// <summary>Runs the mesh until it is stopped, or publishes it, as the command line says. Returns the process's exit code.</summary>
    /// <typeparam name="TServer">The project that calls <c>GameServerHost.RunAsync</c>.</typeparam>
    /// <typeparam name="TCoordinator">The project that calls <c>CoordinatorHost.RunAsync</c>.</typeparam>
    /// <typeparam name="TGateway">The project that calls <c>GatewayHost.RunAsync</c>.</typeparam>
    /// <param name="args">The command line; <c>--help</c> lists the options.</param>
    /// <param name="extend">Adds further resources.</param>
    public static async Task<int> RunAsync<TServer, TCoordinator, TGateway>(string[] args, Action<MeshResources>? extend = null)
        where TServer : IProjectMetadata, new()
        where TCoordinator : IProjectMetadata, new()
        where TGateway : IProjectMetadata, new()
    {
        if (EmbeddedCache.IsWanted(args))
            return EmbeddedCache.Run(args);

        if (ProductVersion.TryPrint(args))
            return 0;

        if (LaunchArguments.AskForHelp(args))
        {
            Console.WriteLine(LaunchArguments.Help);
            return 0;
        }

        // Otherwise this host and each service watch their working directories for settings files, and wake at every write of a journal below them.
        Environment.SetEnvironmentVariable("DOTNET_hostBuilder__reloadConfigOnChange", "false");

        try
        {
            var builder = DistributedApplication.CreateBuilder(LaunchArguments.From(args));
            AddMesh<TServer, TCoordinator, TGateway>(builder, extend);
            return await builder.BuildAndRunAsync();
        }
        catch (DistributedApplicationException problem)
        {
            await Console.Error.WriteLineAsync(problem.Message);
            return 1;
        }
    }

    private static void AddMesh<TServer, TCoordinator, TGateway>(IDistributedApplicationBuilder builder, Action<MeshResources>? extend)
        where TServer : IProjectMetadata, new()
        where TCoordinator : IProjectMetadata, new()
        where TGateway : IProjectMetadata, new()
    {
        var launch = builder.AddLaunch();

        var meshSecret = builder.AddGeneratedSecret("mesh-secret", launch, isOneLine: true);
        var ticketSecret = builder.AddGeneratedSecret("ticket-secret", launch);
        var accountKeys = builder.AddGeneratedSecret("account-keys", launch);

        var world = builder.AddWorldDatabase("world", launch);
        var cache = builder.AddCache("cache", launch);

        var coordinators = builder.AddCoordinators<TCoordinator>("mesh-coordinator", launch.Coordinators, launch, coordinator => coordinator
            .WithReference(world)
            .WithMeshSecret(meshSecret)
            .WaitFor(world));

        // Nothing waits for the coordinators: programs find the leader by themselves, and must be able to restart while a coordinator is down.
        var gameServers = builder.AddGameServers<TServer>("game-server", launch.GameServers, launch, server => server
            .WithReference(world)
            .WithReference(cache)
            .WithCoordinators(coordinators)
            .WithGossip(coordinators)
            .WithMeshSecret(meshSecret)
            .WithTicketSecret(ticketSecret)
            .WaitFor(world)
            .WaitFor(cache));

        var gateway = builder.AddGateway<TGateway>("gateway", launch)
            .WithReference(world)
            .WithReference(cache)
            .WithCoordinators(coordinators)
            .WithCoordinatorHttp(coordinators)
            .WithMeshSecret(meshSecret)
            .WithTicketSecret(ticketSecret)
            .WithAccountKeys(accountKeys)
            .WaitFor(world)
            .WaitFor(cache);

        builder.AddMonitoring(coordinators, gameServers, gateway, launch);

        List<ProjectResource> programs = [.. builder.Resources.OfType<ProjectResource>()];
        extend?.Invoke(new MeshResources(launch, gateway, gameServers));
        List<ProjectResource> others = [.. builder.Resources.OfType<ProjectResource>().Except(programs)];
        if (builder.ExecutionContext.IsRunMode)
        {
            builder.AddRunFile(launch, gateway, world, cache, meshSecret, accountKeys);
            builder.AddWatching(coordinators, gameServers, meshSecret);
            launch.AddStopRequests([gateway, .. gameServers, .. coordinators]);
            builder.AddSupervision(stopOrder: [others.Select(builder.CreateResourceBuilder), [gateway, .. gameServers], coordinators]);
        }

        builder.AddCluster(launch, programs);
    }
}
