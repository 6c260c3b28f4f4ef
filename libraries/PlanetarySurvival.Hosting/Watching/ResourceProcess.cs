using System.Diagnostics;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>The operating system's process of a resource. It is asked directly because Aspire reports an exit half a second late at best.</summary>
internal sealed class ResourceProcess : IDisposable
{
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private readonly Process _process;

    private ResourceProcess(Process process) => _process = process;

    /// <summary>The id of the process that a snapshot is about; it may have ended.</summary>
    public static int? IdOf(CustomResourceSnapshot snapshot) =>
        snapshot.Properties.FirstOrDefault(property => property.Name == "executable.pid")?.Value is int id and > 0 ? id : null;

    /// <summary>The process of a resource that is running or stopping; null if it has none.</summary>
    public static ResourceProcess? Of(ResourceNotificationService notifications, string resource) =>
        notifications.TryGetCurrentState(resource, out var now)
        && (now.Snapshot.State?.Text == KnownResourceStates.Running || now.Snapshot.State?.Text == KnownResourceStates.Stopping)
        && IdOf(now.Snapshot) is { } id
            ? Find(id)
            : null;

    /// <summary>Null if the process has ended.</summary>
    public static ResourceProcess? Find(int id) => Process.TryGetProcessById(id, out var process) ? new ResourceProcess(process) : null;

    /// <summary>Asks it to end. Not on Windows, which has no signals.</summary>
    public void Send(StopSignal signal) => _process.Signal(signal.Signal);

    public void Kill() => _process.Kill();

    /// <summary>Polls, since the process is not a child of this one.</summary>
    public async Task WaitForExitAsync(CancellationToken cancellationToken)
    {
        while (!_process.HasExited)
            await Task.Delay(PollInterval, cancellationToken);
    }

    public void Dispose() => _process.Dispose();
}

/// <summary>The POSIX signal that asks a resource to end; <see cref="Terminate"/> unless the resource has this annotation.</summary>
internal sealed record StopSignal(PosixSignal Signal) : IResourceAnnotation
{
    public static readonly StopSignal Interrupt = new(PosixSignal.SIGINT);
    public static readonly StopSignal Terminate = new(PosixSignal.SIGTERM);
}
