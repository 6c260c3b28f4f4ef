using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.MeshCoordinator;

/// <summary>Runs a coordinator. A game's coordinator project consists of one call.</summary>
public static class CoordinatorHost
{
    /// <summary>Runs a coordinator until it is stopped, and returns the process's exit code.</summary>
    /// <param name="args">The command line, which may hold settings.</param>
    public static async Task<int> RunAsync(string[] args)
    {
        if (ProductVersion.TryPrint(args))
            return 0;

        BatchScheduling.Begin();
        await using var service = await ServiceStart.TryAsync("coordinator", () => CoordinatorApp.Build(args));
        if (service is null)
            return ServiceStart.Refused;

        var gate = service.Services.GetRequiredService<MigrationGate>();
        return await ServiceStart.RunToEndAsync(service) && gate.Conflicts.Count == 0 ? 0 : ServiceStart.Refused;
    }
}
