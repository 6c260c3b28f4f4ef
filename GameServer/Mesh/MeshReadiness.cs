using Microsoft.Extensions.Diagnostics.HealthChecks;
using PlanetarySurvival.GameServer.Runtime;

namespace PlanetarySurvival.GameServer.Mesh;

/// <summary>
/// A server is ready when it is warm, registered and authoritative for a region. It is also ready without regions, or with only closed ones, which may need
/// an operator: a start or a rolling update would otherwise wait for ever.
/// </summary>
internal sealed class MeshReadiness(
    ServerIdentity identity, ServerNode mesh, MeshInbox inbox, TickLoop ticks, ProbationTrials trials, Simulation.Simulation simulation)
    : IHealthCheck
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
        if (trials.Problem is { } problem)
            return $"This server is warming up and has not registered yet: {problem}.";
        if (mesh.IsStandingBy)
            return null;
        if (!mesh.IsRegistered)
            return "This server has not registered with a coordinator yet.";
        if (mesh.BuildProblem is { } evidence)
            return $"The coordinators have excluded this server's build, {mesh.Build}. {evidence}";

        var isSpare = inbox.Map.Regions is { IsEmpty: false } regions && regions.All(region => region.Owner != identity.Name);
        var owned = simulation.Status.Regions;
        var areAllClosed = owned.Count > 0 && owned.All(region => region.Closure is not null);
        return isSpare || areAllClosed || owned.Any(region => region.Acting) ? null : "This server is not authoritative for any region.";
    }
}
