using Microsoft.Extensions.Diagnostics.HealthChecks;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Leadership;
using PlanetarySurvival.MeshCoordinator.Voting;

namespace PlanetarySurvival.MeshCoordinator.Registration;

/// <summary>Ready: knows a leader and has applied what it knows to be committed, or stands by. Degraded: leads, but regions wait for a
/// database that does not answer.</summary>
internal sealed class MeshHealthCheck(IMeshLog log, LeaderDesk desk, Standby standby) : IHealthCheck
{
    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) => Task.FromResult(Check());

    private HealthCheckResult Check()
    {
        if (standby.IsStandingBy)
            return HealthCheckResult.Healthy();

        if (log.LeaderIndex is null)
            return HealthCheckResult.Unhealthy("No Raft leader is known. A majority of the voting coordinators must be reachable.");

        if (!log.IsCaughtUp)
            return HealthCheckResult.Unhealthy("The Raft log is still being applied.");

        var waiting = 0;
        desk.TryLead((state, memory, _) =>
        {
            if (!memory.Reports.FencesWritable)
                waiting = state.Regions.Values.Count(r => !r.Open);
        });
        return waiting == 0 ? HealthCheckResult.Healthy() : HealthCheckResult.Degraded($"{waiting} regions cannot open because the database is unavailable.");
    }
}
