namespace PlanetarySurvival.Hosting.Reloading;

/// <summary>
/// Finds the server that tries a new build first, and stops it while the build runs. It also starts the servers that a reload has stopped,
/// because the next canary's players need them.
/// </summary>
internal sealed class Canary(List<ProjectResource> servers, IServerRestarts restarts)
{
    private Task _restarting = Task.CompletedTask;
    private Task<Choice>? _choice;

    /// <summary>Begins to choose and stop one, unless that has happened for an earlier build.</summary>
    public void Prepare(CancellationToken cancellation)
    {
        if (_choice is null or { IsFaulted: true })
            _choice = ChooseAsync(cancellation);
    }

    /// <summary>Returns when the servers of the last reload are back, and the canary is chosen.</summary>
    public Task UntilPreparedAsync() => _choice ?? _restarting;

    /// <summary>The canary, which the caller restarts; null if no server is in use. The only ready server still runs.</summary>
    public async Task<ProjectResource?> TakeAsync(CancellationToken cancellation) =>
        (await (Interlocked.Exchange(ref _choice, null) ?? ChooseAsync(cancellation))).Server;

    /// <summary>Starts a canary that was stopped for a build and not taken.</summary>
    public async Task ReleaseAsync(CancellationToken cancellation)
    {
        if (Interlocked.Exchange(ref _choice, null) is { } choice && await choice is { Server: { } server, IsStopped: true })
            Restart([server], Task.CompletedTask, cancellation);
    }

    /// <summary>Starts servers in the background, once they have exited.</summary>
    public void Restart(List<ProjectResource> stopping, Task exit, CancellationToken cancellation) =>
        _restarting = RestartAsync(stopping, exit, cancellation);

    private async Task<Choice> ChooseAsync(CancellationToken cancellation)
    {
        await Interlocked.Exchange(ref _restarting, Task.CompletedTask);
        var inUse = await restarts.ThoseInUseAsync(servers, cancellation);
        var areReady = await Task.WhenAll(inUse.Select(server => restarts.IsReadyAsync(server, cancellation)));

        // A drained server never becomes ready, so one that is ready now goes first.
        var canary = inUse.ElementAtOrDefault(Math.Max(0, Array.IndexOf(areReady, true)));

        // The build may fail, and the world must not stop for that.
        if (canary is null || areReady.Count(isReady => isReady) < 2)
            return new Choice(canary, IsStopped: false);

        await restarts.StopAsync(canary);
        return new Choice(canary, IsStopped: true);
    }

    private async Task RestartAsync(List<ProjectResource> stopping, Task exit, CancellationToken cancellation)
    {
        await exit;
        foreach (var problem in (await Task.WhenAll(stopping.Select(server => restarts.StartAsync(server, cancellation)))).OfType<string>())
            Console.Error.WriteLine(problem);
    }

    private sealed record Choice(ProjectResource? Server, bool IsStopped);
}
