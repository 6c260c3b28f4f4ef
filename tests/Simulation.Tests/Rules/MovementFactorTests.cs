using PlanetarySurvival.Client.Components;
using PlanetarySurvival.Client.Prediction;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Tests.Rules;

/// <summary>The SDK's prediction against a server, while a game changes the player's speed.</summary>
public sealed class MovementFactorTests
{
    private const int DelayTicks = 9;

    [Fact]
    public void Changes_of_speed_and_jump_need_no_correction_at_a_round_trip_of_200_ms()
    {
        var rig = new GameRig(Define(c => c.SetMovement(c.Now / 1000 % 5 * 0.5, 2 - c.Now / 1000 % 3 * 0.7)));
        var player = rig.Join(GameRig.Beside(300, 300));
        player.IsSilent = true;
        rig.Run(5);
        var (inputs, world, field) = (new InputRing(), new SeenWorld(), new VoxelField(GameRig.Planet, 512));
        var components = new KnownComponents(rig.Game);
        var predicted = new PredictedPlayer(inputs, new SolidStructures(), components);
        var (wire, tick) = (new Queue<(int Due, Action Arrive)>(), 0);
        var (corrections, speeds) = (new List<float>(), new HashSet<int>());
        player.Received = message => wire.Enqueue((tick + DelayTicks, () => Receive(message)));
        player.SayHello();

        for (; tick < 12 * ProtocolLimits.TickRate; tick++)
        {
            while (wire.TryPeek(out var next) && next.Due <= tick)
                wire.Dequeue().Arrive();
            if (predicted.IsKnown)
                Step(new PlayerInput(0, 127, 0, 0, PlayerButtons.Run | (tick % 400 == 399 ? PlayerButtons.Jump : 0)));
            rig.Run(1);
        }

        Assert.Equal(0, corrections.Max());
        Assert.Superset(new HashSet<int> { 0, 7, 14 }, speeds);

        void Step(PlayerInput input)
        {
            inputs.TryAdd(components.Movement.Mark(input));
            predicted.Predict(field);
            speeds.Add((int)Math.Round(predicted.Body.Velocity.Length()));
            var packet = new byte[InputPacket.SizeMax];
            var seen = default(SnapshotsSeen).With(rig.Owner.Context.Tick - DelayTicks);
            var length = new InputPacket(seen, QuantisedPose.Standing, inputs.Made, [inputs[inputs.Made]]).Write(packet);
            wire.Enqueue((tick + DelayTicks, () => rig.Owner.ClientMessage(player.Connection, packet.AsSpan(0, length))));
        }

        void Receive(byte[] message)
        {
            if ((MessageKind)message[0] == MessageKind.ComponentUpdates)
                components.TryTake(message, player.Id);
            if (!world.TryRead(message, out var snapshot))
                return;

            inputs.Acknowledge(snapshot.AppliedInput, snapshot.SafeInput);
            corrections.Add(predicted.Correct(snapshot, field).Length());
        }
    }

    [Theory]
    [InlineData(2, true, 8)]
    [InlineData(2, false, 4)]
    [InlineData(0.5, false, 2)]
    public void A_client_that_names_no_factors_is_slowed_down_but_never_sped_up(double factor, bool marks, double speed)
    {
        var rig = new GameRig(Define(c => c.SetMovement(factor, 1)));
        var player = rig.Join(GameRig.Beside(300, 300));
        player.Marks = marks;
        player.Input = new PlayerInput(0, 127, 0, 0, PlayerButtons.None);

        rig.Run(2 * ProtocolLimits.TickRate);

        Assert.Equal(speed, player.State.Body.Velocity.Length(), tolerance: 0.05);
    }

    [Fact]
    public void A_client_cannot_keep_former_factors_for_more_than_a_second()
    {
        var fast = default(Mobility).ChangedTo(new MovementFactors(100, 0), input: 10);
        var slow = fast.ChangedTo(new MovementFactors(-50, 0), input: 1000);

        uint[] inputs = [1000, 1090, 1091, 5];

        Assert.Equal([2, 2, 0.5, 0.5], inputs.Select(input => slow.For(fast.Generation, input).Speed));
    }

    private static GameDefinition Define(Action<GameContext> rule) => new(new InlineGame(game =>
    {
        game.Players.With<Legs>();
        game.Every<Legs>(1, (c, ref _) => rule(c));
    }));

    [Component(1, Seen.Never)]
    private record struct Legs;
}
