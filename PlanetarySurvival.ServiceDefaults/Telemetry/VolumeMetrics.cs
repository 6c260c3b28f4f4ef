using System.Diagnostics.Metrics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// Exports the free space and the size of the volume with a service's data. It measures in the background, so that no scrape waits for
/// a disk. While the volume cannot be measured, the gauges have no value.
/// </summary>
public sealed partial class VolumeMetrics : BackgroundService
{
    internal static readonly TimeSpan Interval = TimeSpan.FromSeconds(5);

    private readonly string? _folder;
    private readonly Func<string, VolumeSpace> _measure;
    private readonly TimeProvider _time;
    private readonly ILogger _logger;
    private volatile VolumeSpace? _space;
    private bool _isFailing;

    internal VolumeMetrics(string? folder, Func<string, VolumeSpace> measure, IServiceProvider services)
    {
        _folder = folder;
        _measure = measure;
        _time = services.GetRequiredService<TimeProvider>();
        _logger = services.GetRequiredService<ILogger<VolumeMetrics>>();
        var meter = services.GetRequiredService<IMeterFactory>().Create("PlanetarySurvival.Volume");
        meter.CreateObservableGauge(
            "data_volume_free_bytes", () => Gauge(_space?.Free), description: "Free space on the volume of the journal or the Raft log.");
        meter.CreateObservableGauge(
            "data_volume_size_bytes", () => Gauge(_space?.Size), description: "Size of the volume of the journal or the Raft log.");
    }

    /// <summary>Makes the hosted service for a folder, which need not exist yet. Without a folder, it exports nothing.</summary>
    public static VolumeMetrics For(string? folder, IServiceProvider services) => new(folder, VolumeSpace.Of, services);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (string.IsNullOrWhiteSpace(_folder))
            return;

        using var timer = new PeriodicTimer(Interval, _time);
        Task<VolumeSpace>? measuring = null;
        do
        {
            // A disk that hangs blocks one thread, not one more in each round.
            if (measuring is not { IsCompleted: false })
                measuring = Task.Run(() => _measure(_folder), stoppingToken);

            try
            {
                _space = await measuring.WaitAsync(Interval, _time, stoppingToken);
                if (_isFailing)
                    LogResumed(_logger, _folder);
                _isFailing = false;
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException or TimeoutException)
            {
                _space = null;
                if (!_isFailing)
                    LogFailed(_logger, _folder, exception.Message);
                _isFailing = true;
            }
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private static Measurement<long>[] Gauge(long? bytes) => bytes is { } known ? [new Measurement<long>(known)] : [];

    [LoggerMessage(1910, LogLevel.Warning, "Cannot measure the free space of {Folder}, so no alert warns if it fills up: {Problem}")]
    private static partial void LogFailed(ILogger logger, string folder, string problem);

    [LoggerMessage(1911, LogLevel.Information, "The free space of {Folder} is measured again.")]
    private static partial void LogResumed(ILogger logger, string folder);
}
