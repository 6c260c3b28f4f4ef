using PlanetarySurvival.MeshCoordinator.Mesh;

namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>An owner that is silent for a while, but alive, while the database is unavailable.</summary>
public sealed class SilentOwnerTests
{
    private const long Second = Timeline.Second;

    [Fact]
    [Trait("Tier", "2")]
    public void It_keeps_its_regions_if_the_database_failed_first() => Run(failoversBeforeOutage: 0);

    [Fact]
    public void It_releases_its_regions_to_their_successors_if_the_database_fails_during_the_failover() => Run(failoversBeforeOutage: 1);

    private static void Run(ulong failoversBeforeOutage)
    {
        var mesh = new WholeMesh(1);
        RegionRecord? before = null;
        RegionRecord? after = null;

        Assert.Null(mesh.Run(6 * Second, _ =>
        {
            before = mesh.Map.Regions.Values.First(region => region is { Open: true, BackupSynced: true, Intent: not RegionIntent.Move });
            mesh.Order(new MeshCommand.PauseBalancing(true));
            FailDatabaseInTime();

            // The leader trusts the database for a second after its last write.
            mesh.Time.After(Second, () => mesh.Servers[before.Owner.Server].Stop(5 * Second / 2));
            mesh.Time.After(5 * Second, () =>
            {
                after = mesh.Map.Regions[before.Id];
                mesh.Database.Answers = true;
            });
        }));

        Assert.Equal((before!.Epoch + failoversBeforeOutage, true), (after!.Epoch, after.Open));

        void FailDatabaseInTime()
        {
            if (mesh.Map.Regions[before!.Id].Epoch == before.Epoch + failoversBeforeOutage)
                mesh.Database.Answers = false;
            else if (after is null)
                mesh.Time.After(50, FailDatabaseInTime);
        }
    }
}
