using Microsoft.Extensions.Hosting;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Hosting.Watching;

namespace PlanetarySurvival.Hosting.Screens;

/// <summary>Prints the end of a resource's log, once, when it cannot be started or keeps crashing. Aspire shows it only in the dashboard.</summary>
internal sealed class FailureReports(
    LocalLaunch launch, ResourceNotificationService notifications, ResourceLoggerService logs, IHostApplicationLifetime lifetime) : BackgroundService
{
    private const int LinesMax = 8;

    // A process's last output arrives after its change of state.
    private static readonly TimeSpan OutputTime = TimeSpan.FromSeconds(1);

    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        var reported = new HashSet<IResource>();
        await foreach (var update in notifications.WatchAsync(stoppingToken))
        {
            // Ctrl+C makes every resource that still waits fail.
            if (FailureOf(update) is not { } failure || lifetime.ApplicationStopping.IsCancellationRequested || !reported.Add(update.Resource))
                continue;

            var (name, lines) = (update.Resource.Name, await LastLinesAsync(update.ResourceId));
            Console.Error.WriteLine(string.Join(
                $"{Environment.NewLine}    ", [$"{name} {failure}. Last lines of {Path.Combine(launch.LogFolder, name)}.log:", .. lines]));
        }
    }

    private string? FailureOf(ResourceEvent update) =>
        !launch.Supervises(update.Resource) || update.Snapshot is not { IsHidden: false, State.Text: var state } ? null
        : state == KnownResourceStates.FailedToStart ? "could not be started"
        : state == Watcher.CrashLoopState ? "keeps crashing"
        : null;

    private async Task<IEnumerable<string>> LastLinesAsync(string resource)
    {
        var lines = new List<string>();
        using var limit = new CancellationTokenSource(OutputTime);
        try
        {
            await foreach (var batch in logs.WatchAsync(resource).WithCancellation(limit.Token))
                lines.AddRange(batch.SelectMany(line => line.Content.Split('\n')));
        }
        catch (OperationCanceledException) when (limit.IsCancellationRequested)
        {
            // A log has no end to wait for.
        }

        return lines.Where(line => !ConsoleLine.IsStackFrame(line)).TakeLast(LinesMax);
    }
}
