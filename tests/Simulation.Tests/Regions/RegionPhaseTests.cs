using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Regions;

public sealed class RegionPhaseTests
{
    [Fact]
    public void A_region_neither_skips_quiescing_nor_quiesces_with_a_closed_log_nor_loads_again()
    {
        var lifecycle = OwnedRegionTests.Region().Lifecycle;

        AssertRejected(RegionPhase.Loading, RegionPhase.Settling);
        lifecycle.Enter(RegionPhase.Closed);
        AssertRejected(RegionPhase.Loading, RegionPhase.Quiescing, RegionPhase.Settling);

        void AssertRejected(params RegionPhase[] phases) => Assert.All(phases, next => Assert.EndsWith(
            $"cannot go from {lifecycle.Phase} to {next}.", Assert.Throws<InvalidOperationException>(() => lifecycle.Enter(next)).Message));
    }

    // Otherwise the split would skip the checkpoint that says in which part each entity lies.
    [Fact]
    public void A_split_that_replaces_a_migration_begins_with_an_open_log()
    {
        var rig = new GameRig(game: null);
        var owner = rig.Owner;
        var region = rig.Owner.Regions[0];
        owner.PeerDown(rig.Replica.Context.Server, rig.Replica.Context.Incarnation);
        Follow(region.View with { Moving = true });
        rig.RunUntil(() => region.Lifecycle.IsLogClosed);

        Follow(region.View with { Moving = false, IsSplitting = true });
        rig.Run(1);

        Assert.Equal(RegionPhase.Quiescing, region.Lifecycle.Phase);

        void Follow(RegionView changed)
        {
            var map = owner.Context.Map;
            owner.MapChanged(new MeshView(map.Revision + 1, map.Servers, map.Regions.Replace(region.View, changed)));
        }
    }
}
