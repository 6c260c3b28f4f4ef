using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Tests.Players;

public class InputQueueTests
{
    private const int Minute = 90 * 60;

    [Fact]
    public void On_an_even_path_each_input_is_applied_by_the_tick_after_it_was_made()
    {
        var run = Run(new UnevenPath(1) { DelayTicks = 0.1, JitterTicks = 0.05 }, 10 * Minute);

        Assert.True(run.Age(0.99) <= 1.2, $"{run}");
        Assert.Equal(0, run.Stalls);
    }

    /// <summary>Worse than 50 ms with 20 ms of jitter: 5 % are lost and the order is anything.</summary>
    [Fact]
    public void On_an_uneven_path_players_seldom_stop()
    {
        for (var seed = 1; seed <= 20; seed++)
        {
            var run = Run(new UnevenPath(seed) { DelayTicks = 4.5, JitterTicks = 1.8, Loss = 0.05 }, 2 * Minute);

            Assert.True(run.Stalls <= 2 * 25, $"seed {seed}: {run}");
            Assert.True(run.Age(0.99) <= 4.5 + 5, $"seed {seed}: {run}");
        }
    }

    [Fact]
    public void What_piled_up_in_an_interruption_is_caught_up_within_seconds_and_never_in_a_leap()
    {
        var queue = new InputQueue();
        var path = new UnevenPath(3) { DelayTicks = 0.5 };
        var taken = new List<int>();
        for (uint tick = 1; tick < 900; tick++)
        {
            path.RunTo(tick, queue.Applied, packet =>
            {
                if (tick is < 300 or > 330)
                    queue.Add(packet);
            });
            taken.Add(queue.Due());
            for (var i = taken[^1]; i > 0; i--)
                queue.Take();
        }

        Assert.True(path.Made - queue.Applied <= 2, $"{path.Made - queue.Applied} inputs wait");
        Assert.True(taken.Max() <= InputQueue.TakenPerTickMax);
        Assert.True(queue.TicksWithout is >= 29 and <= 32, $"{queue.TicksWithout} ticks without an input");
    }

    [Theory]
    [InlineData(60)]
    [InlineData(45)]
    [InlineData(30)]
    public void A_server_with_few_ticks_keeps_up_with_the_inputs(int ticksPerSecond) =>
        Assert.InRange(LagAfter(Minute, runs: tick => tick * ticksPerSecond % 90 < ticksPerSecond), 0, 16);

    [Theory]
    [InlineData(5)]
    [InlineData(30)]
    [InlineData(300)]
    public void The_backlog_of_a_stalled_server_is_drained_at_four_inputs_a_tick(int stall) =>
        Assert.InRange(LagAfter(500 + stall + stall / 3 + 2, runs: tick => tick <= 500 || tick > 500 + stall), 0, 1);

    /// <summary>Anything may happen to packets: each input comes out once, in order, and none is missing.</summary>
    [Fact]
    public void Inputs_come_out_once_and_in_order_whatever_the_path_does()
    {
        for (var seed = 1; seed <= 200; seed++)
        {
            var random = new Random(seed);
            var path = new UnevenPath(seed)
            {
                DelayTicks = random.Next(1, 30),
                JitterTicks = random.Next(0, 20),
                Loss = random.NextDouble() * 0.6,
                Bursts = (0.01, random.Next(1, 200)),
                Speed = 0.5 + random.NextDouble(),
            };
            Run(path, Minute / 4, $"seed {seed}");
        }
    }

    /// <summary>Prints the age of inputs, and checks that the queue stalls less than a rule that knows only its length.</summary>
    [Fact]
    public void On_each_path_players_stop_less_than_by_fixed_thresholds()
    {
        var paths = new (string Name, Func<UnevenPath> Path)[]
        {
            ("loopback", () => new UnevenPath(1) { DelayTicks = 0.1, JitterTicks = 0.05 }),
            ("20 ms ± 5 ms, 1 % lost", () => new UnevenPath(2) { DelayTicks = 1.8, JitterTicks = 0.45, Loss = 0.01 }),
            ("50 ms ± 20 ms, 5 % lost, reordered", () => new UnevenPath(3) { DelayTicks = 4.5, JitterTicks = 1.8, Loss = 0.05 }),
            ("20 ms, held up for up to 70 ms once a second", () => new UnevenPath(4) { DelayTicks = 1.8, JitterTicks = 0.3, Bursts = (1.0 / 90, 6) }),
        };
        foreach (var (name, path) in paths)
        {
            var ours = Run(path(), 10 * Minute);
            var before = Run(path(), 10 * Minute, due: queue => queue.Waiting switch { > 8 => 4, > 2 => 2, > 0 => 1, _ => 0 });
            TestContext.Current.TestOutputHelper?.WriteLine($"| {name} | {before} | {ours} |");

            Assert.True(ours.Stalls <= before.Stalls, $"{name}: {ours.Stalls} against {before.Stalls}");
        }
    }

    private static long LagAfter(int ticks, Func<uint, bool> runs)
    {
        var queue = new InputQueue();
        var path = new UnevenPath(1) { DelayTicks = 0.1 };
        for (uint tick = 1; tick <= ticks; tick++)
        {
            path.RunTo(tick, queue.Applied, packet => queue.Add(packet));
            if (!runs(tick))
                continue;

            queue.Serve(tick * 11_112L);
            for (var due = queue.Due(); due > 0; due--)
                queue.Take();
        }

        return path.Made - queue.Applied;
    }

    private static Course Run(UnevenPath path, int ticks, string at = "", Func<InputQueue, int>? due = null)
    {
        due ??= queue => queue.Due();
        var queue = new InputQueue();
        var course = new Course();
        for (uint tick = 1; tick <= ticks; tick++)
        {
            path.RunTo(tick, queue.Applied, packet => queue.Add(packet));
            var taken = due(queue);
            if (taken == 0 && queue.Applied > 0)
                course.Stalls++;
            for (; taken > 0; taken--)
            {
                var next = queue.Applied + 1;
                var input = queue.Take();
                if (input != UnevenPath.InputOf(next))
                    Assert.Fail($"{at}, tick {tick}: not input {next} but {input}");
                course.Ages.Add(tick - path.MadeAt(next));
            }
        }

        return course;
    }

    private sealed class Course
    {
        public List<double> Ages { get; } = [];

        public int Stalls { get; set; }

        public double Age(double part) => Ages.Order().ElementAt((int)(part * (Ages.Count - 1)));

        public override string ToString() => $"{Stalls} stops; {Age(0.5):0.0} / {Age(0.99):0.0} / {Ages.Max():0.0} ticks";
    }
}
