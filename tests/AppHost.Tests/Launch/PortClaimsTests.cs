using PlanetarySurvival.Hosting.Ports;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Launch;

public sealed class PortClaimsTests
{
    /// <summary>Chosen at random, about twenty of them would be given twice.</summary>
    [Fact]
    public void Those_who_know_nothing_of_each_other_get_different_ports_before_any_is_open()
    {
        using var other = new PortClaims();
        var plan = new PortPlan(chooseFree: true);

        var ports = Enumerable.Range(0, 300).SelectMany(_ => new[] { plan.Take("gateway", "http", 8080), other.Next()!.Value, FreePorts.Next() });

        Assert.Distinct(ports.ToList());
    }
}
