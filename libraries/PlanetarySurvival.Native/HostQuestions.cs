using System.Collections.Concurrent;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

/// <summary>
/// Asks the host for something through an event, and waits for its answer. The host's loop stops while the headset is off, so only the
/// time in which it takes events counts against a limit. Thread-safe.
/// </summary>
internal sealed class HostQuestions<TAnswer>(EventQueue events, EventKind kind, TimeProvider time)
{
    // A pause of any length counts as one of these.
    private static readonly TimeSpan Slice = TimeSpan.FromSeconds(1);

    private readonly ConcurrentDictionary<uint, TaskCompletionSource<TAnswer>> _open = [];
    private readonly ConcurrentDictionary<uint, TaskCompletionSource> _markers = [];
    private uint _lastNumber;

    /// <summary>Throws <see cref="TimeoutException"/> after the limit.</summary>
    public async Task<TAnswer> AskAsync(object? subject, TimeSpan limit, CancellationToken cancellation)
    {
        var number = Interlocked.Increment(ref _lastNumber);
        var answer = _open[number] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            Add(number, subject);
            for (var waited = TimeSpan.Zero; waited < limit; waited += Slice)
            {
                if (await IsAnsweredBeforeAsync(Task.Delay(Slice, time, cancellation)) || await IsAnsweredBeforeAsync(CatchUpAsync()))
                    return await answer.Task;
            }

            // An answer that the host has just been told was in time must count.
            return _open.TryRemove(number, out _)
                ? throw new TimeoutException($"The host did not answer within {limit.TotalSeconds:0} s.")
                : await answer.Task;
        }
        finally
        {
            _open.TryRemove(number, out _);
        }

        async Task<bool> IsAnsweredBeforeAsync(Task other) => await Task.WhenAny(answer.Task, other).WaitAsync(cancellation) == answer.Task;
    }

    /// <summary>Completes when the host has handled the events so far: it then takes a marker, which it is not shown.</summary>
    public Task CatchUpAsync()
    {
        var number = Interlocked.Increment(ref _lastNumber);
        var marker = _markers[number] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        Add(number, subject: null);
        return marker.Task;
    }

    /// <summary>The host takes an event of this kind. Returns whether that is a question which still needs an answer.</summary>
    public bool Take(uint number)
    {
        if (_markers.TryRemove(number, out var marker))
            marker.SetResult();
        return _open.ContainsKey(number);
    }

    public Status Answer(uint number, TAnswer answer) =>
        _open.TryRemove(number, out var waiting) && waiting.TrySetResult(answer) ? Status.Ok : Status.None;

    private void Add(uint number, object? subject) =>
        events.Add(new QueuedEvent(new ClientEvent { Kind = kind, Number = number }, Subject: subject));
}
