namespace PlanetarySurvival.MeshCoordinator.Consensus;

/// <summary>An async auto-reset event for one waiting loop. Beats between two waits count once.</summary>
internal sealed class Pulse
{
    private TaskCompletionSource _beat = new(TaskCreationOptions.RunContinuationsAsynchronously);

    /// <summary>Wakes the loop; never blocks.</summary>
    public void Beat() => Volatile.Read(ref _beat).TrySetResult();

    /// <summary>Returns at the next beat, or after the time. Throws when cancelled.</summary>
    public async Task WaitAsync(TimeSpan atMost, CancellationToken cancellation)
    {
        // The time-out is the usual outcome, and an exception for it would cost more than the loop's work.
        await using (new Timer(static pulse => ((Pulse)pulse!).Beat(), this, atMost, Timeout.InfiniteTimeSpan))
            await _beat.Task.WaitAsync(cancellation);
        Interlocked.Exchange(ref _beat, new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously));
        cancellation.ThrowIfCancellationRequested();
    }
}
