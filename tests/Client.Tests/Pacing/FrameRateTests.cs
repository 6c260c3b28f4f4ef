using System.Numerics;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Pacing;

public sealed class FrameRateTests
{
    private static readonly PlayerInput Forward = new(0, 127, 0, 0, PlayerButtons.None);

    [Theory]
    [InlineData(30, 0)]
    [InlineData(72, 0)]
    [InlineData(80, 0)]
    [InlineData(120, 0)]
    [InlineData(1000, 0)]
    [InlineData(72, 0.9)]
    public async Task Update_makes_90_inputs_a_second_and_no_more_packets_at_any_frame_rate(int rate, double unevenness)
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Client.Update(Forward);
        var (random, seconds, inputs, packets) = (new Random(28), 0.0, stage.Client.Statistics.InputsMade, stage.Client.Statistics.PacketsSent);
        while (seconds < 5)
        {
            var frame = (1 + unevenness * (2 * random.NextDouble() - 1)) / rate;
            seconds += frame;
            stage.Pass(frame);
            stage.Client.Update(Forward);
            Assert.InRange(stage.Client.Statistics.InputsMade - inputs, seconds * 90 - 1.1, seconds * 90 + 0.1);
        }

        Assert.InRange(stage.Client.Statistics.PacketsSent - packets, 1, 5 * 100);
        stage.RunUntil(() => server.Acting!.Applied == stage.Client.Statistics.InputsMade, stepping: false);
        Assert.Equal(ClientProblem.None, stage.Client.Warning);
    }

    [Theory]
    [InlineData(72)]
    [InlineData(120)]
    public async Task The_drawn_player_moves_equally_far_in_each_frame_and_nothing_is_allocated(int rate)
    {
        using var stage = new Stage();
        await stage.PlayAsync();
        var (moves, allocated) = (new List<float>(), 0L);
        for (var frame = 0; frame < 4 * rate; frame++)
        {
            stage.Pass(1.0 / rate);
            var (drawn, before) = (stage.Client.Me.Body.Position, Allocations.SoFar());
            stage.Client.Update(Forward);
            allocated += frame < 3 * rate ? 0 : GC.GetAllocatedBytesForCurrentThread() - before;
            moves.Add(Vector3.Distance(drawn, stage.Client.Me.Body.Position));
        }

        // Without interpolation, a frame would have no step or two.
        Assert.All(moves.Zip(moves.Skip(1)).TakeLast(rate), pair => Assert.InRange(pair.Second / pair.First, 0.8, 1.25));
        Assert.Equal(0, allocated);
    }

    [Fact]
    public async Task A_button_and_an_action_in_a_frame_without_a_step_reach_the_server_once()
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Client.Update(default);
        var made = (int)stage.Client.Statistics.InputsMade;
        var pressed = default(PlayerInput) with { Buttons = PlayerButtons.Jump, Action = PlayerAction.Trade(new PlayerId(77), default, default) };

        stage.Pass(0.001);
        stage.Client.Update(pressed);
        Assert.Equal(made, stage.Client.Statistics.InputsMade);
        stage.Pass(3.0 / 90);
        stage.Client.Update(default);

        stage.RunUntil(() => server.Acting!.Applied == made + 3, stepping: false);
        Assert.Equal([pressed, default, default], server.Acting!.History[made..]);
    }

    [Fact]
    public async Task After_a_hitch_Update_catches_up_a_quarter_of_a_second()
    {
        using var stage = new Stage();
        await stage.PlayAsync();
        stage.Client.Update(Forward);
        var made = stage.Client.Statistics.InputsMade;
        stage.Pass(1.5);
        stage.Client.Update(Forward);
        stage.Client.Update(Forward);

        Assert.Equal(22, stage.Client.Statistics.InputsMade - made);
    }

    [Theory]
    [InlineData(72, "Step 72 times a second instead of 90, so the player moves at 0.8 times the normal speed")]
    [InlineData(120, "Step 120 times a second instead of 90, which servers treat as cheating")]
    public async Task Step_at_a_wrong_rate_warns_once_until_the_rate_is_right(int rate, string cause)
    {
        using var stage = new Stage();
        await stage.PlayAsync();
        var warnings = new List<ClientProblem>();
        stage.Client.Warned += warnings.Add;
        Step(stage, rate, seconds: 6);

        Assert.Equal([stage.Client.Warning], warnings);
        Assert.Equal(ProblemReason.WrongStepRate, stage.Client.Warning.Reason);
        Assert.Contains(cause, stage.Client.Warning.Text, StringComparison.Ordinal);
        Assert.Equal((ClientState.Playing, ClientProblem.None), (stage.Client.State, stage.Client.Problem));
        Step(stage, rate: 90, seconds: 3);
        Assert.Equal(ClientProblem.None, stage.Client.Warning);
    }

    [Fact]
    public async Task A_hitch_or_a_menu_is_no_wrong_rate()
    {
        using var stage = new Stage();
        await stage.PlayAsync();
        stage.Client.Warned += warning => Assert.Fail(warning.Text);
        stage.Run(180);
        stage.Pass(0.5);
        stage.Run(270);
        stage.Run(450, stepping: false);
        stage.Run(360);
    }

    [Theory]
    [InlineData(120, true)]
    [InlineData(90, false)]
    public async Task A_disconnect_for_invalid_input_names_the_rate_if_it_was_too_high(int rate, bool isNamed)
    {
        using var stage = new Stage();
        var server = await stage.PlayAsync();
        stage.Client.Warned += _ => { };
        Step(stage, rate, seconds: 3);
        server.Disconnect(DenyReason.Misconduct);
        stage.RunUntil(() => stage.Client.State == ClientState.Failed, stepping: false);

        Assert.Equal(ProblemReason.RulesBroken, stage.Client.Problem.Reason);
        Assert.Equal(isNamed, stage.Client.Problem.Text.Contains($"Step {rate} times a second", StringComparison.Ordinal));
    }

    private static void Step(Stage stage, int rate, int seconds)
    {
        for (var step = 0; step < rate * seconds; step++)
        {
            stage.Pass(1.0 / rate);
            stage.Client.Step(Forward);
        }
    }
}
