using PlanetarySurvival.MeshCoordinator;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

BatchScheduling.Begin();
await using var service = await ServiceStart.TryAsync("coordinator", () => CoordinatorApp.Build(args));
if (service is null)
    return ServiceStart.Refused;

var (log, gate) = (service.Services.GetRequiredService<RaftLog>(), service.Services.GetRequiredService<MigrationGate>());
await service.WaitForShutdownAsync();
return log.ExecuteTask is { IsFaulted: true } || gate.Conflicts.Count > 0 ? ServiceStart.Refused : 0;
