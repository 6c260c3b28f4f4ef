using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Tests.Rules;
using static PlanetarySurvival.Simulation.Tests.Links.LinkTrials;

namespace PlanetarySurvival.Simulation.Tests.Links;

public class SavedTimeTests
{
    [Theory]
    [InlineData("polls", false)]
    [InlineData("polls", true)]
    [InlineData("has never made an input", false)]
    [InlineData("sends no packets of inputs", false)]
    [InlineData("acknowledges no snapshots", true)]
    [InlineData("steps at a quarter of the rate", false)]
    [InlineData("steps at a quarter of the rate", true)]
    public void A_connected_client_saves_no_time(string how, bool isReleased)
    {
        using var rig = new LinkRig();
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(60), isReleased: isReleased, makesInputs: how != "has never made an input");
        var (client, frame) = (player.Client, 0);
        client.Warned += warning => Assert.Equal(Client.ProblemReason.WrongStepRate, warning.Reason);
        rig.Run(1);
        rig.Servers[0].Tampers = how switch
        {
            "sends no packets of inputs" => message => message[0] == (byte)MessageKind.InputRun ? [] : message,
            "acknowledges no snapshots" => message => message[0] == (byte)MessageKind.Input ? [1, .. new byte[8], .. message[9..]] : message,
            _ => null,
        };
        player.Play = () =>
        {
            if (how == "steps at a quarter of the rate" && ++frame % 4 == 0)
                client.Step(default);
            else
                client.Poll();
        };
        rig.Run(5.5);

        rig.Servers[0].Tampers = null;
        var before = player.State.Inputs.Applied;
        player.Play = () =>
        {
            for (var i = 0; i < 4; i++)
                client.Step(new PlayerInput(0, 127, 0, 0, PlayerButtons.Run));
        };
        rig.Run(1.03);

        // It has made 360. Everybody has half a second in reserve.
        Assert.InRange(player.State.Inputs.Applied - before, 90u, 160u);
        Assert.NotEqual(0u, player.State.Conduct.Counts[(int)Refusal.InputTooSoon]);
    }

    [Theory]
    [InlineData(60, false)]
    [InlineData(60, true)]
    [InlineData(600, false)]
    [InlineData(600, true)]
    public void After_a_real_outage_a_client_catches_up(double roundTrip, bool isReleased)
    {
        using var rig = new LinkRig();
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(roundTrip), isReleased: isReleased);
        rig.Run(3);
        var normal = player.MedianLag(1);
        player.Up.Conditions = RoundTrip(roundTrip) with { LossPercent = 100 };
        rig.Run(4);
        player.Conditions = RoundTrip(roundTrip);
        rig.Run(8);

        Assert.InRange(player.MedianLag(1), 0, normal + 0.05);
        Assert.Equal(0u, player.State.Conduct.Counts[(int)Refusal.InputTooSoon]);
    }

    [Fact]
    public void A_game_may_make_up_for_a_long_frame_with_its_own_steps()
    {
        using var rig = new LinkRig();
        var player = rig.Join(GameRig.Beside(X, Z), RoundTrip(60));
        rig.Run(2);
        player.Play = () => { };
        rig.Run(2);
        var owed = 2 * ProtocolLimits.TickRate;
        player.Play = () =>
        {
            for (var steps = 1 + Math.Min(owed, 30); steps > 0; steps--, owed = Math.Max(owed - 1, 0))
                player.LookAround();
        };
        rig.Run(3);

        Assert.InRange(player.MedianLag(1), 0, 0.12);
        Assert.Equal(0u, player.State.Conduct.Counts[(int)Refusal.InputTooSoon]);
    }
}
