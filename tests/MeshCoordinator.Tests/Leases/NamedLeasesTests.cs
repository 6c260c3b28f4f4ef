using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Leases;

public sealed class NamedLeasesTests
{
    [Fact]
    public void A_lease_is_remembered_for_minutes_after_its_last_heartbeat_and_then_counts_as_the_longest()
    {
        var (leases, lease) = (new NamedLeases(), TimeSpan.FromSeconds(1));
        var (gone, staying) = (Given.Incarnation(0), Given.Incarnation(1));
        Assert.Equal(LeaseRules.LeaseMax, leases.Of(gone));

        leases.Note(gone, lease, TimeSpan.Zero);
        leases.Note(staying, lease, 1.1 * NamedLeases.KeptFor);
        Assert.Equal(lease, leases.Of(gone));

        leases.Note(staying, lease, 2.2 * NamedLeases.KeptFor);
        Assert.Equal((LeaseRules.LeaseMax, lease), (leases.Of(gone), leases.Of(staying)));
    }
}
