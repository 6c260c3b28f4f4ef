using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Tests.Rules;

namespace PlanetarySurvival.Simulation.Tests.Links;

/// <summary>Two hands act together, and no more often than one did.</summary>
public sealed class TwoHandsTests : IDisposable
{
    private readonly List<(Hand Hand, uint Input, Clap Action)> _handled = [];
    private readonly List<ActionResult> _results = [];
    private readonly LinkRig _rig;
    private LinkPlayer _player = null!;

    public TwoHandsTests() => _rig = new LinkRig(new GameDefinition(new InlineGame(game =>
        game.OnAction<Clap>((c, clap) => _handled.Add((c.ActingHand, _player.State.Inputs.Applied, clap))))));

    public void Dispose() => _rig.Dispose();

    [Theory]
    [InlineData(false, 1)]
    [InlineData(true, PlayerAction.TicksBetween)]
    public void Both_hands_act_in_consecutive_inputs_with_their_own_data_if_the_server_allows_it(bool isReleased, uint inputsApart)
    {
        Join(new NetworkConditions { Delay = TimeSpan.FromMilliseconds(50), LossPercent = 5 }, isReleased);
        for (var pair = 0; pair < 20; pair++)
        {
            var (left, right) = (new Clap(new Vector3(pair, 1, 2)), new Clap(new Vector3(pair, 3, 4)));
            _player.Client.Perform(left, hand: Hand.Left);
            _player.Client.Perform(right, hand: Hand.Right);
            _rig.Run(0.7);

            Assert.Equal([(Hand.Left, left), (Hand.Right, right)], _handled.Select(one => (one.Hand, one.Action)));
            Assert.Equal(inputsApart, _handled[1].Input - _handled[0].Input);
            _handled.Clear();
        }

        Assert.All(_results, result => Assert.Equal(ActionOutcome.Done, result.Outcome));
    }

    // From 1 m the player is transferred and the SDK repeats its actions; from 3 m the other server digs for it.
    [Theory]
    [InlineData(1)]
    [InlineData(3)]
    public void Two_digs_beyond_a_border_each_yield_once(double metres)
    {
        using var rig = new LinkRig(servers: 2);
        var player = rig.Join(GameRig.Beside(metres, 300), new NetworkConditions { Delay = TimeSpan.FromMilliseconds(30) });
        var client = player.Client;
        client.ActionAnswered += _results.Add;
        rig.Run(2);

        client.Dig(GameRig.Beside(-1, 299).RelativeTo(client.Origin), 0.7f, Hand.Left);
        client.Dig(GameRig.Beside(-1, 301).RelativeTo(client.Origin), 0.7f, Hand.Right);
        rig.RunUntil(() => _results.Count == 2);
        rig.Run(1);

        Assert.All(_results, result => Assert.Equal((ActionOutcome.Done, true), (result.Outcome, Units(result.Gained) > 0)));
        Assert.Equal(_results.Sum(result => Units(result.Gained)), Units(player.State.Inventory));

        static long Units(Inventory inventory) => Enumerable.Range(0, Inventory.MaterialCount).Sum(item => inventory[item]);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void The_SDK_sends_a_queue_of_any_hands_at_six_a_second(int seed)
    {
        const int actions = 30;
        var random = new Random(seed);
        Join(new NetworkConditions());
        for (var i = 0; i < actions; i++)
            _player.Client.Perform(new Clap(Vector3.One), hand: (Hand)random.Next(2));
        _rig.RunUntil(() => _results.Count == actions);

        Assert.Equal(actions, _handled.Count);
        Assert.InRange((_handled[^1].Input - _handled[0].Input) / (double)PlayerAction.TicksBetween, actions - 2, actions - 1);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    public void A_client_that_acts_in_every_input_gains_one_action_and_no_hand_is_faster(int hands)
    {
        const int turns = 12;
        Join(new NetworkConditions());
        var step = 0;
        _player.Play = () =>
        {
            var action = new PlayerAction(PlayerActionKind.Game, (Hand)(step % hands), default, 1, 0, 0, 0, 0);
            _player.Client.Step(new PlayerInput { Action = step++ < turns * PlayerAction.TicksBetween ? action : default });
        };
        _rig.Run(1 + (double)turns * PlayerAction.TicksBetween / ProtocolLimits.TickRate);

        Assert.Equal(turns + hands - 1, _handled.Count);
        foreach (var hand in _handled.GroupBy(one => one.Hand, one => one.Input))
            Assert.All(hand.Zip(hand.Skip(1)), pair => Assert.InRange(pair.Second - pair.First, (uint)PlayerAction.TicksBetween, 100u));
    }

    private void Join(NetworkConditions link, bool isReleased = false)
    {
        _player = _rig.Join(GameRig.Beside(300, 300), link, isReleased: isReleased);
        _player.Client.ActionAnswered += _results.Add;
        _rig.Run(2);
    }

    /// <summary>It is too large for an input, so it has a tail.</summary>
    [Action(1)]
    public record struct Clap(Vector3 Place);
}
