using PlanetarySurvival.MeshCoordinator.Mesh;
using PlanetarySurvival.MeshCoordinator.Planning;
using PlanetarySurvival.MeshCoordinator.Tests.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Planning;

/// <summary>Server 1 was the in-sync replica, was replaced, and is the replica again. The owner's last heartbeat is from before all that (rule T7).</summary>
public sealed class ReplicaReportTests
{
    private readonly MeshReports _reports = new(TimeSpan.Zero);
    private readonly MeshState _before = Given.OwnedRegion();
    private readonly MeshState _replaced;
    private readonly MeshState _namedAgain;

    public ReplicaReportTests()
    {
        _replaced = _before.Apply(new MeshCommand.SetBackup(Given.Region, 1, Given.Incarnation(2)));
        _namedAgain = _replaced.Apply(new MeshCommand.SetBackup(Given.Region, 1, Given.Incarnation(1)));
    }

    [Fact]
    public void Only_a_report_made_with_the_present_map_records_the_replica_as_in_sync()
    {
        Assert.False(RecordsInSync(_before, seconds: 0.1));
        Assert.False(RecordsInSync(_before, seconds: 5));
        Assert.True(RecordsInSync(_namedAgain, seconds: 5.1));
    }

    private bool RecordsInSync(MeshState mapOfOwner, double seconds)
    {
        var now = TimeSpan.FromSeconds(seconds);
        _reports.Observe(Given.Report(mapOfOwner, Given.Incarnation(0), now));
        foreach (var server in (int[])[1, 2])
            _reports.Observe(Given.Report(_namedAgain, Given.Incarnation(server), now));
        return Given.Plan(_namedAgain, _reports, Given.Rules, now)
            .Contains(new MeshCommand.SetSynced(Given.Region, 1, Given.Incarnation(1), true));
    }
}
