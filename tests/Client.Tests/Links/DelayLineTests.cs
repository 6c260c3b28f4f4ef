using System.Buffers.Binary;
using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Links;

public sealed class DelayLineTests
{
    private static readonly TimeSpan Tick = TimeSpan.FromSeconds(1 / 90.0);

    [Fact]
    public void Without_conditions_everything_arrives_at_once_and_in_order()
    {
        var arrived = Send(new NetworkConditions(), 1000);

        Assert.Equal(Enumerable.Range(0, 1000), arrived.Select(a => a.Number));
        Assert.All(arrived, a => Assert.Equal(TimeSpan.Zero, a.Took));
    }

    [Fact]
    public void Jitter_varies_the_delay_and_keeps_the_order()
    {
        var arrived = Send(new NetworkConditions { Delay = Milliseconds(50), Jitter = Milliseconds(20) }, 5000);

        Assert.Equal(Enumerable.Range(0, 5000), arrived.Select(a => a.Number));
        Assert.All(arrived, a => Assert.InRange(a.Took, Milliseconds(30), Milliseconds(71)));
        Assert.True(arrived.Max(a => a.Took) - arrived.Min(a => a.Took) > Milliseconds(25));
    }

    [Theory]
    [InlineData(5, 1)]
    [InlineData(5, 4)]
    [InlineData(40, 1)]
    public void As_much_is_lost_as_was_asked_for_in_runs_of_the_length_asked_for(double percent, double run)
    {
        const int count = 100_000;
        var arrived = Send(new NetworkConditions { LossPercent = percent, LossRun = run }, count).Select(a => a.Number).ToHashSet();
        var lost = Enumerable.Range(0, count).Where(n => !arrived.Contains(n)).ToArray();
        var runs = lost.Count(n => n == 0 || arrived.Contains(n - 1));

        Assert.InRange(lost.Length / (double)count, percent / 100 * 0.9, percent / 100 * 1.1);
        Assert.InRange(lost.Length / (double)runs, 0.9 * Math.Max(run, 1 / (1 - percent / 100)), 1.1 * Math.Max(run, 1 / (1 - percent / 100)));
    }

    [Fact]
    public void Some_are_overtaken_and_some_come_twice()
    {
        var arrived = Send(new NetworkConditions { Delay = Milliseconds(30), ReorderPercent = 2, DuplicatePercent = 3 }, 10_000);
        var overtaken = arrived.Zip(arrived.Skip(1)).Count(pair => pair.Second.Number < pair.First.Number);

        Assert.Equal(10_000, arrived.Select(a => a.Number).Distinct().Count());
        Assert.InRange(arrived.Count, 10_200, 10_400);
        Assert.InRange(overtaken, 150, 600);
    }

    [Fact]
    public void A_narrow_place_makes_datagrams_wait_and_loses_what_would_wait_too_long()
    {
        // 90 datagrams of 1000 bytes a second, with their headers, are 720 kbit/s.
        var narrow = new Bottleneck(360, QueueBytes: 9000);
        var arrived = Send(new NetworkConditions { Up = narrow }, 900, bytes: 1000 - LinkDirection.HeaderBytes);

        Assert.InRange(arrived.Count, 450, 470);
        Assert.InRange(arrived[^1].Took, Milliseconds(180), Milliseconds(230));
        Assert.Equal(900, Send(new NetworkConditions { Down = narrow }, 900, bytes: 1000).Count);
    }

    [Fact]
    public void A_stall_loses_nothing_and_its_queue_drains_at_the_spare_rate()
    {
        var stall = new Blackouts(Milliseconds(500), TimeSpan.FromSeconds(10), ForAll: false);
        var arrived = Send(new NetworkConditions { Up = new Bottleneck(144, 32_000), Stall = stall }, 1800, bytes: 72);

        // It uses half of the rate, so each queue is gone after as long as the stall took.
        Assert.Equal(Enumerable.Range(0, 1800), arrived.Select(a => a.Number));
        Assert.InRange(arrived.Max(a => a.Took), Milliseconds(490), Milliseconds(510));
        Assert.InRange(arrived.Count(a => a.Took > Milliseconds(10)), 170, 185);
    }

