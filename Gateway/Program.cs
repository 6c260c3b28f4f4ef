using PlanetarySurvival.Gateway;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

await using var service = await ServiceStart.TryAsync("gateway", () => GatewayApp.Build(args));
if (service is null)
    return ServiceStart.Refused;

var gate = service.Services.GetRequiredService<MigrationGate>();
await service.WaitForShutdownAsync();
return gate.Conflicts.Count > 0 ? ServiceStart.Refused : 0;
