namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>Finds a seed in which the mesh breaks because a rule is left out.</summary>
internal static class Mutation
{
    /// <summary>Tries the seed that detected it last, then all up to a maximum. Fails if none reports the expected violation.</summary>
    public static int DetectingSeed(int lastSeed, int seedMax, string expected, Func<int, string?> run)
    {
        var (seed, violation) = Enumerable.Range(1, seedMax).Prepend(lastSeed).Distinct().Select(seed => (seed, Violation: run(seed)))
            .FirstOrDefault(found => found.Violation?.Contains(expected, StringComparison.Ordinal) is true);

        Assert.NotNull(violation);
        TestContext.Current.TestOutputHelper?.WriteLine(violation);
        if (seed != lastSeed)
            TestContext.Current.AddWarning($"Seed {lastSeed} no longer detects this mutation. Use seed {seed} to save the search.");
        return seed;
    }
}
