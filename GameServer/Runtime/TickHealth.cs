using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>The liveness check: it fails when the ticks have stopped.</summary>
internal sealed class TickHealth(TickLoop ticks, TickMeter meter, Simulation.Simulation simulation) : IHealthCheck
{
    private const long SilenceMicrosecondsMax = 2_000_000;

    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(Check());

    private HealthCheckResult Check()
    {
        if (ticks.Failure is { } failure)
            return HealthCheckResult.Unhealthy("A tick failed.", failure);
        if (meter.LastMicroseconds is not { } last)
            return HealthCheckResult.Healthy("The simulation is warming up.");

        var silence = MonotonicClock.NowMicroseconds - last;
        return silence < SilenceMicrosecondsMax
            ? HealthCheckResult.Healthy()
            : HealthCheckResult.Unhealthy(
                $"The last tick was {silence / 1000} ms ago.{(simulation.RunningHandler is { } handler ? $" The handler {handler} has not returned." : "")}");
    }
}
