using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Mesh;

/// <summary>No command breaks an invariant, so these tests play the bug themselves.</summary>
public sealed class MeshInvariantTests
{
    private static readonly MeshState State = Given.OwnedRegion();
    private static readonly RegionRecord Region = State.Regions[Given.Region];

    [Fact]
    public void Each_broken_invariant_is_named()
    {
        AssertBreaks("do not overlap", [], [Region with { Id = Region.Id.Child(0), Epoch = 2 }]);
        AssertBreaks("epochs only rise", [Region], [Region with { Epoch = 0 }]);
        AssertBreaks("epochs only rise", [Region], [Region with { Id = Region.Id.Child(0) }]);
        AssertBreaks("an epoch has one owner", [Region], [Region with { Owner = Given.Holder(2) }]);
        AssertBreaks("never its region's owner", [Region], [Region with { Backup = Given.Holder(0, start: 2) }]);
        AssertBreaks("only a replica can be in sync", [Region], [Region with { Backup = null }]);
        AssertBreaks("a reserved epoch", [Region], [Region with { Reservation = new FormerOwner(1, Given.Incarnation(1)) }]);
        AssertBreaks("the epoch floor", [Region], []);
    }

    [Fact]
    public void An_entry_that_would_end_every_coordinator_is_not_written()
    {
        var corrupt = State with { Regions = State.Regions.SetItem(Region.Id, Region with { Backup = Region.Owner }) };

        Assert.Throws<InvalidOperationException>(() => MeshLogEntry.WriteChecked([new MeshCommand.Move(Region.Id, 1)], corrupt));
        Assert.Throws<InvalidOperationException>(() => MeshLogEntry.WriteChecked([new MeshCommand.Open(default, 1)], State));
    }

    private static void AssertBreaks(string rule, RegionRecord[] gone, RegionRecord[] added) =>
        Assert.Contains(rule, Assert.Throws<InvalidOperationException>(() => State.Replace(gone, added)).Message);
}