    [Fact]
    public void Each_path_has_its_own_delay_in_both_directions()
    {
        var conditions = new NetworkConditions { PathChange = new PathChanges(TimeSpan.FromSeconds(1), Milliseconds(80), false) };
        var (up, down) = (new LinkDirection(conditions, isUp: true, 5), new LinkDirection(conditions, isUp: false, 5));
        TimeSpan[] moments = [.. Enumerable.Range(0, 20).Select(i => Milliseconds(500 * i))];
        TimeSpan?[] delays = [.. moments.Select(now => up.Send(1, now) - now)];

        Assert.Equal(delays, moments.Select(now => down.Send(1, now) - now));
        Assert.Equal(10, delays.Distinct().Count());
        Assert.All(delays, delay => Assert.InRange(delay!.Value, TimeSpan.Zero, Milliseconds(80)));
    }

    [Theory]
    [InlineData("wifi")]
    [InlineData(" Wi-Fi ")]
    public void A_profile_is_found_as_people_type_it(string name) => Assert.Same(NetworkConditions.ByName["wifi"], NetworkConditions.Named(name));

    [Fact]
    public void The_same_seed_loses_and_delays_the_same()
    {
        var conditions = NetworkConditions.ByName["awful"];

        Assert.Equal(Send(conditions, 2000, seed: 4), Send(conditions, 2000, seed: 4));
        Assert.NotEqual(Send(conditions, 2000, seed: 4), Send(conditions, 2000, seed: 5));
    }

    [Fact]
    public void A_warm_line_allocates_nothing()
    {
        var line = new DelayLine(new LinkDirection(NetworkConditions.ByName["awful"], isUp: true, 1));
        Pass(line, 0, 2000);

        var before = Allocations.SoFar();
        Pass(line, 2000, 1000);

        Assert.Equal(0, GC.GetAllocatedBytesForCurrentThread() - before);
    }

    [Fact]
    public void What_waits_is_bounded()
    {
        var line = new DelayLine(new LinkDirection(new NetworkConditions { Delay = TimeSpan.FromMinutes(1) }, isUp: true, 1));

        Assert.All(Enumerable.Range(0, DelayLine.DatagramsMax), _ => Assert.True(line.TryAdd([1], null, default)));
        Assert.False(line.TryAdd([1], null, default));
    }

    [Fact]
    public void Blackouts_have_their_length_and_come_once_in_each_stretch_for_each_player_on_its_own()
    {
        var blackouts = new Blackouts(TimeSpan.FromSeconds(2), TimeSpan.FromSeconds(20), ForAll: false);
        var dark = Enumerable.Range(0, 20_000).Select(i => TimeSpan.FromMilliseconds(10 * i)).ToLookup(now => blackouts.IsDark(now, 7));

        Assert.InRange(dark[true].Count(), 1990, 2010);
        Assert.Equal(10, dark[true].Select(now => (int)(now.TotalSeconds / 20)).Distinct().Count());
        Assert.Contains(dark[true], now => !blackouts.IsDark(now, 8));
        Assert.All(dark[true], now => Assert.Equal(
            (blackouts with { ForAll = true }).IsDark(now, 7), (blackouts with { ForAll = true }).IsDark(now, 8)));
    }

    private static void Pass(DelayLine line, int from, int count)
    {
        Span<byte> buffer = stackalloc byte[100];
        for (var i = from; i < from + count; i++)
        {
            line.TryAdd(buffer, null, Tick * i);
            while (line.Take(buffer, Tick * i, out _) > 0)
            {
            }
        }
    }

    // One datagram a tick, looked for every millisecond.
    private static List<(int Number, TimeSpan Took)> Send(NetworkConditions conditions, int count, int bytes = 8, int seed = 3)
    {
        var line = new DelayLine(new LinkDirection(conditions, isUp: true, seed));
        var arrived = new List<(int, TimeSpan)>();
        var buffer = new byte[bytes];
        for (var i = 0; i < count + 90; i++)
        {
            if (i < count)
            {
                BinaryPrimitives.WriteInt32LittleEndian(buffer, i);
                line.TryAdd(buffer, null, Tick * i);
            }

            for (var part = 0; part < 11; part++)
            {
                var now = Tick * i + TimeSpan.FromMilliseconds(part);
                while (line.Take(buffer, now, out _) > 0)
                {
                    var number = BinaryPrimitives.ReadInt32LittleEndian(buffer);
                    arrived.Add((number, now - Tick * number));
                }
            }
        }

        return arrived;
    }

    private static TimeSpan Milliseconds(double milliseconds) => TimeSpan.FromMilliseconds(milliseconds);
}
