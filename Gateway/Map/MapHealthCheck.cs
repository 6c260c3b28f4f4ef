using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace PlanetarySurvival.Gateway.Map;

/// <summary>Healthy in a standby, and once a map is known. It stays so when coordinators go: the last map serves on.</summary>
internal sealed class MapHealthCheck(MeshBoard board) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(board.Current is { Revision: > 0 } or { IsStandby: true }
            ? HealthCheckResult.Healthy()
            : new HealthCheckResult(context.Registration.FailureStatus, "No region map has been received from a coordinator yet."));
}
