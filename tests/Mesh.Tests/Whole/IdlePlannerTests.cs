namespace PlanetarySurvival.Mesh_Tests.Whole;

public sealed class IdlePlannerTests
{
    [Fact]
    public void The_planner_slows_down_in_a_settled_mesh_and_not_while_a_server_is_silent()
    {
        var mesh = new WholeMesh(1);
        List<double> settled = [], silent = [];

        Assert.Null(mesh.Run(5 * Timeline.Second, _ =>
        {
            for (var tenth = 0; tenth < 20; tenth++)
                mesh.Time.After(tenth * Timeline.Second / 10, () => settled.Add(mesh.Leader!.NextRoundAfter.TotalMilliseconds));
            mesh.Time.After(2 * Timeline.Second, () => mesh.Servers.Values.First().Stop(5 * Timeline.Second / 2));
            for (var tenth = 35; tenth < 45; tenth++)
                mesh.Time.After(tenth * Timeline.Second / 10, () => silent.Add(mesh.Leader!.NextRoundAfter.TotalMilliseconds));
        }));

        Assert.Contains(250, settled);
        Assert.Equal([50], silent.Distinct());
    }
}
