using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Simulation.Tests.Players;

public class TimeBudgetTests
{
    private const int SecondTicks = 90;

    /// <summary>
    /// Whoever makes inputs faster than time passes gains the half second that everybody has in hand and four that are advanced, and a thousandth of the
    /// time; and has to go within the seconds that stand here.
    /// </summary>
    [Theory]
    [InlineData(1.05, 70)]
    [InlineData(1.1, 35)]
    [InlineData(1.5, 10)]
    [InlineData(2, 10)]
    [InlineData(10, 10)]
    public void A_faster_clock_gains_two_and_a_half_seconds_and_is_caught(double speed, int secondsMax)
    {
        for (var seed = 1; seed <= 10; seed++)
        {
            var player = new Steered(new UnevenPath(seed) { DelayTicks = 3, JitterTicks = 1, Loss = 0.02, Speed = speed });
            while (!player.Conduct.IsUnbearable && player.Tick < secondsMax * SecondTicks)
            {
                player.Step();
                Assert.True(player.Applied <= player.Tick * 1.0011 + 2.5 * SecondTicks + 4, $"seed {seed}: {player.Applied} inputs in {player.Tick} ticks");
            }

            Assert.True(player.Conduct.IsUnbearable, $"seed {seed}: still there after {secondsMax} s at {speed} times the speed");
        }
    }

    /// <summary>As a client that began to make inputs before it was let in, or whatever else the server does not see.</summary>
    [Fact]
    public void Who_is_short_of_two_seconds_once_catches_up_and_stays()
    {
        var player = new Steered(new UnevenPath(1) { Speed = 3 });
        while (player.Path.Made < 3 * SecondTicks)
            player.Step();
        player.Path.Speed = 1;
        for (var tick = 0; tick < 600 * SecondTicks; tick++)
            player.Step();

        Assert.False(player.Conduct.IsUnbearable);
        Assert.InRange(player.Conduct.Counts[(int)Refusal.InputTooSoon], 1u, 4u);
        Assert.True(player.Path.Made - player.Applied <= 2, $"{player}");
    }

    /// <summary>
    /// An hour a seed on bad networks, by clocks that run 200 millionths fast, with losses, bursts, and laptops that sleep: nobody is refused
    /// anything.
    /// </summary>
    [Fact]
    public void An_honest_client_is_never_refused()
    {
        for (var seed = 1; seed <= Soak.Or(2, 8); seed++)
        {
            var random = new Random(seed);
            var player = new Steered(new UnevenPath(seed)
            {
                DelayTicks = random.Next(1, 20),
                JitterTicks = random.Next(0, 5),
                Loss = random.NextDouble() * 0.1,
                Bursts = (1.0 / 2000, 250),
                Speed = 1.0002,
            });
            for (var tick = 1; tick <= 3600 * SecondTicks; tick++)
            {
                if (random.Next(600 * SecondTicks) == 0)
                    player.Path.Sleep(random.Next(400 * SecondTicks));
                player.Step();
                Assert.True(player.Conduct.Counts[(int)Refusal.InputTooSoon] == 0, $"seed {seed}, tick {tick}: refused; {player}");
            }

            Assert.True(player.Path.Made - player.Applied < 400, $"seed {seed}: {player.Path.Made - player.Applied} inputs behind");
        }
    }

    [Fact]
    public void What_was_saved_up_for_catching_up_is_gone_within_a_second_of_play()
    {
        var player = new Steered(new UnevenPath(1)) { Time = TimeBudget.Full(0) };
        while (player.Tick < SecondTicks)
            player.Step();

        Assert.InRange(player.Time.Microseconds, 480_000, 500_000);
    }

    [Fact]
    public void Advanced_time_gives_no_dash()
    {
        var player = new Steered(new UnevenPath(1) { Speed = 4 });
        while (player.Tick < SecondTicks)
            player.Step();

        // The second itself, the reserve of half a second, and a quarter of the rest.
        Assert.InRange(player.Applied, 135u, 158u);
    }

    [Theory]
    [InlineData(0, 500)]
    [InlineData(2600, 3100)]
    [InlineData(-2600, 500)]
    public void A_transferred_budget_gains_its_transit_time_and_loses_nothing_to_a_clock_that_is_behind(int transit, int milliseconds)
    {
        // Each second of an hour, in which the stamp wraps around.
        for (var sent = DateTimeOffset.UnixEpoch.AddYears(56); sent.Hour == 0; sent = sent.AddSeconds(1))
            Assert.Equal(1000 * milliseconds, TimeBudget.Unpack(TimeBudget.Calm(0).Pack(sent), 0, sent.AddMilliseconds(transit)).Microseconds);
    }

    [Fact]
    public void Violations_decay_with_the_clock_however_few_ticks_run()
    {
        var conduct = new Conduct();
        for (var minute = 1; minute <= 10; minute++)
        {
            conduct.Note(Refusal.InputTooSoon);
            conduct.Pass(minute * 60_000_000L);
        }

        Assert.False(conduct.IsUnbearable);
    }

    /// <summary>A player as the input stage treats it.</summary>
    private sealed class Steered(UnevenPath path)
    {
        private readonly InputQueue _inputs = new();
        private InputBacklog _backlog;
        private Conduct _conduct;

        public TimeBudget Time = TimeBudget.Calm(0);

        public UnevenPath Path => path;

        public Conduct Conduct => _conduct;

        public uint Tick { get; private set; }

        public uint Applied => _inputs.Applied;

        public override string ToString() => $"{Applied} of {path.Made} inputs applied, {_inputs.Waiting} wait, {Time.Microseconds} µs left";

        public void Step()
        {
            Tick++;
            path.RunTo(Tick, _inputs.Applied, Receive);
            Time.Pass(Tick * 1_000_000L / 90);
            _conduct.Pass(Tick * 1_000_000L / 90);
            var due = _inputs.Due();
            if (_backlog.Step(_inputs, isInTouch: false, Tick, Tick * 1_000_000L / 90) is { } backlog)
                Time.LimitTo(backlog);
            if (!Time.TrySpend(ref due))
                _conduct.Note(Refusal.InputTooSoon);
            for (; due > 0; due--)
                _inputs.Take();
        }

        private void Receive(InputPacket packet) => _backlog.Received(ReceivedInputs.Add(packet, _inputs, Tick), packet.Seen.Tick * 1_000_000L / 90, Tick);
    }
}
