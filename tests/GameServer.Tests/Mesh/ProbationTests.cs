using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Tests.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Mesh;

public sealed class ProbationTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    [Theory]
    [InlineData(500, 1, 0)]
    [InlineData(30, 0, 1)]
    [InlineData(501, 45, Probation.Trials)]
    public void A_slow_trial_restarts_the_count_and_one_without_a_tick_is_not_counted(int milliseconds, int ticks, int trialsLeft)
    {
        var probation = new Probation(lease: TimeSpan.FromSeconds(1.5));
        for (var i = 1; i < Probation.Trials; i++)
            probation.Note(Probation.Interval, ticks: 2);

        probation.Note(TimeSpan.FromMilliseconds(milliseconds), ticks);

        var further = 0;
        for (; !probation.IsOver; further++)
            probation.Note(Probation.Interval, ticks: 2);
        Assert.Equal(trialsLeft, further);
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task A_server_does_not_register_while_its_heartbeats_are_slow()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        coordinator.Delay = TimeSpan.FromMilliseconds(600);
        await using var server = await TestServer.StartAsync(
            coordinators: [coordinator.Address], database: world.ConnectionString, settings: ["--Mesh:WarmUpMax=00:10:00"]);

        await Wait.UntilAsync(() => coordinator.HeartbeatCount > Probation.Trials + 2, "more trials than it has to pass");
        Assert.Equal(0, coordinator.Registrations);

        coordinator.Delay = TimeSpan.Zero;
        await Wait.UntilAsync(() => coordinator.Registrations > 0, "the registration");
    }

    [Fact]
    public async Task Without_its_database_a_server_does_not_register_says_why_and_can_be_stopped()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(coordinators: [coordinator.Address], settings: ["--Mesh:WarmUpMax=00:10:00"]);

        await Wait.UntilAsync(() => coordinator.HeartbeatCount > Probation.Trials + 2, "more trials than it has to pass");
        Assert.Equal(0, coordinator.Registrations);
        var readiness = ActivatorUtilities.CreateInstance<MeshReadiness>(server.Get<IServiceProvider>());
        await Wait.UntilAsync(async () => (await readiness.CheckHealthAsync(new())).Description!.Contains("database"), "the cause");
        await server.StopAsync();

        Assert.Equal(0, coordinator.Registrations);
    }

    [Fact]
    public async Task A_server_that_never_passes_registers_at_the_limit_with_a_warning()
    {
        await using var coordinator = await OneHandCoordinator.StartAsync();
        await using var server = await TestServer.StartAsync(coordinators: [coordinator.Address], settings: ["--Mesh:WarmUpMax=00:00:01"]);

        await Wait.UntilAsync(() => coordinator.Registrations > 0, "the registration");

        Assert.Contains(server.Logs.Of(""), line => line.Text.Contains("The warm-up did not finish within 1 s"));
    }
}
