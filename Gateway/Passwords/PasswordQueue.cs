using System.Collections.Concurrent;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Gateway.Passwords;

/// <summary>
/// Hashes passwords on threads of its own with low priority, since a hash keeps a core busy for about 20 ms. Who finds the queue full is
/// told to come back.
/// </summary>
internal sealed class PasswordQueue(int threads = 1) : IHostedService, IDisposable
{
    /// <summary>How many may wait for each thread: about as many as it hashes within <see cref="RetryAfterSeconds"/>.</summary>
    public const int WaitingMax = 100;

    /// <summary>What those are told that find it full.</summary>
    public const int RetryAfterSeconds = 2;

    private readonly BlockingCollection<Work> _queue = new(threads * WaitingMax);

    /// <summary>Whether hashing gives way to the other threads of the machine.</summary>
    public bool HasLowPriority { get; init; } = true;

    /// <summary>The password's PHC string, or null at once if the queue is full. Cancelled work is not begun.</summary>
    public Task<string>? TryHash(string password, CancellationToken cancellation, bool isCheap = false) =>
        TryAdd(() => PasswordHash.Hash(password, isCheap), cancellation);

    /// <summary>
    /// Whether the password is the stored one, or null at once if the queue is full. Without a stored one it takes as long and is false.
    /// </summary>
    public Task<bool>? TryVerify(string password, string? stored, CancellationToken cancellation) =>
        TryAdd(() => PasswordHash.Verify(password, stored), cancellation);

    /// <inheritdoc/>
    public Task StartAsync(CancellationToken cancellationToken)
    {
        Argon2.Load();
        for (var i = 0; i < threads; i++)
            new Thread(Run) { IsBackground = true, Name = "passwords" }.Start();
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public Task StopAsync(CancellationToken cancellationToken)
    {
        _queue.CompleteAdding();
        while (_queue.TryTake(out var work))
            work.Cancel();
        return Task.CompletedTask;
    }

    /// <summary>Lets the threads end. Disposing the collection during a hash would throw on its thread and abort the process.</summary>
    public void Dispose() => _queue.CompleteAdding();

    private void Run()
    {
        if (HasLowPriority)
            LowPriority.Begin();
        foreach (var work in _queue.GetConsumingEnumerable())
            work.Run();
    }

    internal Task<T>? TryAdd<T>(Func<T> hash, CancellationToken cancellation)
    {
        var result = new TaskCompletionSource<T>(TaskCreationOptions.RunContinuationsAsynchronously);
        try
        {
            return _queue.TryAdd(new Work(Run, () => result.TrySetCanceled(CancellationToken.None))) ? result.Task : null;
        }
        catch (InvalidOperationException) when (_queue.IsAddingCompleted)
        {
            return null; // The Gateway stops: like a full queue, come back later.
        }

        void Run()
        {
            if (cancellation.IsCancellationRequested)
            {
                result.SetCanceled(cancellation);
                return;
            }

            try
            {
                result.SetResult(hash());
            }
            catch (Exception exception)
            {
                result.SetException(exception);
            }
        }
    }

    private sealed record Work(Action Run, Action Cancel);
}
