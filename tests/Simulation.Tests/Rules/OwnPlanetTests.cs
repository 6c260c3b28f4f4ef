using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Simulation.Tests.Rules;

public sealed class OwnPlanetTests
{
    [Fact]
    public void A_client_without_the_planet_is_never_welcomed_and_is_told_to_update()
    {
        var rig = new GameRig(new GameDefinition(new InlineGame(game => game.Planet(planet => planet.SeaLevel = null))));

        rig.NamesPlanet = false;
        var outdated = rig.Join(GameRig.Beside(5, 5), showsGame: false);
        rig.NamesPlanet = true;
        var current = rig.Join(GameRig.Beside(9, 5));
        rig.Run(4 * ProtocolLimits.TickRate);

        Assert.Equal((false, DenyReason.Version), (outdated.IsWelcomed, outdated.Denied));
        Assert.Equal((true, DenyReason.None), (current.IsWelcomed, current.Denied));
    }
}
