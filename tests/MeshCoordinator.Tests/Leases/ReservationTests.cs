using PlanetarySurvival.MeshCoordinator.Leases;
using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Leases;

/// <summary>Rule L8: server 0 owns the region at epoch 1, and migrates it to server 1.</summary>
public sealed class ReservationTests
{
    private static readonly MeshState Moving = Given.OwnedRegion().Apply(new MeshCommand.Move(Given.Region, 1));
    private static readonly MeshState CalledOff = Moving.Apply(new MeshCommand.SetBackup(Given.Region, 1, Given.Incarnation(2)));

    [Fact]
    public void The_next_epoch_is_reserved_for_the_target_alone_while_the_owner_keeps_its_lease()
    {
        Assert.Equal(LeaseDecision.Reserved, LeaseRules.Judge(Moving, Given.Incarnation(1), Given.Region, 2));
        Assert.Equal(LeaseDecision.NotYet, LeaseRules.Judge(Moving, Given.Incarnation(2), Given.Region, 2));
        Assert.Equal(LeaseDecision.Granted, LeaseRules.Judge(Moving, Given.Incarnation(0), Given.Region, 1));
        Assert.Equal(LeaseDecision.NotYet, LeaseRules.Judge(Given.OwnedRegion(), Given.Incarnation(1), Given.Region, 2));
    }

    [Fact]
    public void Another_server_skips_the_reserved_epoch_and_waits_for_both_even_if_the_migration_was_called_off()
    {
        var region = TakenOver(CalledOff, by: 2);

        Assert.Equal(3ul, region.Epoch);
        Assert.Equal([new FormerOwner(1, Given.Incarnation(0)), new FormerOwner(2, Given.Incarnation(1))], region.FormerOwners.ToArray());
        Assert.Equal(2ul, TakenOver(CalledOff, by: 1).Epoch);
    }

    [Fact]
    public void A_dead_target_is_not_waited_for_but_its_epoch_stays_used()
    {
        var region = TakenOver(Moving.Apply(new MeshCommand.DeclareDead(Given.Incarnation(1), default)), by: 2);

        Assert.Equal((3ul, new FormerOwner(1, Given.Incarnation(0))), (region.Epoch, region.FormerOwners.Single()));
    }

    [Fact]
    public void The_reservation_ends_when_the_owner_has_brought_another_replica_in_sync() =>
        Assert.Equal(2ul, TakenOver(CalledOff.Apply(new MeshCommand.SetSynced(Given.Region, 1, Given.Incarnation(2), Synced: true)), by: 2).Epoch);

    [Fact]
    public void A_snapshot_keeps_the_reservation_also_after_a_migration_was_called_off()
    {
        foreach (var state in new[] { Moving, CalledOff })
        {
            var bytes = MeshSnapshot.Write(state);

            Assert.True(MeshSnapshot.TryRead(bytes, out var read));
            Assert.Equal((8, new FormerOwner(2, Given.Incarnation(1))), ((int)bytes[0], read.Regions[Given.Region].Reservation!.Value));
        }
    }

    private static RegionRecord TakenOver(MeshState state, int by) =>
        state.Apply(state.Regions[Given.Region].TakeOverBy(Given.Incarnation(by))).Regions[Given.Region];
}
