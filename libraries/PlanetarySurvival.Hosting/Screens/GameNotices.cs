using System.Collections.Concurrent;
using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Hosting.Watching;

namespace PlanetarySurvival.Hosting.Screens;

/// <summary>Prints each <see cref="GameNotice"/> of the game servers. Aspire shows their logs only in the dashboard.</summary>
internal sealed class GameNotices(List<ProjectResource> servers, ResourceNotificationService notifications, ResourceLoggerService logs)
    : BackgroundService
{
    // Every server checks the game at each start, and finds the same.
    private readonly ConcurrentDictionary<string, bool> _warnings = new();

    protected override Task ExecuteAsync(CancellationToken stoppingToken) =>
        Task.WhenAll(servers.Select(server => FollowAsync(server, stoppingToken)));

    private async Task FollowAsync(ProjectResource server, CancellationToken cancellation)
    {
        var started = await notifications.WaitForResourceAsync(
            server.Name, update => update.Snapshot.StartTimeStamp is not null, cancellation);
        await foreach (var batch in logs.WatchAsync(started.ResourceId).WithCancellation(cancellation))
        {
            foreach (var notice in batch.Select(line => GameNotice.Of(ConsoleLine.Of(line).Text)).OfType<GameNotice>())
            {
                if (notice.Event == GameNotice.HandlerFailed)
                    Console.Error.WriteLine($"{server.Name}: {notice.Text}");
                else if (_warnings.TryAdd(notice.Text, true))
                    Console.Error.WriteLine($"Warning: {notice.Text}");
            }
        }
    }
}
