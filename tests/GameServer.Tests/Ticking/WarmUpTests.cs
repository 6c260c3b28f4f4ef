using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.World;

namespace PlanetarySurvival.GameServer.Tests.Ticking;

public sealed class WarmUpTests
{
    [Theory]
    [InlineData(1, 8000)]
    [InlineData(2, Planet.RadiusMetresMin)]
    [InlineData(3, Planet.RadiusMetresMax)]
    public void The_rehearsal_has_players_who_cross_servers_dig_and_migrate(uint seed, int radiusMetres)
    {
        var rehearsal = Rehearsal.Run(new Planet(seed, radiusMetres));

        Assert.Equal(Rehearsal.Walkers, rehearsal.Statuses.SelectMany(status => status.Playing).Distinct().Count());
        Assert.True(rehearsal.Snapshots > 200 * Rehearsal.Walkers, $"{rehearsal.Snapshots} snapshots");
        Assert.Contains(rehearsal.Statuses, status => status.Transfers > 0);
        Assert.Contains(rehearsal.Statuses, status => status.EditedChunks > 0);
        Assert.NotEqual(0, rehearsal.PlayersPromoted);
    }

    [Fact]
    public void The_handshake_is_rehearsed_up_to_a_first_message() => Assert.True(WarmUp.ShakeHands());
}
