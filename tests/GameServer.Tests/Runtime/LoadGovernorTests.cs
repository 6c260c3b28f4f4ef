using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Runtime;

namespace PlanetarySurvival.GameServer.Tests.Runtime;

/// <summary>The governor on a modelled server, on which a player costs 0.1 % of a tick, and as much again for snapshots at the full rate.</summary>
public sealed class LoadGovernorTests
{
    private readonly LoadGovernor _governor = new();
    private readonly BusyShare _busy = new();

    [Theory]
    [InlineData(300, 1)]
    [InlineData(450, 2)]
    [InlineData(550, 3)]
    [InlineData(2000, 3)]
    public void The_snapshot_rate_settles_at_the_highest_that_the_server_carries_and_returns_when_the_crowd_has_gone(int players, int interval)
    {
        Run(players, seconds: 10);

        Assert.Equal([interval], Run(players, seconds: 60));
        Run(players: 100, seconds: 15);
        Assert.Equal(1, _governor.SnapshotInterval);
    }

    [Fact]
    public void Logins_stop_before_snapshots_have_to_be_rarer()
    {
        var players = 0;
        for (var round = 0; round < 10; round++)
        {
            players += _governor.RoomBeside(players);
            Assert.Equal([1], Run(players, seconds: 4));
        }

        Assert.InRange(players, 260, 280);
    }

    [Fact]
    public void An_idle_server_takes_a_hundred_at_once_and_more_only_when_the_load_shows_what_they_cost()
    {
        Run(players: 0, seconds: 1);
        Assert.Equal(100, _governor.RoomBeside(0));

        _governor.Step(load: 0, players: 100);
        Assert.Equal(0, _governor.RoomBeside(100));
        Run(players: 100, seconds: 1);
        Assert.Equal(100, _governor.RoomBeside(100));
    }

    [Fact]
    public void A_few_costly_players_leave_room_for_only_a_few_more()
    {
        _governor.Step(load: 0.4, players: 20);

        Assert.InRange(_governor.RoomBeside(20), 5, 15);
    }

    [Fact]
    public void Only_a_server_that_is_still_filling_asks_its_queue_to_return_soon()
    {
        Run(players: 100, seconds: 2);
        Assert.True(_governor.HasRoomSoon(position: 150, seats: 1900));
        Assert.False(_governor.HasRoomSoon(position: 1000, seats: 1900));
        Assert.False(_governor.HasRoomSoon(position: 1, seats: 2));

        Run(players: 270, seconds: 2);
        Assert.False(_governor.HasRoomSoon(position: 1, seats: 1730));
    }

    [Fact]
    public void Stalls_in_every_third_tick_change_nothing()
    {
        for (var tick = 0; tick < 10 * ProtocolLimits.TickRate; tick++)
        {
            _busy.Add(microseconds: tick % 3 == 0 ? 50_000 : 3_000);
            _governor.Step(_busy.Value, players: 100);
        }

        Assert.Equal(1, _governor.SnapshotInterval);
        Assert.InRange(_governor.RoomBeside(100), 90, 100);
    }

    [Fact]
    public void A_server_is_overloaded_only_when_it_has_nothing_left_to_shed()
    {
        for (var tick = 0; tick < 5 * ProtocolLimits.TickRate; tick++)
        {
            _governor.Step(load: 0.9, players: 500);
            Assert.True(_governor.Overload == 0 || _governor.SnapshotInterval == LoadGovernor.IntervalMax);
        }

        Assert.Equal(0.9, _governor.Overload);
    }

    [Fact]
    public void A_full_server_returns_to_the_full_rate_after_a_busy_spell()
    {
        Assert.Contains(3, Run(players: 2000, seconds: 5));

        Run(players: 275, seconds: 15);

        Assert.Equal([1], Run(players: 275, seconds: 10));
    }

    [Fact]
    public void A_server_that_is_busy_with_something_else_still_takes_a_few_players_at_the_full_rate()
    {
        for (var tick = 0; tick < 10 * ProtocolLimits.TickRate; tick++)
            _governor.Step(load: 1.5, players: 5);

        Assert.Equal((1, LoadGovernor.PlayersMin - 5), (_governor.SnapshotInterval, _governor.RoomBeside(5)));
    }

    private HashSet<int> Run(int players, int seconds)
    {
        var intervals = new HashSet<int>();
        for (var tick = 0; tick < seconds * ProtocolLimits.TickRate; tick++)
        {
            _busy.Add((long)(players * 11.1 * (1 + 1.0 / _governor.SnapshotInterval)));
            _governor.Step(_busy.Value, players);
            intervals.Add(_governor.SnapshotInterval);
        }

        return intervals;
    }
}
