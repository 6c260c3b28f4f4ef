using System.Diagnostics.Metrics;
using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Gateway.Providers;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Operators;

/// <summary>Warns of API keys that are about to expire, deletes the rows whose time is over, and completes deletions of players.</summary>
internal sealed partial class Upkeep(
    NpgsqlDataSource database, MigrationGate migrations, IOptions<RetentionOptions> retention, IMeterFactory meters, ILogger<Upkeep> logger)
    : BackgroundService
{
    private static readonly TimeSpan Interval = TimeSpan.FromMinutes(10);

    /// <summary>A key that was not used for so long has been replaced or forgotten.</summary>
    private static readonly TimeSpan InUseFor = TimeSpan.FromDays(35);

    /// <summary>A wrong clock makes logins and sanctions look ended. Its correction restores those whose rows remain.</summary>
    private static readonly TimeSpan EndedKeptFor = TimeSpan.FromDays(7);

    private readonly HashSet<(string Key, int DaysLeft)> _warned = [];
    private volatile Measurement<double>[] _secondsLeft = [];
    private DateTimeOffset _sanctionsCheckedUntil = DateTimeOffset.UnixEpoch;

    /// <summary>One round, by the database's clock. Throws what the database throws.</summary>
    internal async Task RunAsync(CancellationToken cancellation)
    {
        var now = (await database.ReadRowsAsync("SELECT now()", [], row => row.GetDateTime(0), cancellation))[0];
        var keys = (await ApiKeyRows.ListAsync(database, cancellation)).FindAll(key => now - key.UsedAt < InUseFor);
        _secondsLeft =
            [.. keys.Select(key => new Measurement<double>((key.ExpiresAt - now).TotalSeconds, new("id", key.Id), new("name", key.Name)))];
        foreach (var key in keys)
        {
            if (key.ExpiresAt - now < ApiKeyRows.WarningTime && _warned.Add((key.Id, (key.ExpiresAt - now).Days)))
                Log.KeyExpires(logger, key.Id, key.Name, key.ExpiresAt);
        }

        await DeleteAsync(LoginsSql.DeleteExpired, EndedKeptFor);
        if (retention.Value.AuditLogDays is { } days)
            await DeleteAsync(AuditSql.DeleteOlder, TimeSpan.FromDays(days));
        await DeleteAsync(UsedProofs.DeleteOlder, UsedProofs.KeptFor);
        await DeleteSanctionsAsync(now, cancellation);
        await PlayerDeletion.RepeatAsync(database, cancellation);
        await AuditNames.ReplaceAsync(database, cancellation);

        async Task DeleteAsync(string sql, TimeSpan keepFor)
        {
            var before = await Retention.CutoffAsync(database, now, keepFor, cancellation);
            for (var deleted = 1; deleted > 0 && before is not null;)
                deleted = await database.ChangeRowsAsync(sql, [before], cancellation);
        }
    }

    // The ended sanctions of existing accounts stay, so each round goes on where the last one stopped. Deleting an account deletes them.
    private async Task DeleteSanctionsAsync(DateTime now, CancellationToken cancellation)
    {
        if (await Retention.CutoffAsync(database, now, EndedKeptFor, cancellation) is not { } before)
            return;

        await database.ChangeRowsAsync(BansSql.DeleteOfDeleted, [before, _sanctionsCheckedUntil], cancellation);
        await database.ChangeRowsAsync(MutesSql.DeleteOfDeleted, [before, _sanctionsCheckedUntil], cancellation);
        await database.ChangeRowsAsync(SanctionKeys.DeleteEnded, [before], cancellation);
        _sanctionsCheckedUntil = before;
    }

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        meters.Create("PlanetarySurvival.Gateway").CreateObservableGauge(
            "gateway_api_key_seconds_left", () => _secondsLeft.AsEnumerable(), description: "Until an API key that is in use expires.");
        await migrations.WaitAsync(stoppingToken);
        using var timer = new PeriodicTimer(Interval);
        do
        {
            try
            {
                await RunAsync(stoppingToken);
            }
            catch (NpgsqlException problem)
            {
                Log.Failed(logger, problem.Message);
            }
        }
        while (await timer.WaitForNextTickAsync(stoppingToken));
    }

    private static partial class Log
    {
        [LoggerMessage(4170, LogLevel.Warning, "The API key {Id} ({Name}) is in use, and is valid only until {Expiry:u}. Replace it.")]
        public static partial void KeyExpires(ILogger logger, string id, string name, DateTime expiry);

        [LoggerMessage(4171, LogLevel.Warning, "Cannot check the API keys or delete old rows; retrying in ten minutes: {Problem}")]
        public static partial void Failed(ILogger logger, string problem);
    }
}
