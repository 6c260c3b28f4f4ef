using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace PlanetarySurvival.Gateway.Map;

/// <summary>Fails in a standby cluster, so that DNS and load balancers send players to the active one.</summary>
internal sealed class ActiveHealthCheck(MeshBoard board) : IHealthCheck
{
    public const string Problem = "This cluster is a standby. The world runs in another one.";

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(board.Current.IsStandby ? HealthCheckResult.Unhealthy(Problem) : HealthCheckResult.Healthy());
}
