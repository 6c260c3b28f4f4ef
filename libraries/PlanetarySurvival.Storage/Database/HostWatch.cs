using System.Reflection;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace PlanetarySurvival.Storage;

/// <summary>
/// Of several hosts, the data source leaves those alone for minutes that were away or took no writes. While no other is left, they are all asked anew each
/// second: one may be back, or may have taken over.
/// </summary>
/// <remarks>
/// Npgsql 10.0.3 does not count a host as away that takes a connection and then says nothing, so every command would wait for it first. It has no public way
/// to be told: that is done through two of its internal members, and <c>WorldDatabaseTests</c> fail with a version that lacks them.
/// </remarks>
internal sealed class HostWatch(NpgsqlDataSource database) : BackgroundService
{
    private const BindingFlags Internal = BindingFlags.Instance | BindingFlags.NonPublic;
    private static readonly TimeSpan Interval = TimeSpan.FromSeconds(1);

    protected override Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (database is not NpgsqlMultiHostDataSource hosts)
            return Task.CompletedTask;

        var each = (NpgsqlDataSource[])typeof(NpgsqlMultiHostDataSource).GetProperty("Pools", Internal)!.GetValue(hosts)!;
        return Task.WhenAll(
        [
            WatchAsync(hosts, _ => hosts.ClearDatabaseStates(), stoppingToken),
            .. each.Select(host => WatchAsync(host, problem => LeaveIfSilent(host, problem), stoppingToken)),
        ]);
    }

    private static async Task WatchAsync(NpgsqlDataSource source, Action<Exception> failed, CancellationToken cancellation)
    {
        using var timer = new PeriodicTimer(Interval);
        while (await timer.WaitForNextTickAsync(cancellation))
        {
            try
            {
                await using var connection = await source.OpenConnectionAsync(cancellation);
            }
            catch (Exception problem) when (problem is NpgsqlException or TimeoutException)
            {
                failed(problem);
            }
        }
    }

    // One that refuses a password stays, so that commands fail with that reason.
    private static void LeaveIfSilent(NpgsqlDataSource host, Exception problem)
    {
        if (problem is not (TimeoutException or { InnerException: TimeoutException }))
            return;

        var update = typeof(NpgsqlDataSource).GetMethod("UpdateDatabaseState", Internal)!;
        var recheck = TimeSpan.FromSeconds(new NpgsqlConnectionStringBuilder(host.ConnectionString).HostRecheckSeconds);
        update.Invoke(host, [Enum.Parse(update.ReturnType, "Offline"), DateTime.UtcNow, recheck, false]);
    }
}
