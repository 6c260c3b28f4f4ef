using System.Diagnostics;

namespace PlanetarySurvival.Testing;

/// <summary>Waits for what happens soon, but nobody can say when.</summary>
public static class Wait
{
    /// <summary>Ends a test that hangs. It is far above what a slow or busy machine needs.</summary>
    public static readonly TimeSpan Limit = TimeSpan.FromMinutes(3);

    /// <summary>Waits until the condition holds, or throws <see cref="TimeoutException"/> after <see cref="Limit"/>.</summary>
    /// <param name="condition">It is asked again and again.</param>
    /// <param name="what">For the exception's message.</param>
    /// <param name="extra">For what takes minutes on any machine. No test can choose a shorter limit.</param>
    public static Task UntilAsync(Func<bool> condition, string what, TimeSpan extra = default) =>
        UntilAsync(() => Task.FromResult(condition()), what, extra);

    /// <summary>The same for a condition that takes a moment to find out.</summary>
    public static async Task UntilAsync(Func<Task<bool>> condition, string what, TimeSpan extra = default)
    {
        var patience = Limit + extra;
        var since = Stopwatch.StartNew();
        while (!await condition())
        {
            if (since.Elapsed > patience)
                throw new TimeoutException($"Waited {patience.TotalSeconds:0.#} s in vain: {what}.");

            // Polling backs off, because it takes CPU time from the processes under test.
            await Task.Delay((int)Math.Clamp(since.ElapsedMilliseconds / 20, 20, 100));
        }
    }
}
