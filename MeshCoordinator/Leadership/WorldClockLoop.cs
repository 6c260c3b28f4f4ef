using System.Diagnostics.Metrics;
using PlanetarySurvival.MeshCoordinator.Consensus;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Storage;
using PlanetarySurvival.MeshCoordinator.Telemetry;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

/// <summary>While this coordinator leads: reads and saves the <see cref="WorldClock"/>, and logs what that makes of other clocks.</summary>
internal sealed partial class WorldClockLoop(
    IMeshLog log, LeaderDesk desk, WorldClockStore store, IMeterFactory meters, ILogger<WorldClockLoop> logger) : BackgroundService
{
    /// <summary>Short, because a cold start waits for the row.</summary>
    private static readonly TimeSpan BetweenReads = TimeSpan.FromMilliseconds(100);
    private static readonly TimeSpan BetweenSaves = TimeSpan.FromSeconds(2);

    private readonly Pulse _pulse = new();
    private TimeSpan? _savedAt;
    private TimeSpan _offset;
    private TimeSpan _unsettled;

    /// <summary>Whether the row has to be read, and what is to be saved now, if anything.</summary>
    public (bool Reads, WorldTime? Saves) Next()
    {
        (bool Reads, WorldTime? Saves) next = default;
        var leads = desk.TryLead((state, memory, now) =>
        {
            var time = desk.ReadWorldTime(state, memory);
            next.Reads = memory.WorldClock.NeedsStoredTime;
            if (time is null || now - _savedAt < BetweenSaves)
                return;

            Report(memory.WorldClock.Offset, time.Value.Unsettled);
            next.Saves = time;
            _savedAt = now;
        });
        if (!leads)
            _offset = _unsettled = TimeSpan.Zero;
        return next;
    }

    public void Learn(StoredTime? row) => desk.TryLead((_, memory, now) => memory.WorldClock.Learn(row, now));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var meter = meters.Create(MeshMetrics.MeterName);
        meter.CreateObservableGauge(
            "world_clock_offset_seconds", () => _offset.TotalSeconds,
            description: "How far the mesh's time is ahead of the world's, by which things expire.");
        meter.CreateObservableGauge(
            "world_clock_unsettled_seconds", () => _unsettled.TotalSeconds, description: "Downtime that expires nothing yet.");
        log.Changed += _pulse.Beat;
        try
        {
            while (true)
            {
                if (await TryStepAsync(stoppingToken))
                    await _pulse.WaitAsync(BetweenSaves, stoppingToken);
                else
                    await Task.Delay(BetweenReads, stoppingToken);
            }
        }
        finally
        {
            log.Changed -= _pulse.Beat;
        }
    }

    private async Task<bool> TryStepAsync(CancellationToken cancellation)
    {
        try
        {
            var (reads, saves) = Next();
            if (reads)
                Learn(await store.ReadAsync(cancellation));
            if (saves is { } time)
                await store.SaveAsync(time, cancellation);
            return true;
        }
        catch (Exception problem) when (FenceStore.IsUnreachable(problem, cancellation))
        {
            Log.Unreachable(logger, problem.Message);
            return false;
        }
    }

    private void Report(TimeSpan offset, TimeSpan unsettled)
    {
        if ((offset - _offset).Duration() > WorldClock.Tolerance)
            Log.Jumped(logger, (offset - _offset).TotalSeconds, offset.TotalSeconds);
        if ((unsettled - _unsettled).Duration() > WorldClock.Tolerance)
            Log.Downtime(logger, unsettled.TotalSeconds, _unsettled.TotalSeconds);
        _offset = offset;
        _unsettled = unsettled;
    }

    private static partial class Log
    {
        [LoggerMessage(3155, LogLevel.Warning,
            "The machines' time of day has jumped by {Jump:+0;-0} s, and the world's time has not. The machines are now " +
            "{Offset:+0;-0;0} s ahead of it. See WorldClockOff in the runbook.")]
        public static partial void Jumped(ILogger logger, double jump, double offset);

        [LoggerMessage(3156, LogLevel.Information,
            "{Seconds:0} s of downtime expire nothing until Planning:DowntimeCountsAfter has passed; before, it was {Before:0} s.")]
        public static partial void Downtime(ILogger logger, double seconds, double before);

        [LoggerMessage(3157, LogLevel.Debug, "Cannot read or save the world's time: {Problem}")]
        public static partial void Unreachable(ILogger logger, string problem);
    }
}
