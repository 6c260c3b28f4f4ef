using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Simulation;

/// <summary>The seeds or ticks over which a test repeats a simulation.</summary>
internal static class Sweep
{
    /// <summary>
    /// All numbers of the range in a soak run, else every eleventh from the first. Tests derive delays from remainders by 5, 6 and 7, and a step of 11
    /// varies them all.
    /// </summary>
    public static int[] Of(int first, int count) => [.. Enumerable.Sequence(first, first + count - 1, Soak.Or(11, 1))];
}
