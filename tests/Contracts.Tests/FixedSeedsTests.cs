using CsCheck;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Contracts.Tests;

public sealed class FixedSeedsTests
{
    private const long Expected = 4853970889;

    [Fact]
    public void A_property_test_draws_the_same_cases_in_every_run_except_a_soak()
    {
        var sum = 0L;

        Gen.Int.Sample(value => { Interlocked.Add(ref sum, value); }, iter: 100);

        Assert.True(Soak.IsOn ? sum != Expected : sum == Expected, $"The cases add up to {sum}.");
    }
}
