namespace PlanetarySurvival.Mesh_Tests.Whole;

/// <summary>Faults that strike the shipped client at a bad moment. The simulator's oracles check each run.</summary>
public sealed class ClientTests
{
    private const long Second = Timeline.Second;

    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void A_new_client_reports_no_loss_when_a_crash_undoes_what_its_predecessor_was_never_promised(int seed)
    {
        var mesh = new WholeMesh(seed);
        var usual = mesh.DiskMicrosecondsMin;

        Assert.Null(mesh.Run(4 * Second, storm =>
        {
            mesh.Database.Answers = false;
            mesh.DiskMicrosecondsMin = mesh.DiskMicrosecondsMax = 3 * Second;
            mesh.Time.After(Second, () => mesh.Players.ForEach(player => player.ChangeDevice()));
            mesh.Time.After(2 * Second, () =>
            {
                storm.KillSeveral();
                mesh.Database.Answers = true;
                mesh.DiskMicrosecondsMin = usual;
                mesh.DiskMicrosecondsMax = WholeMesh.DiskMicrosecondsUsually;
            });
        }));
    }
}
