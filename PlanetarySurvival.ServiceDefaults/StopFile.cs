using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.Hosting;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Stops the service as SIGTERM would, once the file named by <c>Process:StopFile</c> exists. Windows has no signal for that.</summary>
internal sealed class StopFile(IConfiguration configuration, IHostApplicationLifetime lifetime) : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(100);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (configuration["Process:StopFile"] is not { Length: > 0 } path)
            return;

        while (!File.Exists(path))
            await Task.Delay(Interval, stoppingToken);

        lifetime.StopApplication();
    }
}
