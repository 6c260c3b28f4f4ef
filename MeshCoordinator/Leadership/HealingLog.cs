using System.Diagnostics.Metrics;
using System.Text.Json;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Telemetry;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

/// <summary>Logs and counts what the <see cref="Healer"/> decides.</summary>
internal sealed partial class HealingLog
{
    private readonly ILogger _logger;
    private readonly long[] _decisions = new long[Enum.GetValues<HealingAction>().Length];
    private volatile ExclusionReason[] _excluded = [];

    public HealingLog(IMeterFactory meters, IMeshLog log, ILogger<HealingLog> logger)
    {
        _logger = logger;
        var meter = meters.Create(MeshMetrics.MeterName);
        meter.CreateObservableGauge(
            "coordinator_excluded_servers",
            () => ByName<ExclusionReason>("reason", reason => log.Leading is null ? 0 : _excluded.Count(one => one == reason)),
            description: "Game servers that the leader excludes or has on probation, by reason.");
        meter.CreateObservableCounter(
            "coordinator_healing_decisions_total",
            () => ByName<HealingAction>("action", action => Volatile.Read(ref _decisions[(int)action])),
            description: "Exclusions, readmissions and trials of isolated state that this coordinator has decided.");
    }

    public void Report(LeaderMemory memory)
    {
        _excluded = [.. memory.Reports.Measures.Exclusions.Values.Select(exclusion => exclusion.Reason)];
        while (memory.Healer.Decisions.TryDequeue(out var decision))
        {
            Interlocked.Increment(ref _decisions[(int)decision.Action]);
            switch (decision.Action)
            {
                case HealingAction.Excluded:
                    Log.Excluded(_logger, decision.Subject, decision.Pause.TotalSeconds, decision.Evidence);
                    break;
                case HealingAction.Readmitted:
                    Log.Readmitted(_logger, decision.Subject, decision.Evidence);
                    break;
                case HealingAction.TrialBegun:
                    Log.TrialBegun(_logger, decision.Subject, decision.Evidence);
                    break;
                case HealingAction.TrialPassed:
                    Log.TrialPassed(_logger, decision.Subject, decision.Evidence);
                    break;
                case HealingAction.TrialFailed or HealingAction.TrialInconclusive:
                    Log.TrialFailed(_logger, decision.Subject, decision.Pause.TotalSeconds, decision.Evidence);
                    break;
                case HealingAction.CostSuspected:
                    Log.CostSuspected(_logger, decision.Subject, decision.Evidence);
                    break;
                case HealingAction.CostConfirmed:
                    Log.CostConfirmed(_logger, decision.Subject, decision.Evidence);
                    break;
            }
        }
    }

    private static IEnumerable<Measurement<long>> ByName<T>(string label, Func<T, long> count) where T : struct, Enum =>
        Enum.GetValues<T>().Select(value => new Measurement<long>(
            count(value), KeyValuePair.Create(label, (object?)JsonNamingPolicy.SnakeCaseLower.ConvertName($"{value}"))));

    private static partial class Log
    {
        [LoggerMessage(3150, LogLevel.Error,
            "Excluded the {Subject} for at least {Seconds:0} s. {Evidence} See ServerExcluded or BuildExcluded in the runbook.")]
        public static partial void Excluded(ILogger logger, string subject, double seconds, string evidence);

        [LoggerMessage(3151, LogLevel.Information, "Readmitted the {Subject}. {Evidence}")]
        public static partial void Readmitted(ILogger logger, string subject, string evidence);

        [LoggerMessage(3152, LogLevel.Information, "Trying the isolated {Subject} again. {Evidence}")]
        public static partial void TrialBegun(ILogger logger, string subject, string evidence);

        [LoggerMessage(3153, LogLevel.Information, "Reopened the {Subject}. {Evidence}")]
        public static partial void TrialPassed(ILogger logger, string subject, string evidence);

        [LoggerMessage(3154, LogLevel.Warning, "The {Subject} stays isolated for at least {Seconds:0} s more. {Evidence}")]
        public static partial void TrialFailed(ILogger logger, string subject, double seconds, string evidence);

        [LoggerMessage(3161, LogLevel.Information, "The {Subject} may be costly; another server will show that. {Evidence}")]
        public static partial void CostSuspected(ILogger logger, string subject, string evidence);

        [LoggerMessage(3162, LogLevel.Warning, "The {Subject} is costly on any server, so other regions avoid it. {Evidence}")]
        public static partial void CostConfirmed(ILogger logger, string subject, string evidence);
    }
}
