using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Tests.Transport;

public class PathTests
{
    private static readonly NetworkConditions Near = new() { Delay = TimeSpan.FromMilliseconds(20) };

    [Fact]
    public void Losses_and_the_round_trip_are_measured()
    {
        var path = new SimulatedPath(1, new() { LossPercent = 5, Delay = TimeSpan.FromMilliseconds(50), Jitter = TimeSpan.FromMilliseconds(10) });

        Run(path, seconds: 20, snapshotBytes: 300);

        Assert.InRange(path.Server.LossShare, 0.02f, 0.1f);
        // Twice 40 to 60 ms, and up to a tick on either side.
        Assert.InRange(path.Server.RoundTripMicros, 90_000, 130_000);
    }

    [Theory]
    [InlineData(5, 20)]
    [InlineData(30, 0)]
    public void Jitter_and_random_loss_leave_the_rate_alone(double lossPercent, double jitter)
    {
        var path = new SimulatedPath(2, Near with { LossPercent = lossPercent, Jitter = TimeSpan.FromMilliseconds(jitter) });
        Run(path, seconds: 5, snapshotBytes: 300);

        var rates = Run(path, seconds: 60, snapshotBytes: 300);

        Assert.InRange(rates.Count(rate => rate < RateControl.BytesPerSecondFirst), 0, rates.Count / 20);
    }

    [Fact]
    public void A_sender_that_has_little_to_send_learns_nothing()
    {
        var path = new SimulatedPath(2, Near);

        Assert.All(Run(path, seconds: 30, snapshotBytes: 20), rate => Assert.Equal(RateControl.BytesPerSecondFirst, rate));
    }

    /// <summary>A queue of two datagrams is a policer, which shows only by loss.</summary>
    [Theory]
    [InlineData(40_000, 256_000)]
    [InlineData(150_000, 256_000)]
    [InlineData(600_000, 256_000)]
    [InlineData(150_000, 15_000)]
    [InlineData(150_000, 2_500)]
    public void Bulk_finds_what_the_link_bears_and_keeps_its_queue_short(int bytesPerSecond, int queueBytes)
    {
        var path = new SimulatedPath(3, Near with { Down = new Bottleneck(bytesPerSecond / 125.0, queueBytes) });
        var roundTrips = new List<long>();
        for (var tick = 0; tick < 60 * 90; tick++)
        {
            while (path.Server.BulkBytesWaiting < 200_000)
                path.Server.TrySend(new byte[1000], Delivery.Bulk);
            path.Step(new byte[150], new byte[60]);
            roundTrips.Add(path.Server.RoundTripMicros);
        }

        var arrived = path.ToClient.Where(m => m.Delivery == Delivery.Bulk).Sum(m => m.Message.Length) / 60.0;
        // 150 bytes a tick with their headers take 18,900 a second first.
        Assert.InRange(arrived, 0.6 * (bytesPerSecond - 18_900), bytesPerSecond);
        Assert.InRange(path.ServerBytes / 60.0, 0, 1.2 * bytesPerSecond);
        Assert.InRange(roundTrips.Order().ElementAt(roundTrips.Count / 2), 0, 100_000);
    }

    [Fact]
    public void Reliable_messages_keep_to_the_rate_too()
    {
        var path = new SimulatedPath(3, Near with { Down = new Bottleneck(160, 256_000) });
        var roundTrips = new List<long>();
        for (var tick = 0; tick < 20 * 90; tick++)
        {
            path.Server.TrySend(new byte[500], Delivery.Reliable);
            path.Step(new byte[40], new byte[60]);
            roundTrips.Add(path.Server.RoundTripMicros);
        }

        Assert.InRange(roundTrips.Order().ElementAt(roundTrips.Count / 2), 0, 150_000);
    }

    [Fact]
    public void During_an_outage_the_rate_is_the_least_and_afterwards_the_former()
    {
        var path = new SimulatedPath(4, Near);
        Run(path, seconds: 2, snapshotBytes: 300);
        path.Conditions = Near with { LossPercent = 100 };
        Assert.Equal(RateControl.BytesPerSecondMin, Run(path, seconds: 2, snapshotBytes: 300)[20]);

        path.Conditions = Near;
        Assert.All(Run(path, seconds: 5, snapshotBytes: 300)[10..], rate => Assert.InRange(rate, RateControl.BytesPerSecondFirst, int.MaxValue));
    }

    private static List<int> Run(SimulatedPath path, int seconds, int snapshotBytes)
    {
        var rates = new List<int>();
        for (var tick = 0; tick < seconds * ProtocolLimits.TickRate; tick++)
        {
            path.Step(new byte[snapshotBytes], new byte[60]);
            rates.Add(path.Server.BytesPerSecond);
        }

        return rates;
    }
}
