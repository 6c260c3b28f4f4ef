using System.Diagnostics.Metrics;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Telemetry;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

/// <summary>
/// Makes a leader resign whose planner has stopped (rule F8). Raft cannot see that, and no region would fail over. It takes no lock of the
/// planner's, and counts its own looks instead of time, so a pause of the whole process is no evidence.
/// </summary>
internal sealed partial class PlannerWatch : BackgroundService, IHealthCheck
{
    public static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(500);

    /// <summary>Longer than a proposal and a resignation may take.</summary>
    public const int StuckAfterLooks = 12;

    /// <summary>On Kubernetes the liveness probe restarts the process. Elsewhere it has to exit.</summary>
    public const int ExitAfterLooks = 60;

    private readonly IMeshLog _log;
    private readonly ILogger _logger;
    private int _looks;
    private long _resignations;

    public PlannerWatch(IMeshLog log, IMeterFactory meters, ILogger<PlannerWatch> logger)
    {
        _log = log;
        _logger = logger;
        meters.Create(MeshMetrics.MeterName).CreateObservableCounter(
            "coordinator_planner_stalls_total", () => Volatile.Read(ref _resignations),
            description: "Times that this coordinator gave up the lead because its planner had stopped.");
    }

    private bool IsStuck => Volatile.Read(ref _looks) >= StuckAfterLooks;

    /// <summary>The planner has finished a round.</summary>
    public void Progressed() => Volatile.Write(ref _looks, 0);

    public Task<HealthCheckResult> CheckHealthAsync(HealthCheckContext context, CancellationToken cancellationToken = default) =>
        Task.FromResult(IsStuck ? HealthCheckResult.Unhealthy("The planner has stopped.") : HealthCheckResult.Healthy());

    /// <exception cref="TimeoutException">The planner has not recovered, and the process must exit.</exception>
    public async Task LookAsync(CancellationToken cancellation)
    {
        var looks = Interlocked.Increment(ref _looks);
        if (looks >= ExitAfterLooks)
            throw new TimeoutException($"The planner has made no progress for {looks * Interval.TotalSeconds:0} s.");
        if (!IsStuck || _log.Leading is null)
            return;

        LogStuck(_logger, looks * Interval.TotalSeconds);
        Interlocked.Increment(ref _resignations);
        await _log.ResignAsync(cancellation);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = new PeriodicTimer(Interval);
        while (await timer.WaitForNextTickAsync(stoppingToken))
            await LookAsync(stoppingToken);
    }

    [LoggerMessage(3148, LogLevel.Critical,
        "The planner has made no progress for {Seconds:0} s. Resigning as the Raft leader. See PlannerStuck in the runbook.")]
    private static partial void LogStuck(ILogger logger, double seconds);
}
