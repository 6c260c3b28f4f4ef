using CsCheck;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Tests.Protocol;

public class InputRunTests
{
    private static readonly PlayerAction Action = new(PlayerActionKind.Game, Hand.Left, default, 3, 1, -2, 3, 99) { IsWide = true };

    [Fact]
    public void Any_inputs_come_back_as_they_were_as_far_as_they_fit() => Gen.Select(Gen.Int, Gen.Int[1, 200], Gen.Int[1, 60]).Sample(
        (seed, count, actionEvery) =>
        {
            var random = new Random(seed);
            PlayerInput[] inputs =
            [
                .. Enumerable.Range(1, count).Select(i => new PlayerInput(
                    (sbyte)random.Next(), (sbyte)random.Next(), (ushort)random.Next(), (short)random.Next(),
                    (PlayerButtons)(byte)random.Next() & ~PlayerButtons.Act, i % actionEvery == 0 ? Action : default)),
            ];
            var bytes = new byte[InputRun.SizeMax];
            var length = InputRun.Write(bytes, new SnapshotsSeen(9, 5), 1000, inputs, QuantisedPose.Standing, ContextOf);

            Assert.True(InputRun.TryRead(bytes.AsSpan(0, length), new PlayerInput[InputRun.InputsMax], out var run));
            Assert.Equal((new SnapshotsSeen(9, 5), 1000u), (run.Seen, run.FirstSequence));
            Assert.Equal(inputs[..run.Inputs.Length], run.Inputs.ToArray());
            Assert.InRange(run.Inputs.Length, Math.Min(count, Math.Min(32, (InputRun.ActionsMax - 1) * actionEvery)), InputRun.InputsMax);
            Assert.Equal(run.Inputs.Length == count ? QuantisedPose.Standing : null, run.Pose);
            for (var i = 0; i < run.Inputs.Length; i++)
            {
                var expected = ContextOf(1000 + (uint)i);
                var hasContext = run.TryGetContext(i, out var pose, out var view, out var tail);
                Assert.Equal(inputs[i].Action == Action, hasContext);
                Assert.True(!hasContext || ((pose, view) == (expected.Pose, expected.View) && tail.SequenceEqual(expected.Tail.Span)));
            }
        });

    [Fact]
    public void A_repeat_of_a_steady_turn_takes_two_bits()
    {
        PlayerInput[] inputs = [.. Enumerable.Range(0, 102).Select(i => new PlayerInput(0, 127, (ushort)(65_000 + 50 * i), 7, PlayerButtons.Run))];

        Assert.Equal(25, Length(inputs) - Length(inputs[..2]));

        static int Length(PlayerInput[] inputs) => InputRun.Write(new byte[InputRun.SizeMax], default, 1, inputs, default, ContextOf);
    }

    [Fact]
    public void A_view_names_four_entities_and_no_more()
    {
        var view = new ActionView(5).With(1, 0).With(2, 2.5).With(3, 100).With(0, 4).With(5, 1);

        Assert.Equal([4, 0.125, 2.5, 31.875, null, null], Enumerable.Range(0, 6).Select(id => view.DelayOf((ulong)id)));
    }

    private static ActionContext ContextOf(uint sequence) => new(
        QuantisedPose.Standing with { Fingers = sequence }, new ActionView(sequence + 0.375).With(1, 2).With(2, 3).With(3, 4).With(sequence, 5),
        Enumerable.Repeat((byte)sequence, 58).ToArray());
}
