using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Simulation.Tests.Scenarios;

/// <summary>The world's time, by which things expire (rule F5). <c>LifetimeTests</c> has what it does to them.</summary>
public sealed class WorldTimeTests
{
    private const int Second = ProtocolLimits.TickRate;
    private const string Everything = "game- mesh- database";

    private static readonly TimeSpan Week = TimeSpan.FromDays(7);

    private readonly Scenario _mesh = new(servers: 2, seed: 3, planning: new() { DowntimeCountsAfter = TimeSpan.FromSeconds(15) })
    {
        UsesTrueTime = false,
    };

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
    public void A_start_with_every_clock_ahead_settles_nothing_if_they_are_corrected_soon()
    {
        _mesh.RestartAfter(TimeSpan.Zero, () => SetClocks(Everything, 8));
        RunWithTrueTime(8);
        Assert.All(_mesh.Servers.Values, server => Assert.Equal(8, server.World.UnsettledTime.TotalHours, 0.01));

        SetClocks(Everything, 0);

        RunWithTrueTime(20);
        Assert.All(_mesh.Servers.Values, server => Assert.Equal(0, (server.World.Date - _mesh.Time).TotalSeconds, 1.0));
    }

    [Fact]
    public void A_week_off_counts_once_the_clocks_have_had_time_to_be_corrected()
    {
        _mesh.RestartAfter(Week);
        _mesh.Run(8 * Second);
        Assert.All(_mesh.Servers.Values, server => Assert.Equal(7, server.World.UnsettledTime.TotalDays, 0.01));

        _mesh.Run(10 * Second);

        RunWithTrueTime(1);
    }

    [Fact]
    public void It_slowly_follows_clocks_that_stay_where_they_were_set()
    {
        _mesh.Time += TimeSpan.FromSeconds(2.5);
        _mesh.Run(30 * Second);
        Assert.All(_mesh.Servers.Values, server => Assert.InRange((_mesh.Time - server.World.Date).TotalSeconds, 2, 2.3));

        _mesh.Run(30 * Second);

        Assert.All(_mesh.Servers.Values, server => Assert.Equal(0, (_mesh.Time - server.World.Date).TotalSeconds, 0.1));
    }

    private void SetClocks(string prefixes, int hours)
    {
        string[] all = [.. _mesh.Servers.Keys, .. _mesh.Mesh.Coordinators.Select(coordinator => coordinator.Name), Database.Name];
        foreach (var name in all.Where(name => prefixes.Split(' ').Any(name.StartsWith)))
            _mesh.Mesh.Time.DateErrors[name] = TimeSpan.FromHours(hours);
    }

    /// <summary>No region ever runs with a settled time that is off by more than a restart takes.</summary>
    private void RunWithTrueTime(int seconds)
    {
        _mesh.Run(seconds * Second, () => Assert.All(
            _mesh.Acting(), owned => Assert.InRange((owned.World.Date - owned.World.UnsettledTime - _mesh.Time).TotalSeconds, -6, 1)));
        Assert.Equal(8, _mesh.Acting().Count());
    }
}
