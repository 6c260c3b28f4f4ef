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

            Report(memory.WorldClock);
            next.Saves = time;
            _savedAt = now;
        });
        if (!leads)
            _offset = TimeSpan.Zero;
        return next;
    }

    public void Learn(StoredTime? row) => desk.TryLead((_, memory, now) => memory.WorldClock.Learn(row, now));

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var meter = meters.Create(MeshMetrics.MeterName);
        meter.CreateObservableGauge(
            "world_clock_offset_seconds", () => _offset.TotalSeconds,
            description: "How far the mesh's time is ahead of the world's, by which timers fire.");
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
                await store.SaveAsync(time, time.Now + _offset, cancellation);
            return true;
        }
        catch (Exception problem) when (FenceStore.IsUnreachable(problem, cancellation))
        {
            Log.Unreachable(logger, problem.Message);
            return false;
        }
    }

    private void Report(WorldClock clock)
    {
        if ((clock.Offset - _offset).Duration() > WorldClock.Tolerance)
        {
            if (clock.NeedsConfirmation)
                Log.Unconfirmed(logger, clock.Offset.TotalDays);
            else if (clock.Offset.Duration() > WorldClock.Tolerance)
                Log.Differs(logger, clock.Offset.TotalSeconds);
            else
                Log.Agrees(logger);
        }

        _offset = clock.Offset;
    }

    private static partial class Log
    {
        [LoggerMessage(3155, LogLevel.Warning,
            "The machines' time of day is {Offset:+0;-0} s ahead of the world's time, which follows slowly. " +
            "If their clocks are right, run 'ops clock confirm'.")]
        public static partial void Differs(ILogger logger, double offset);

        [LoggerMessage(3158, LogLevel.Warning,
            "The machines' time of day is {Days:+0.0;-0.0} days ahead of the world's time, which goes on from where it stopped. " +
            "If their clocks are right, run 'ops clock confirm'.")]
        public static partial void Unconfirmed(ILogger logger, double days);

        [LoggerMessage(3159, LogLevel.Information, "The world's time agrees with the machines' time of day again.")]
        public static partial void Agrees(ILogger logger);

        [LoggerMessage(3157, LogLevel.Debug, "Cannot read or save the world's time: {Problem}")]
        public static partial void Unreachable(ILogger logger, string problem);
    }
}
