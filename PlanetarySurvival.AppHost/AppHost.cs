using PlanetarySurvival.AppHost.Crowds;
using PlanetarySurvival.AppHost.Precompiling;
using PlanetarySurvival.Hosting;

var builder = DistributedApplication.CreateBuilder(MeshCommandLine.Parse(args));
var mesh = builder.AddPlanetaryMesh("mesh");

var world = mesh.AddDatabase(); // CockroachDB, or PostgreSQL where no container engine runs
var cache = mesh.AddCache(); // Redis

var coordinators = mesh.AddCoordinators("../MeshCoordinator/MeshCoordinator.csproj", world);
var gameServers = mesh.AddGameServers("../GameServer/GameServer.csproj", coordinators, world, cache);
var gateway = mesh.AddGateway("../Gateway/Gateway.csproj", coordinators, world, cache);

mesh.WithMonitoring(); // Prometheus, Alertmanager and Grafana

if (builder.ExecutionContext.IsRunMode)
{
    builder.AddBots("bots", "../tests/Bots/Bots.csproj", mesh.Resource.BotCount, mesh.Resource.CrowdCount, gateway, gameServers);
    mesh.WithPlay("../samples/Play/Play.csproj");
    builder.AddPrecompilation(gateway.Resource, gameServers, mesh.Resource.Launch);
}

return await MeshCommandLine.RunAsync(builder);
