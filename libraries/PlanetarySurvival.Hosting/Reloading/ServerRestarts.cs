using System.Text.Json;
using PlanetarySurvival.Hosting.Watching;

namespace PlanetarySurvival.Hosting.Reloading;

/// <summary>Stops and starts game servers through Aspire.</summary>
internal sealed class ServerRestarts(GracefulStop graceful, ResourceCommandService commands, ResourceNotificationService notifications)
    : IServerRestarts
{
    // A server on busy cores may take a minute to warm up.
    private static readonly TimeSpan StartTimeMax = TimeSpan.FromMinutes(3);
    private static readonly TimeSpan Interval = TimeSpan.FromMilliseconds(50);
    private static readonly HttpClient Http = new(new SocketsHttpHandler { UseProxy = false }) { Timeout = TimeSpan.FromSeconds(2) };

    public async Task<List<ProjectResource>> ThoseInUseAsync(IEnumerable<ProjectResource> servers, CancellationToken cancellation)
    {
        var inUse = new List<ProjectResource>();
        foreach (var server in servers)
        {
            try
            {
                var now = await notifications.WaitForResourceAsync(server.Name, update => IsInUse(update) || HasEnded(update), cancellation)
                    .WaitAsync(StartTimeMax, cancellation);
                if (IsInUse(now))
                    inUse.Add(server);
            }
            catch (TimeoutException)
            {
                throw new DistributedApplicationException($"{server.Name} has not started within {StartTimeMax.TotalMinutes} minutes.");
            }
        }

        return inUse;
    }

    public Task StopAsync(ProjectResource server) => graceful.StopAsync(server);

    public async Task<string?> StartAsync(ProjectResource server, CancellationToken cancellation)
    {
        cancellation.ThrowIfCancellationRequested();
        var previous = StateOf(server)?.Snapshot.StartTimeStamp ?? DateTime.MinValue;

        // Aspire may not have seen the exit yet, and logs a cancelled command as an error.
        var result = await commands.ExecuteCommandAsync(server, KnownResourceCommands.RestartCommand, CancellationToken.None);
        if (!result.Success)
            return $"{server.Name} could not be started. {result.Message}";

        var began = TimeProvider.System.GetTimestamp();
        for (; TimeProvider.System.GetElapsedTime(began) < StartTimeMax; await Task.Delay(Interval, cancellation))
        {
            if (StateOf(server) is not { } now || !(now.Snapshot.StartTimeStamp > previous))
                continue;
            if (HasEnded(now) || now.Snapshot.State?.Text == Watcher.CrashLoopState)
                return $"{server.Name} exited with code {now.Snapshot.ExitCode}.";
            if (await IsReadyAsync(server, cancellation))
                return null;
        }

        return $"{server.Name} has not become ready within {StartTimeMax.TotalMinutes} minutes.";
    }

    /// <summary>Returns when a stopping server has no regions left, which is seconds before its exit.</summary>
    public static async Task UntilEmptyAsync(ProjectResource server, Task exit, CancellationToken cancellation)
    {
        for (; !exit.IsCompleted; await Task.Delay(Interval, cancellation))
        {
            using var answer = await AskAsync(server, "/v1/server", cancellation);
            if (answer is { IsSuccessStatusCode: true } && await answer.Content.ReadFromJsonAsync<Report>(cancellation) is { Regions: [] })
                return;
        }
    }

    public async Task<bool> IsReadyAsync(ProjectResource server, CancellationToken cancellation)
    {
        using var answer = await AskAsync(server, "/ready", cancellation);
        return answer is { IsSuccessStatusCode: true };
    }

    // Null if the server does not answer.
    private static async Task<HttpResponseMessage?> AskAsync(ProjectResource server, string path, CancellationToken cancellation)
    {
        try
        {
            return await Http.GetAsync($"http://127.0.0.1:{server.GetEndpoint("http").Port}{path}", cancellation);
        }
        catch (Exception problem) when (
            problem is HttpRequestException or OperationCanceledException && !cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    private static bool IsInUse(ResourceEvent update) =>
        update.Snapshot.State?.Text is var state && (state == KnownResourceStates.Running || state == Watcher.CrashLoopState);

    private static bool HasEnded(ResourceEvent update) => KnownResourceStates.TerminalStates.Contains(update.Snapshot.State?.Text);

    private ResourceEvent? StateOf(ProjectResource server) => notifications.TryGetCurrentState(server.Name, out var now) ? now : null;

    private sealed record Report(JsonElement[] Regions);
}
