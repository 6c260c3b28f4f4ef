using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Simulation.Snapshots;
using PlanetarySurvival.Simulation.Visibility;

namespace PlanetarySurvival.Simulation.Tests.Snapshots;

public sealed class TeleportCodingTests
{
    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    public void A_client_of_plain_protocol_5_gets_the_bytes_of_a_player_who_was_not_teleported(int age)
    {
        var walked = Encode(new SceneEncoder(SceneOf(teleports: 0)), age, showsTeleports: false);
        var encoder = new SceneEncoder(SceneOf(teleports: 1));

        var shown = Encode(encoder, age, showsTeleports: true);

        Assert.Equal(walked, Encode(encoder, age, showsTeleports: false));
        Assert.Equal(shown, Encode(encoder, age, showsTeleports: true));
        Assert.Equal(age == 0, shown == walked);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 2)]
    public void Lag_compensation_finds_a_teleported_player_at_one_end(byte teleports, double metres) =>
        Assert.Equal(metres, SceneOf(teleports).PlaceAt(row: 0, tick: 100.5).RelativeTo(default).X, 0.01);

    /// <summary>A player who has moved by 2 m from tick 100 to tick 101.</summary>
    private static Scene SceneOf(byte teleports)
    {
        var scene = new Scene();
        Show(100, default);
        Show(101, new EntityFrame { Place = new GridPlace(2 * GridPlace.StepsPerMetre, 0, 0), TeleportCount = teleports });
        return scene;

        void Show(uint tick, EntityFrame frame)
        {
            scene.Begin(tick);
            scene.Show(EntityTraits.Avatar(new PlayerId(2)), frame);
            scene.End();
        }
    }

    private static string Encode(SceneEncoder encoder, int age, bool showsTeleports) =>
        Convert.ToHexString(encoder.Encoded(row: 0, age, goesOn: false, showsTeleports, out var bits)[..((bits + 7) / 8)]);
}
