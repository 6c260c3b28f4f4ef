using System.Numerics;
using PlanetarySurvival.Client.Actions;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Client.Tests.Actions;

/// <summary>Actions that a server refuses with <see cref="ActionRefusal.Elsewhere"/>.</summary>
public sealed class BorderTests : IDisposable
{
    private readonly Stage _stage = new();
    private readonly List<ActionResult> _results = [];

    public void Dispose() => _stage.Dispose();

    [Fact]
    public async Task An_action_is_repeated_after_the_transfer_before_later_ones_and_has_one_result()
    {
        var (first, second) = await PlayAtBorderAsync();
        uint[] numbers = [_stage.Client.Dig(_stage.Client.Feet, 1), _stage.Client.Take(new BodyId(7))];
        _stage.RunUntil(() => Applied(first).Length == 2);
        var crossed = first.Acting!.Copy();
        crossed.PlayerEpoch++;
        first.Acting = null;
        second.TakeOver(crossed);
        _stage.Run(120);

        Assert.Equal(numbers.Select(number => (number, ActionOutcome.Done)), _results.Select(result => (result.Number, result.Outcome)));
        Assert.Equal([PlayerActionKind.Dig, PlayerActionKind.Dig, PlayerActionKind.Dig, PlayerActionKind.Take], Applied(second));
    }

    [Theory]
    [InlineData(true, ActionOutcome.Done)]
    [InlineData(false, ActionOutcome.Unknown)]
    public async Task A_refusal_that_a_failover_undoes_is_not_repeated(bool isAnsweredAgain, ActionOutcome outcome)
    {
        var (first, second) = await PlayAtBorderAsync();
        first.MakesSafe = false;
        var backup = first.Acting!.Copy();
        _stage.Client.Dig(_stage.Client.Feet, 1);
        _stage.Run(60);
        Assert.Single(Applied(first));

        // The old owner is only cut off from the mesh, and its refusal arrives once more, late.
        first.Acting = null;
        backup.RegionEpoch++;
        second.AnswersActions = isAnsweredAgain;
        second.TakeOver(backup);
        _stage.RunUntil(() => _stage.Client.Server == second.Name);
        first.SendRaw(first.Sent[MessageKind.ActionAnswer]);
        _stage.Run(5 * ProtocolLimits.TickRate);

        Assert.Equal(outcome, Assert.Single(_results).Outcome);
        Assert.Single(Applied(second));
    }

    [Fact]
    public async Task Without_a_transfer_the_attempts_end_with_a_refusal_that_a_player_understands()
    {
        var (first, _) = await PlayAtBorderAsync();
        _stage.Client.Dig(_stage.Client.Feet + Vector3.UnitX, 1);
        _stage.Client.Open(new BodyId(7));
        _stage.RunUntil(() => _results.Count == 2);

        Assert.Equal([ActionRefusal.Unreachable, ActionRefusal.Unreachable], _results.Select(result => result.Refusal));
        Assert.Equal(2 * OpenActions.AttemptsMax, Applied(first).Length);
    }

    private async Task<(TestGameServer First, TestGameServer Second)> PlayAtBorderAsync()
    {
        var (first, second) = (await _stage.PlayAsync(), _stage.Server("game-server-1"));
        first.Offer(second);
        _stage.RunUntil(() => second.Peer is not null);
        _stage.Run(30);
        first.Refusal = ActionRefusal.Elsewhere;
        _stage.Client.ActionAnswered += _results.Add;
        return (first, second);
    }

    private static PlayerActionKind[] Applied(TestGameServer server) =>
        [.. server.Acting!.History.Select(input => input.Action.Kind).Where(kind => kind != PlayerActionKind.None)];
}
