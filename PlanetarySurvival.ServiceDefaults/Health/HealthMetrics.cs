using System.Diagnostics.Metrics;
using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Shows in the metrics what <c>/ready</c> says, so that alerts can ask for it.</summary>
public sealed class HealthMetrics : IHealthCheckPublisher
{
    private HealthReport? _newest;

    /// <summary>Makes the one of this program.</summary>
    public HealthMetrics(IMeterFactory meters) => meters.Create("PlanetarySurvival.Health").CreateObservableGauge(
        "health_check_status", Read, description: "Result of each health check: 2 healthy, 1 degraded, 0 unhealthy.");

    /// <summary>The checks that were not healthy when they ran last, by name.</summary>
    public IEnumerable<string> Degraded => Volatile.Read(ref _newest)?.Entries
        .Where(check => check.Value.Status != HealthStatus.Healthy).Select(check => check.Key) ?? [];

    /// <inheritdoc/>
    public Task PublishAsync(HealthReport report, CancellationToken cancellationToken)
    {
        Volatile.Write(ref _newest, report);
        return Task.CompletedTask;
    }

    private IEnumerable<Measurement<int>> Read() => Volatile.Read(ref _newest)?.Entries
        .Select(check => new Measurement<int>((int)check.Value.Status, KeyValuePair.Create("check", (object?)check.Key))) ?? [];
}
