using System.Diagnostics.Metrics;
using Npgsql;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>Compares the database's clock with the mesh's time. Bans, logins and API keys expire by it.</summary>
internal sealed partial class DatabaseClock(NpgsqlDataSource database, MeshClock clock, IMeterFactory meters, ILogger<DatabaseClock> logger)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(30);

    private double _offsetSeconds;

    /// <summary>The least offset that explains the answer, so that a slow database does not look like a wrong clock.</summary>
    public async Task<double> MeasureAsync(CancellationToken cancellation)
    {
        var before = clock.GetUtcNow();
        await using var command = database.CreateCommand("SELECT now()");
        var shown = new DateTimeOffset((DateTime)(await command.ExecuteScalarAsync(cancellation))!);
        return shown < before ? (shown - before).TotalSeconds : Math.Max(0, (shown - clock.GetUtcNow()).TotalSeconds);
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        meters.Create("PlanetarySurvival.Clock").CreateObservableGauge(
            "database_clock_offset_seconds", () => _offsetSeconds, description: "How far the database's clock is ahead of the mesh's.");
        using var timer = new PeriodicTimer(Interval);
        while (await timer.WaitForNextTickAsync(stoppingToken))
        {
            try
            {
                _offsetSeconds = await MeasureAsync(stoppingToken);
            }
            catch (Exception problem) when (problem is NpgsqlException or TimeoutException or IOException)
            {
                LogNotRead(logger, problem.Message);
            }
        }
    }

    [LoggerMessage(2243, LogLevel.Debug, "Cannot read the database's clock: {Problem}")]
    private static partial void LogNotRead(ILogger logger, string problem);
}
