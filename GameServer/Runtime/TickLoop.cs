using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Core;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>
/// Runs ticks on a thread of its own, at their due times. A tick that throws ends the process: what it left behind is half a state, and
/// the backup has a whole one.
/// </summary>
/// <param name="tick">The tick; takes the clock.</param>
/// <param name="react">Runs between two ticks when the timer is woken; takes the clock.</param>
/// <param name="rehearse">Runs once on the thread before the first tick, so that it is compiled by then.</param>
/// <param name="last">Runs once on the thread after the last tick.</param>
/// <param name="timer">Sleeps between the ticks.</param>
/// <param name="meter">Is told how the ticks went.</param>
/// <param name="metrics">Likewise.</param>
/// <param name="lifetime">Stops the process.</param>
/// <param name="logger">Says how the thread runs, and why it ended.</param>
internal sealed partial class TickLoop(
    Action<long> tick, Action<long> react, Action rehearse, Action last, TickTimer timer, TickMeter meter, ServerMetrics metrics,
    IHostApplicationLifetime lifetime, ILogger<TickLoop> logger) : IHostedService
{
    private readonly TaskCompletionSource _warm = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private readonly TaskCompletionSource _ended = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Exception? _failure;
    private volatile bool _stopping;
    private Thread? _thread;

    /// <summary>Completes when the first tick is about to run at full speed.</summary>
    public Task Warm => _warm.Task;

    /// <summary>Keeps the place at which a tick threw.</summary>
    public TickTrail? Trail { get; init; }

    /// <summary>Without clients, nobody notices that ticks run in groups. Called by the tick thread.</summary>
    public Func<bool> HasClients { get; init; } = () => true;

    /// <summary>What a tick threw; null if none did.</summary>
    public Exception? Failure => _failure;

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        _thread = new Thread(Run) { Name = "Tick", IsBackground = true };
        _thread.Start();
        return Task.CompletedTask;
    }

    /// <summary>Ends after the tick that runs now, and after what comes last.</summary>
    public Task StopAsync(CancellationToken cancellationToken)
    {
        _stopping = true;
        return _thread is null ? Task.CompletedTask : _ended.Task.WaitAsync(cancellationToken);
    }

    /// <summary>The process ends without waiting for a tick that hangs.</summary>
    public void Abandon()
    {
        _failure = new TimeoutException("The tick hangs.");
        _stopping = true;
        _ended.TrySetResult();
    }

    private void Run()
    {
        try
        {
            rehearse();
            var priority = TickTimer.Prepare();
            Log.Started(logger, ProtocolLimits.TickRate, priority);
            _warm.TrySetResult();
            RunTicks();
            last();
        }
        catch (Exception exception) when (Trail?.Freeze() != false)
        {
            _failure = exception;
            Log.Failed(logger, exception, meter.Ticks);
            lifetime.StopApplication();
        }
        finally
        {
            _ended.TrySetResult();
        }
    }

    private void RunTicks()
    {
        var schedule = new TickSchedule(MonotonicClock.NowMicroseconds, ProtocolLimits.TickRate);
        while (!_stopping)
        {
            var now = MonotonicClock.NowMicroseconds;
            if (!schedule.TryBegin(now))
            {
                if (timer.SleepUntil(schedule.DueMicroseconds))
                    react(MonotonicClock.NowMicroseconds);
                continue;
            }

            tick(now);
            var ended = MonotonicClock.NowMicroseconds;
            meter.Add(now, ended, schedule);
            metrics.TickTook(ended - now);
            CollectIfDue();
            if (!HasClients())
                schedule.GroupNextTicks();
        }
    }

    /// <summary>
    /// Collects the young generation once most of its budget is used. The pause then falls between two ticks, and runs at this thread's
    /// priority. A pool thread that is preempted while it collects would hold up the tick for as long as it waits for a core.
    /// </summary>
    private static void CollectIfDue() => GC.Collect(0, GCCollectionMode.Optimized, blocking: false);

    private static partial class Log
    {
        [LoggerMessage(2200, LogLevel.Information, "Started the simulation at {Rate} ticks per second; thread priority: {Priority}.")]
        public static partial void Started(ILogger logger, int rate, TickPriority priority);

        [LoggerMessage(2201, LogLevel.Critical, "Tick {Tick} failed. The server exits, and its regions fail over to their replicas.")]
        public static partial void Failed(ILogger logger, Exception exception, long tick);
    }
}
