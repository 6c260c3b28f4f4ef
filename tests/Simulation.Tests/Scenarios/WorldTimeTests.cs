using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>The world's time and the running time (rule F5). <c>LifetimeTests</c> has what they do to things.</summary>
public sealed class WorldTimeTests
{
    private const int Second = ProtocolLimits.TickRate;
    private const string Everything = "game- mesh- database";

    private readonly Scenario _mesh = new(servers: 2, seed: 3) { UsesTrueTime = false };

    public WorldTimeTests() => _mesh.Run(3 * Second);

    [Theory]
    [InlineData(Everything, 8)]
    [InlineData(Everything, -9000)]
    [InlineData("game-", 9000)]
    public void No_jump_of_running_clocks_moves_it_even_through_an_election_and_a_restart_of_everything(string machines, int hours)
    {
        SetClocks(machines, hours);
        RunWithTrueTime(5);
        _mesh.Mesh.Elect(1);
        RunWithTrueTime(5);
        _mesh.RestartAfter(TimeSpan.Zero);
        RunWithTrueTime(25);
        SetClocks(machines, 0);
        RunWithTrueTime(5);
    }

    [Theory]
    [InlineData("game-server-0", 8)]
    [InlineData("game- mesh-", 8)]
    [InlineData("database", 8)]
    [InlineData(Everything, -8)]
    public void A_start_with_wrong_clocks_invents_no_downtime(string machines, int hours)
    {
        _mesh.RestartAfter(TimeSpan.Zero, () => SetClocks(machines, hours));

        RunWithTrueTime(25);
    }

    [Fact]
    public void A_start_with_every_clock_a_year_ahead_moves_neither_time_and_a_late_correction_mends_all()
    {
        _mesh.RestartAfter(TimeSpan.Zero, () => SetClocks(Everything, 9000));
        RunWithTrueTime(10);

        SetClocks(Everything, 0);

        RunWithTrueTime(5);
        Assert.All(_mesh.Servers.Values, server => Assert.Equal(0, (server.Simulation.Context.Date - _mesh.Time).TotalSeconds, 1.0));
    }

    [Fact]
    public void A_stop_of_up_to_a_day_passes_for_the_game_but_not_for_lifetimes()
    {
        _mesh.RestartAfter(TimeSpan.FromHours(23));

        RunWithTrueTime(10, runningOff: -23);
    }

    [Fact]
    public void After_a_longer_stop_the_world_goes_on_from_there_until_an_operator_confirms_the_gap()
    {
        _mesh.RestartAfter(TimeSpan.FromHours(25));
        RunWithTrueTime(10, worldOff: -25, runningOff: -25);
        _mesh.Mesh.Elect(1);
        RunWithTrueTime(5, worldOff: -25, runningOff: -25);
        Assert.All(_mesh.Servers.Values, server => Assert.Equal(0, (server.Simulation.Context.TimeOfDay - _mesh.Time).TotalSeconds, 1.0));

        Assert.True(_mesh.Mesh.Coordinators[1].Desk.TryLead((_, memory, _) => memory.WorldClock.Confirm()));
        _mesh.Run(2 * Second);

        RunWithTrueTime(5, runningOff: -25);
    }

    [Fact]
    public void Coordinators_without_a_game_server_count_no_running_time()
    {
        var names = _mesh.Servers.Keys.ToList();
        names.ForEach(_mesh.Kill);
        _mesh.Run(40 * Second);
        names.ForEach(_mesh.Start);
        _mesh.Run(5 * Second);

        Assert.All(_mesh.Servers.Values, server => Assert.InRange(server.Simulation.Context.Downtime.TotalSeconds, 30, 42));
    }

    [Theory]
    [InlineData(1, 1, 1)]
    [InlineData(3600, 3600, 0)]
    [InlineData(100_000, 0, 0)]
    public void A_suspended_machine_is_a_stop(int seconds, int worldSeconds, int runningSeconds)
    {
        var before = _mesh.Time;

        var after = new MeshCoordinator.Planning.WorldTime(before, before).After(TimeSpan.FromSeconds(seconds));

        Assert.Equal((before.AddSeconds(worldSeconds), before.AddSeconds(runningSeconds)), (after.Now, after.Running));
    }

    [Fact]
    public void It_slowly_follows_clocks_that_stay_where_they_were_set()
    {
        _mesh.Time += TimeSpan.FromSeconds(2.5);
        _mesh.Run(30 * Second);
        Assert.All(_mesh.Servers.Values, server => Assert.InRange((_mesh.Time - server.Simulation.Context.Date).TotalSeconds, 2, 2.3));

        _mesh.Run(30 * Second);

        Assert.All(_mesh.Servers.Values, server => Assert.Equal(0, (_mesh.Time - server.Simulation.Context.Date).TotalSeconds, 0.1));
    }

    private void SetClocks(string prefixes, int hours)
    {
        string[] all = [.. _mesh.Servers.Keys, .. _mesh.Mesh.Coordinators.Select(coordinator => coordinator.Name), Database.Name];
        foreach (var name in all.Where(name => prefixes.Split(' ').Any(name.StartsWith)))
            _mesh.Mesh.Time.DateErrors[name] = TimeSpan.FromHours(hours);
    }

    /// <summary>No region ever runs with times that are off by more than a restart takes, and than so many hours.</summary>
    private void RunWithTrueTime(int seconds, int worldOff = 0, int runningOff = 0)
    {
        _mesh.Run(seconds * Second, () => Assert.All(_mesh.Acting(), owned =>
        {
            Assert.InRange((owned.World.Context.Date - _mesh.Time.AddHours(worldOff)).TotalSeconds, -8, 1);
            Assert.InRange((owned.World.Context.RunningTime - _mesh.Time.AddHours(runningOff)).TotalSeconds, -8, 1);
        }));
        Assert.Equal(8, _mesh.Acting().Count());
    }
}
