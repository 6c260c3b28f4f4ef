using System.Numerics;
using PlanetarySurvival.Client.Tests.Stages;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client.Tests.Pacing;

/// <summary>For any frame rate from 30 to 500 Hz, steady input gives steady motion.</summary>
public sealed class SteadyMotionTests : IDisposable
{
    private static readonly PlayerInput Running = new(0, 127, 0, 0, PlayerButtons.Run);

    private readonly Stage _stage = new();

    /// <summary>The ends of the range, the rates around the step rate, and others from a seed.</summary>
    public static TheoryData<double> Rates
    {
        get
        {
            var random = new Random(91);
            return [30, 72, 89.9, 90, 90.1, 500, .. Enumerable.Range(0, 12).Select(_ => 30 * Math.Pow(500.0 / 30, random.NextDouble()))];
        }
    }

    private GameClient Client => _stage.Client;

    public void Dispose() => _stage.Dispose();

    [Theory]
    [MemberData(nameof(Rates))]
    public async Task With_display_times_the_view_moves_equally_far_in_each_frame_although_the_calls_are_late(double rate)
    {
        var changes = await SpeedChangesAsync(rate, time => Client.Update(Running, time));

        Assert.InRange(changes.Average(), 0, 0.005);
        Assert.InRange(changes.Max(), 0, 0.05);
    }

    [Fact]
    public async Task Without_them_late_calls_show() =>
        Assert.InRange((await SpeedChangesAsync(72, _ => Client.Update(Running))).Average(), 0.1, 1);

    [Theory]
    [MemberData(nameof(Rates))]
    public async Task A_game_that_turns_from_the_drawn_heading_turns_equally_in_each_frame_and_keeps_its_hands(double rate)
    {
        var radians = (float)(Math.PI / 2 / rate);
        await _stage.PlayAsync();
        Client.Update(default);
        for (var frame = 0; frame < rate; frame++)
        {
            var before = Client.Me.Body;
            var hand = Placement.None with { Position = before.Position + new Vector3(0.3f, 1.2f, 0.3f) };
            var (yaw, pitch) = Client.Heading(Vector3.Transform(new Vector3(MathF.Sin(radians), 0, MathF.Cos(radians)), before.Rotation));
            _stage.Pass(1 / rate);
            Client.Track(Client.Me.Head, hand, hand);
            Client.Update(new PlayerInput(0, 0, yaw, pitch, PlayerButtons.None));

            var turned = Vector3.Transform(Vector3.UnitZ, before.To(Client.Me.Body).Rotation);
            Assert.InRange(MathF.Atan2(turned.X, turned.Z) / radians, 0.98, 1.02);
            Assert.InRange(Vector3.Distance(hand.Position - before.Position, Client.Me.Right.Position - Client.Me.Body.Position), 0, 0.005);
        }
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(0.5, 0)]
    [InlineData(3, 0)]
    [InlineData(-1, 0)]
    [InlineData(1, 1000)]
    [InlineData(1, -1000)]
    public async Task A_display_clock_that_is_scaled_or_jumps_does_not_change_the_rate_of_inputs(double scale, double jumpSeconds)
    {
        const int rate = 72;
        await _stage.PlayAsync();
        Client.Update(Running);
        var inputs = Client.Statistics.InputsMade;
        for (var frame = 1; frame <= 3 * rate; frame++)
        {
            _stage.Pass(1.0 / rate);
            Client.Update(Running, TimeSpan.FromSeconds(scale * frame / rate + frame / 50 * jumpSeconds));
            Assert.InRange(Client.Statistics.InputsMade - inputs - frame * 90.0 / rate, -3, 2);
        }
    }

    /// <summary>Runs with calls up to 4 ms late. Returns by what share the distances of consecutive frames differ.</summary>
    private async Task<double[]> SpeedChangesAsync(double rate, Action<TimeSpan> update)
    {
        await _stage.PlayAsync();
        for (var step = 0; step < 180; step++)
            _stage.Stand();

        var (random, late) = (new Random((int)rate), 0.0);
        var places = new List<Vector3>();
        for (var frame = 0; frame < 3 * rate; frame++)
        {
            var next = random.NextDouble() * Math.Min(0.004, 1 / rate);
            _stage.Pass(1 / rate + next - late);
            late = next;
            update(TimeSpan.FromSeconds(1e5 + frame / rate));
            places.Add(Client.Me.Body.Position);
        }

        var moves = places.Zip(places.Skip(1), Vector3.Distance).Skip((int)rate).ToArray();
        Assert.InRange(moves.Average() * rate, 6, 8);
        return [.. moves.Zip(moves.Skip(1), (a, b) => Math.Abs(b / a - 1.0))];
    }
}
