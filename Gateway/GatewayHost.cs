using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway;

/// <summary>Runs a gateway. A game's gateway project consists of one call.</summary>
public static class GatewayHost
{
    /// <summary>Runs a gateway until it is stopped, and returns the process's exit code.</summary>
    /// <param name="args">The command line, which may hold settings.</param>
    public static async Task<int> RunAsync(string[] args)
    {
        if (ProductVersion.TryPrint(args))
            return 0;

        await using var service = await ServiceStart.TryAsync("gateway", () => GatewayApp.Build(args));
        if (service is null)
            return ServiceStart.Refused;

        var gate = service.Services.GetRequiredService<MigrationGate>();
        return await ServiceStart.RunToEndAsync(service) && gate.Conflicts.Count == 0 ? 0 : ServiceStart.Refused;
    }
}
