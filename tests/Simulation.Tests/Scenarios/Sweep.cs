using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>The seeds or ticks over which a test repeats a simulation: the whole range in a soak run, else a sample.</summary>
internal static class Sweep
{
    /// <summary>The sample is the first seed, and one more for every 25.</summary>
    public static int[] Seeds(int first, int count) => [.. Enumerable.Range(first, Soak.Or(1 + count / 25, count))];

    /// <summary>The sample is every 13th tick, which also varies the delays that tests derive from the remainder by 6.</summary>
    public static IEnumerable<int> Ticks(int last) => Enumerable.Sequence(0, last, Soak.Or(13, 1));
}
