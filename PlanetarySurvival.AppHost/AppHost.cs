using PlanetarySurvival.AppHost.Cache;
using PlanetarySurvival.AppHost.Coordinators;
using PlanetarySurvival.AppHost.Crowds;
using PlanetarySurvival.AppHost.Database;
using PlanetarySurvival.AppHost.Deployments;
using PlanetarySurvival.AppHost.GameServers;
using PlanetarySurvival.AppHost.Gateways;
using PlanetarySurvival.AppHost.Launch;
using PlanetarySurvival.AppHost.Monitoring;
using PlanetarySurvival.AppHost.Playing;
using PlanetarySurvival.AppHost.Secrets;
using PlanetarySurvival.AppHost.Watching;

if (EmbeddedCache.IsWanted(args))
    return EmbeddedCache.Run(args);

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
    var launch = builder.AddLaunch();

    var meshSecret = builder.AddGeneratedSecret("mesh-secret", launch, isOneLine: true);
    var ticketSecret = builder.AddGeneratedSecret("ticket-secret", launch);
    var accountKeys = builder.AddGeneratedSecret("account-keys", launch);

    var world = builder.AddWorldDatabase("world", launch);
    var cache = builder.AddCache("cache", launch);

    var coordinators = builder.AddCoordinators<Projects.MeshCoordinator>("mesh-coordinator", launch.Coordinators, launch, coordinator => coordinator
        .WithReference(world)
        .WithMeshSecret(meshSecret)
        .WaitFor(world));

    // Nothing waits for the coordinators: programs find the leader by themselves, and must be able to restart while a coordinator is down.
    var gameServers = builder.AddGameServers<Projects.GameServer>("game-server", launch.GameServers, launch, server => server
        .WithReference(world)
        .WithReference(cache)
        .WithCoordinators(coordinators)
        .WithGossip(coordinators)
        .WithMeshSecret(meshSecret)
        .WithTicketSecret(ticketSecret)
        .WaitFor(world)
        .WaitFor(cache));

    var gateway = builder.AddGateway<Projects.Gateway>("gateway", launch)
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

    if (builder.ExecutionContext.IsRunMode)
    {
        var bots = builder.AddBots<Projects.Bots>("bots", launch.Bots, gateway, gameServers);
        var play = builder.AddPlay<Projects.Play>("play", gateway, launch);

        builder.AddRunFile(launch, gateway, world, cache, meshSecret, accountKeys);
        builder.AddWatching(coordinators, gameServers, meshSecret);
        launch.AddStopRequests([gateway, .. gameServers, .. coordinators]);
        builder.AddSupervision(stopOrder: [[play, .. bots], [gateway, .. gameServers], coordinators]);
    }

    builder.AddCluster(launch);
    return await builder.BuildAndRunAsync();
}
catch (DistributedApplicationException problem)
{
    Console.Error.WriteLine(problem.Message);
    return 1;
}
