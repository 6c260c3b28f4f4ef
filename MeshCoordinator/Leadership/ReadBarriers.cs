using PlanetarySurvival.MeshCoordinator.Consensus;

namespace PlanetarySurvival.MeshCoordinator.Leadership;

/// <summary>One quorum round for all requests that arrived before it began.</summary>
internal sealed class ReadBarriers(IMeshLog log, TimeProvider time)
{
    /// <summary>Just below Raft's heartbeat period. Each round restarts that period, so shared rounds replace Raft's own instead of adding to them.</summary>
    public static readonly TimeSpan SharedInterval = TimeSpan.FromMilliseconds(60);

    private readonly Lock _gate = new();
    private TaskCompletionSource<LeadingTerm?>? _next;
    private Task<LeadingTerm?>? _shared;
    private bool _running;

    /// <summary>Waits for a round begun after this call. The term that this coordinator led in during it, or null.</summary>
    public Task<LeadingTerm?> WaitAsync(CancellationToken cancellation)
    {
        Task<LeadingTerm?> round;
        lock (_gate)
        {
            _next ??= new TaskCompletionSource<LeadingTerm?>(TaskCreationOptions.RunContinuationsAsynchronously);
            round = _next.Task;
            if (!_running)
            {
                _running = true;
                _ = RunAsync();
            }
        }

        return round.WaitAsync(cancellation);
    }

    /// <summary>The same for a caller that can wait until the next multiple of <see cref="SharedInterval"/>.</summary>
    public Task<LeadingTerm?> ShareAsync(CancellationToken cancellation)
    {
        lock (_gate)
            return (_shared ??= RunSharedAsync()).WaitAsync(cancellation);
    }

    private async Task<LeadingTerm?> RunSharedAsync()
    {
        var passed = TimeSpan.FromTicks(time.GetElapsedTime(0).Ticks % SharedInterval.Ticks);
        await Task.Delay(SharedInterval - passed, time).ConfigureAwait(ConfigureAwaitOptions.ForceYielding);
        lock (_gate)
            _shared = null;
        return await WaitAsync(CancellationToken.None);
    }

    private async Task RunAsync()
    {
        // Leaves the caller's lock, and lets requests that arrive together share the first round.
        await Task.Yield();
        while (Take() is { } round)
        {
            try
            {
                round.SetResult(await log.ReadBarrierAsync(CancellationToken.None));
            }
            catch (Exception exception)
            {
                round.SetException(exception); // whoever waits has a caller to tell
            }
        }
    }

    private TaskCompletionSource<LeadingTerm?>? Take()
    {
        lock (_gate)
        {
            var round = _next;
            _next = null;
            _running = round is not null;
            return round;
        }
    }
}
