using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Tests.Rules;

public sealed class IdleRegionTests
{
    private static readonly EntityRecord Storage = LockedHabitat.Built(1, "storage", GameRig.Beside(5, 500), owner: 1);

    private readonly GameRig _rig = new(game: null, [Storage]);

    public IdleRegionTests() => _rig.Run(121);

    private OwnedRegion Region => _rig.Owner.Regions.Of(RegionId.At(Storage.Centre))!;

    [Fact]
    public void A_region_runs_in_every_tick_only_while_a_player_is_near()
    {
        var player = _rig.Join(GameRig.Beside(-600, 500));
        Assert.Equal(1, TicksRunInRound());

        player.Put(GameRig.Beside(-5, 500));
        Assert.Equal((int)IdleRegions.TicksPerRound, TicksRunInRound());
        Assert.Equal(Storage.Body.Id, Assert.Single(player.Bodies).Id);

        player.Put(GameRig.Beside(-600, 500));
        _rig.Run(30);
        Assert.Equal(1, TicksRunInRound());
    }

    [Fact]
    public void A_change_in_an_idle_region_takes_effect_and_is_journaled_in_the_next_tick()
    {
        Assert.NotNull(Region.IdleAtNumber);
        Region.Entities.Remove(Storage.Body.Id);
        _rig.Run(1);
        Assert.Equal(Region.Log.Number, Region.Log.Journaled);
        Assert.Equal(0, _rig.Owner.Solids.Count);
    }

    [Fact]
    public void An_idle_region_loses_its_authority_in_the_tick_in_which_its_lease_expires()
    {
        Assert.NotNull(Region.IdleAtNumber);
        _rig.OwnerHost.RenewsLeases = false;
        _rig.RunUntil(() => _rig.Owner.Context.Now >= Region.Lease.Deadline.Microseconds);
        Assert.False(Region.IsAuthoritative);
    }

    private int TicksRunInRound() => Enumerable.Range(0, (int)IdleRegions.TicksPerRound).Count(_ =>
    {
        _rig.Run(1);
        return _rig.Owner.Regions.Due.Contains(Region);
    });
}
