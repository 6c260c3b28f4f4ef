using PlanetarySurvival.AppHost.Crowds;
using PlanetarySurvival.AppHost.Playing;
using PlanetarySurvival.AppHost.Precompiling;
using PlanetarySurvival.Hosting;

// MeshHost.cs describes the mesh itself: database, cache, coordinators, game servers, gateway and monitoring.
return await MeshHost.RunAsync<Projects.GameServer, Projects.MeshCoordinator, Projects.Gateway>(args, mesh =>
{
    if (!mesh.Builder.ExecutionContext.IsRunMode)
        return;

    mesh.Builder.AddBots<Projects.Bots>("bots", mesh.BotCount, mesh.Gateway, mesh.GameServers);
    mesh.Builder.AddPlay<Projects.Play>("play", mesh.Gateway, mesh.Launch);
    mesh.Builder.AddPrecompilation(mesh.Gateway.Resource, mesh.Launch);
});
