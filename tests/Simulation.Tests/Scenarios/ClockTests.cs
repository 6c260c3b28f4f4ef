namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>The mesh's time of day (rule F4).</summary>
public sealed class ClockTests
{
    [Theory]
    [InlineData(3, "game-server-0", -8)]
    [InlineData(3, "mesh-coordinator-0", 35)]
    [InlineData(3, "mesh-coordinator-1", -40_000_000)]
    [InlineData(1, "game-server-0", 40_000_000)]
    [InlineData(1, "mesh-coordinator-1", 40_000_000)]
    public void One_wrong_clock_changes_no_running_regions_time_through_an_election_a_restart_and_its_correction(
        int servers, string machine, int seconds)
    {
        var mesh = new Scenario(servers, seed: 3);
        Run();
        mesh.Mesh.Time.DateErrors[machine] = TimeSpan.FromSeconds(seconds);
        Run();
        mesh.Mesh.Elect(1);
        Run();
        mesh.Kill("game-server-0");
        mesh.Start("game-server-0");
        Run();
        mesh.Mesh.Time.DateErrors.Clear();
        Run();

        void Run() => mesh.Run(270, () => Assert.All(
            mesh.Acting(), owned => Assert.InRange(SecondsOff(mesh, mesh.Servers[owned.World.Context.Server]), -0.2, 0.2)));
    }

    [Fact]
    public void The_mesh_follows_when_all_clocks_are_set()
    {
        var mesh = new Scenario(servers: 3, seed: 3);
        mesh.Run(90);

        mesh.Time -= TimeSpan.FromHours(1);
        mesh.Run(270);

        Assert.All(mesh.Servers.Values, server => Assert.Equal(0, SecondsOff(mesh, server)));
    }

    private static double SecondsOff(Scenario mesh, GameServerProcess server) => (server.MeshTime.GetUtcNow() - mesh.Time).TotalSeconds;
}
