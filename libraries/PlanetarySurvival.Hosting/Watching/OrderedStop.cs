using Microsoft.Extensions.Hosting;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>Stops the supervised processes stage by stage. Aspire's orchestrator would stop the database together with its users.</summary>
internal sealed class OrderedStop(
    PlanetaryMeshResource mesh,
    DistributedApplicationModel model,
    GracefulStop graceful,
    Watcher watcher,
    ResourceNotificationService notifications,
    ResourceCommandService commands) : IHostedLifecycleService
{
    // The orchestrator delivers a process's last log lines and its exit a moment after the exit.
    private static readonly TimeSpan ReportTime = TimeSpan.FromSeconds(5);

    private readonly Lock _lock = new();
    private Task? _stop;

    // Called twice if a test stops the application, because the entry point then does so too.
    public Task StoppingAsync(CancellationToken cancellationToken)
    {
        lock (_lock)
            return _stop ??= StopAllAsync();
    }

    public Task StartingAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StartedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    public Task StoppedAsync(CancellationToken cancellationToken) => Task.CompletedTask;

    private async Task StopAllAsync()
    {
        // A restart that waits for the database may never end.
        await watcher.UntilRestartedAsync().WaitAsync(ReportTime, graceful.Clock).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);

        var all = model.Resources.Where(resource => resource is not ContainerResource && mesh.Launch.Supervises(resource)).ToList();
        foreach (var stage in all.GroupBy(StageOf).OrderBy(stage => stage.Key))
            await Task.WhenAll(stage.Select(StopAsync));

        using var limit = new CancellationTokenSource(ReportTime, graceful.Clock);
        Task reported = Task.WhenAll(all.Where(resource => IsIn(resource, KnownResourceStates.Stopping)).Select(resource =>
            notifications.WaitForResourceAsync(resource.Name, KnownResourceStates.TerminalStates, limit.Token)));
        await reported.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    // Clients, then gateway and game servers, then coordinators, then the rest.
    private int StageOf(IResource resource) => resource is not ProjectResource ? 3
        : mesh.Coordinators.Any(coordinator => coordinator.Resource == resource) ? 2
        : mesh.Programs.Any(program => program.Resource == resource) ? 1
        : 0;

    private Task StopAsync(IResource resource) => !GracefulStop.CanStop(resource) && IsIn(resource, KnownResourceStates.Running)
        ? commands.ExecuteCommandAsync(resource, KnownResourceCommands.StopCommand)
        : graceful.StopAsync(resource);

    private bool IsIn(IResource resource, string state) => notifications.TryGetCurrentState(resource.Name, out var now) && now.Snapshot.State?.Text == state;
}
