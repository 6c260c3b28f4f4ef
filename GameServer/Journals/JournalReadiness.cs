using Microsoft.Extensions.Diagnostics.HealthChecks;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>Degraded while journal writes fail or a region stays closed. Never unhealthy: the server's other regions keep running.</summary>
internal sealed class JournalReadiness(Journal journal, Simulation.Simulation simulation) : IHealthCheck
{
    /// <inheritdoc/>
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default)
    {
        var problems = simulation.Status.ClosedRegions
            .Select(closed => $"Region {closed.Region} stays closed: {closed.Closure.Detail}").Order().ToList();
        if (journal.Problem is { } problem)
            problems.Insert(0, $"Journal writes are failing: {problem}");
        return Task.FromResult(problems.Count == 0 ? HealthCheckResult.Healthy() : HealthCheckResult.Degraded(string.Join(' ', problems)));
    }
}
