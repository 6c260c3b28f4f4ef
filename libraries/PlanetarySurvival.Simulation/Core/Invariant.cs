using System.Diagnostics.CodeAnalysis;

namespace PlanetarySurvival.Simulation.Core;

/// <summary>A broken invariant ends the tick, and with it the process: the replica takes over before a wrong state is acknowledged or saved.</summary>
internal static class Invariant
{
    /// <exception cref="InvalidOperationException"><paramref name="low"/> exceeds <paramref name="high"/>.</exception>
    public static void AtMost(ulong low, ulong high, string rule)
    {
        if (low > high)
            Fail(low, high, rule);
    }

    /// <exception cref="InvalidOperationException">The rule is broken.</exception>
    public static void Holds([DoesNotReturnIf(false)] bool isTrue, string rule)
    {
        if (!isTrue)
            throw new InvalidOperationException($"Broken invariant: {rule}.");
    }

    [DoesNotReturn]
    private static void Fail(ulong low, ulong high, string rule) => throw new InvalidOperationException($"Broken invariant: {rule}, but {low} > {high}.");
}
