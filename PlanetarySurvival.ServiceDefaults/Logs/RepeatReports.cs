using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Tells once in a while which messages were left out because they came too often.</summary>
internal sealed partial class RepeatReports(RepeatLimit limit, TimeProvider time, ILogger<RepeatReports> logger) : BackgroundService
{
    /// <summary>Between two reports.</summary>
    public static readonly TimeSpan Interval = TimeSpan.FromSeconds(10);

    // Made here, because ExecuteAsync begins on another thread some time after the start.
    private readonly PeriodicTimer _timer = new(Interval, time);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        using var timer = _timer;
        try
        {
            while (await timer.WaitForNextTickAsync(stoppingToken))
                Report();
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            Report();
        }
    }

    private void Report()
    {
        foreach (var (category, message, count) in limit.TakeLeftOut())
            Log.LeftOut(logger, count, category, Interval.TotalSeconds, message);
    }

    private static partial class Log
    {
        [LoggerMessage(1000, LogLevel.Warning, "Suppressed {Count} repeats of a log message from {Category} in the last {Seconds} s: {Message}")]
        public static partial void LeftOut(ILogger logger, int count, string category, double seconds, string message);
    }
}
