using Microsoft.Extensions.Options;
using PlanetarySurvival.Gossip;
using PlanetarySurvival.MeshCoordinator.Cluster;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Operations;
using PlanetarySurvival.MeshCoordinator.Registration;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.MeshCoordinator.Voting;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

await using var service = await ServiceStart.TryAsync("coordinator", () =>
{
    var builder = WebApplication.CreateBuilder(args);

    builder.AddServiceDefaults();
    builder.AddEndpoints();
    builder.AddMeshSecret();
    builder.AddGossip(services => new GossipIdentity(
        services.GetRequiredService<IOptions<CoordinatorOptions>>().Value.Name, GossipKind.Coordinator, Guid.NewGuid()));
    builder.AddVoting();
    builder.AddConsensus();
    builder.AddLeases();
    builder.AddPlanning();
    builder.AddStorage();
    builder.AddRegistration();
    builder.AddOperations();
    builder.AddCluster();

    var app = builder.Build();

    app.MapDefaultEndpoints();
    app.UseMeshSecret();
    app.MapVoting();
    app.MapRegistration();
    app.MapOperations();
    app.MapGossip();
    return app;
});
if (service is null)
    return ServiceStart.Refused;

var (log, gate) = (service.Services.GetRequiredService<RaftLog>(), service.Services.GetRequiredService<MigrationGate>());
await service.WaitForShutdownAsync();
return log.ExecuteTask is { IsFaulted: true } || gate.Conflicts.Count > 0 ? ServiceStart.Refused : 0;
