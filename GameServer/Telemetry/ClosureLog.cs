using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Status;

namespace PlanetarySurvival.GameServer.Telemetry;

/// <summary>Logs why a region stays closed: when the cause appears or changes, once a minute while it lasts, and when it ends.</summary>
internal sealed partial class ClosureLog(StatusWatch watch, TimeProvider time, ILogger<ClosureLog> logger) : BackgroundService
{
    /// <summary>An unchanged closure is logged again after this time, so that the end of a log shows it.</summary>
    public static readonly TimeSpan RepeatAfter = TimeSpan.FromMinutes(1);

    private readonly Dictionary<RegionId, (RegionClosure Closure, TimeSpan LoggedAt)> _logged = [];

    /// <summary>Compares the regions with what was logged so far.</summary>
    /// <param name="regions">All that this server owns.</param>
    /// <param name="now">Since any fixed moment.</param>
    public void Compare(IReadOnlyList<RegionStatus> regions, TimeSpan now)
    {
        foreach (var region in regions)
        {
            if (region.Closure is not { } closure)
            {
                if (_logged.Remove(region.Region))
                    Log.Opened(logger, region.Region.ToString());
            }
            else if (!_logged.TryGetValue(region.Region, out var last) || last.Closure != closure || now - last.LoggedAt >= RepeatAfter)
            {
                _logged[region.Region] = (closure, now);
                Log.Closed(logger, region.Region.ToString(), ServerMetrics.SnakeCase(closure.Reason), closure.Detail);
            }
        }

        foreach (var id in _logged.Keys)
        {
            if (!regions.Any(region => region.Region == id) && _logged.Remove(id))
                Log.NoLongerOwned(logger, id.ToString());
        }
    }

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var start = time.GetTimestamp();
        await foreach (var status in watch.WatchAsync(stoppingToken))
            Compare(status.Regions, time.GetElapsedTime(start));
    }

    // Regions are logged as text: the logging generator recurses over RegionId and crashes dotnet format.
    private static partial class Log
    {
        [LoggerMessage(2320, LogLevel.Warning, "Region {Region} stays closed ({Reason}): {Detail} See RegionClosed in the runbook.")]
        public static partial void Closed(ILogger logger, string region, string reason, string detail);

        [LoggerMessage(2321, LogLevel.Information, "Region {Region} is no longer closed.")]
        public static partial void Opened(ILogger logger, string region);

        [LoggerMessage(2322, LogLevel.Information, "This server no longer owns the closed region {Region}.")]
        public static partial void NoLongerOwned(ILogger logger, string region);
    }
}
