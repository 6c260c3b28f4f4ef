using System.Collections.Concurrent;
using PlanetarySurvival.Engine;

namespace PlanetarySurvival.Native;

/// <summary>Asks the host for something through an event, and waits for its answer. Thread-safe.</summary>
internal sealed class HostQuestions<TAnswer>(EventQueue events, EventKind kind)
{
    private readonly ConcurrentDictionary<uint, TaskCompletionSource<TAnswer>> _open = [];
    private uint _lastNumber;

    public async Task<TAnswer> AskAsync(object? subject, CancellationToken cancellation)
    {
        var number = Interlocked.Increment(ref _lastNumber);
        var answer = _open[number] = new(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            events.Add(new QueuedEvent(new ClientEvent { Kind = kind, Number = number }, Subject: subject));
            return await answer.Task.WaitAsync(cancellation);
        }
        finally
        {
            _open.TryRemove(number, out _);
        }
    }

    public bool IsOpen(uint number) => _open.ContainsKey(number);

    public Status Answer(uint number, TAnswer answer) =>
        _open.TryRemove(number, out var waiting) && waiting.TrySetResult(answer) ? Status.Ok : Status.None;
}
