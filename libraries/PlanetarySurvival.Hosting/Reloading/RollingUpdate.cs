using PlanetarySurvival.Hosting.Watching;

namespace PlanetarySurvival.Hosting.Reloading;

/// <summary>
/// Gives the game servers a new build. One of them is the canary: it restarts first, and goes back to the previous build if it does not
/// become ready. Otherwise the others hand their regions over to it together, so the world runs the new build before they have restarted.
/// </summary>
internal sealed class RollingUpdate(
    List<ProjectResource> servers, BuildFolders builds, Canary canaries, IServerRestarts restarts, Watcher watcher,
    ResourceLoggerService logs)
{
    private const string Refusal = "The game server cannot start: ";
    private const int LastLinesMax = 8;

    // A process's last output arrives after its exit.
    private static readonly TimeSpan OutputTimeMax = TimeSpan.FromSeconds(10);
    private static readonly TimeSpan FurtherOutputTime = TimeSpan.FromMilliseconds(500);

    /// <summary>Returns when only servers with the build's output have regions, or else with the reasons why the canary failed.</summary>
    public async Task<string[]> RunAsync(CancellationToken cancellation)
    {
        // Only now do all servers run the current copy. The canary is taken last, so that it is released if copying fails.
        await canaries.UntilPreparedAsync();
        builds.RemoveOthers();
        var build = builds.CopyOutput();
        var canary = await canaries.TakeAsync(cancellation);
        if (canary is not null && await TryAsync(canary, build, cancellation) is [_, ..] reasons)
        {
            canaries.Restart([canary], Task.CompletedTask, cancellation);
            return reasons;
        }

        // A server that is stopped now gets the new build when it is started.
        builds.Adopt(build);
        var others = await restarts.ThoseInUseAsync(servers.Where(server => server != canary), cancellation);
        var exits = others.ConvertAll(restarts.StopAsync);
        canaries.Restart(others, Task.WhenAll(exits), cancellation);
        await Task.WhenAll(others.Zip(exits, (server, exit) => ServerRestarts.UntilEmptyAsync(server, exit, cancellation)));
        builds.Announce();
        return [];
    }

    private async Task<string[]> TryAsync(ProjectResource canary, string build, CancellationToken cancellation)
    {
        await restarts.StopAsync(canary);
        var began = DateTime.UtcNow;
        builds.BeginTrial(canary.Name, build);
        watcher.OnTrial = canary;
        try
        {
            if (await restarts.StartAsync(canary, cancellation) is not { } problem)
            {
                builds.Adopt(build);
                return [];
            }

            await restarts.StopAsync(canary);
            var lines = await ReadOutputAsync(canary, began, cancellation);
            string[] refusals = [.. lines.Where(IsRefusal).Select(line => line[Refusal.Length..])];
            return refusals is [] ? [problem, .. lines.Where(line => !ConsoleLine.IsStackFrame(line)).TakeLast(LastLinesMax)] : refusals;
        }
        finally
        {
            watcher.OnTrial = null;
            builds.EndTrial();
        }
    }

    private async Task<List<string>> ReadOutputAsync(ProjectResource server, DateTime since, CancellationToken cancellation)
    {
        var lines = new List<string>();
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        limit.CancelAfter(OutputTimeMax);
        try
        {
            await foreach (var batch in logs.WatchAsync(server).WithCancellation(limit.Token))
            {
                lines.AddRange(batch.Select(ConsoleLine.Of).Where(line => line.Time >= since).Select(line => line.Text));
                if (lines.Exists(IsRefusal))
                    limit.CancelAfter(FurtherOutputTime);
            }
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            // A log has no end to wait for.
        }

        return lines;
    }

    private static bool IsRefusal(string line) => line.StartsWith(Refusal, StringComparison.Ordinal);
}
