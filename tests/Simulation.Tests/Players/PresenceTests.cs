using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Tests.Regions;

namespace PlanetarySurvival.Simulation.Tests.Players;

public sealed class PresenceTests
{
    private readonly Player _player = new(new PlayerId(5), "ada", session: 1, epoch: 3, OwnedRegionTests.Region()) { ArrivalNumber = 7 };

    [Fact]
    public void A_player_is_hidden_and_cannot_cross_until_its_arrival_is_durable()
    {
        _player.NoteSafe(6);
        AssertRejected(Presence.Playing, Presence.Crossing, Presence.Left);

        _player.NoteSafe(7);

        Assert.Equal((Presence.Playing, true), (_player.Presence, _player.IsShown));
    }

    [Fact]
    public void A_transfer_skips_no_step_and_a_player_who_is_gone_stays_so()
    {
        _player.NoteSafe(7);
        AssertRejected(Presence.Entering, Presence.Frozen, Presence.Left);
        _player.Become(Presence.Crossing);
        AssertRejected(Presence.Entering, Presence.Left);
        _player.Become(Presence.Frozen);
        AssertRejected(Presence.Entering, Presence.Crossing);
        _player.Become(Presence.Left);
        AssertRejected(Presence.Entering, Presence.Crossing, Presence.Frozen);
        _player.Become(Presence.Gone);
        AssertRejected([.. Enum.GetValues<Presence>().Except([Presence.Gone])]);
    }

    [Fact]
    public void A_player_with_an_inherited_transfer_stays_frozen_when_its_arrival_becomes_durable()
    {
        _player.Become(Presence.Frozen);
        AssertRejected(Presence.Playing);

        _player.NoteSafe(7);

        Assert.Equal((Presence.Frozen, true), (_player.Presence, _player.IsVisible));
    }

    private void AssertRejected(params Presence[] presences) => Assert.All(presences, next => Assert.Equal(
        $"Player {_player.Id} cannot go from {_player.Presence} to {next}.",
        Assert.Throws<InvalidOperationException>(() => _player.Become(next)).Message));
}
