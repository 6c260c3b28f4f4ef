using Microsoft.Extensions.Diagnostics.HealthChecks;
using PlanetarySurvival.GameServer.Runtime;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// Ready is who is registered and warm, and acts for a region or is not asked to: a cluster would never finish an update if spare servers were not ready.
/// </summary>
internal sealed class MeshReadiness(ServerIdentity identity, MeshLink mesh, MeshInbox inbox, TickLoop ticks, Simulation.Simulation simulation) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(Problem() is { } problem ? HealthCheckResult.Unhealthy(problem) : HealthCheckResult.Healthy());

    private string? Problem()
    {
        if (!ticks.Warm.IsCompletedSuccessfully)
            return "The simulation is warming up.";
        if (mesh.IsDraining)
            return "This server is draining.";
        if (!mesh.IsRegistered)
            return "This server has not registered with a coordinator yet.";

        var isSpare = inbox.Map.Regions is { IsEmpty: false } regions && regions.All(region => region.Owner != identity.Name);
        return isSpare || simulation.Status.Regions.Any(region => region.Acting) ? null : "This server is not authoritative for any region.";
    }
}
