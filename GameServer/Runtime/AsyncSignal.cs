using System.Threading.Tasks.Sources;

namespace PlanetarySurvival.GameServer.Runtime;

/// <summary>
/// Wakes one waiting task. Setting takes no lock, so the tick thread may do it (a semaphore or a channel has one, and a low-priority
/// thread that is stopped while holding it would hold up the tick).
/// </summary>
internal sealed class AsyncSignal : IValueTaskSource
{
    private const int Idle = 0;
    private const int Waiting = 1;
    private const int IsSet = 2;

    private ManualResetValueTaskSourceCore<bool> _source = new() { RunContinuationsAsynchronously = true };
    private int _state;

    /// <summary>Lets the waiting task go on, or the next one that waits. Setting twice is setting once.</summary>
    public void Set()
    {
        if (Interlocked.Exchange(ref _state, IsSet) == Waiting)
            _source.SetResult(true);
    }

    /// <summary>Waits until it is set, and resets it. Only one task at a time may wait.</summary>
    public ValueTask WaitAsync()
    {
        _source.Reset();
        return Interlocked.CompareExchange(ref _state, Waiting, Idle) == Idle ? new ValueTask(this, _source.Version) : Taken();
    }

    /// <inheritdoc/>
    void IValueTaskSource.GetResult(short token)
    {
        _source.GetResult(token);
        Reset();
    }

    /// <inheritdoc/>
    ValueTaskSourceStatus IValueTaskSource.GetStatus(short token) => _source.GetStatus(token);

    /// <inheritdoc/>
    void IValueTaskSource.OnCompleted(Action<object?> continuation, object? state, short token, ValueTaskSourceOnCompletedFlags flags) =>
        _source.OnCompleted(continuation, state, token, flags);

    private ValueTask Taken()
    {
        Reset();
        return ValueTask.CompletedTask;
    }

    // A full fence: if the waiter read its work before this write took effect, a Set in between would be lost.
    private void Reset() => Interlocked.Exchange(ref _state, Idle);
}
