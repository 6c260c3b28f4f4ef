using PlanetarySurvival.Client.Links;
using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Tests.Transport;

/// <summary>Congestion control as LiteNetLib connections have it: from numbered messages and the other side's receipts.</summary>
public class ReceiptLogTests
{
    private const int MessageBytes = 300;
    private const int Seconds = 30;

    [Theory]
    [InlineData(64_000)]
    [InlineData(1_000)]
    public void A_narrow_link_is_used_without_a_queue(int queueBytes)
    {
        var (kilobits, delay) = Run(new NetworkConditions { Delay = TimeSpan.FromMilliseconds(35), Up = new Bottleneck(160, queueBytes) });

        Assert.InRange(kilobits, 120, 160);
        Assert.InRange(delay, 0.035, 0.1);
    }

    [Fact]
    public void Distance_and_random_loss_hold_nothing_back()
    {
        var (kilobits, _) = Run(new NetworkConditions { Delay = TimeSpan.FromMilliseconds(100), LossPercent = 3 });

        Assert.InRange(kilobits, 0.95 * MessageBytes * 8 * ProtocolLimits.TickRate / 1000, double.MaxValue);
    }

    [Fact]
    public void A_delay_that_passes_while_little_is_sent_leaves_the_rate_as_it_was()
    {
        var log = new ReceiptLog(0);
        var underWay = new Queue<(uint Number, long AnsweredAt)>();
        var seen = default(SnapshotsSeen);
        for (var step = 1u; step <= 110; step++)
        {
            var now = step * 25_000L;
            while (underWay.TryPeek(out var first) && first.AnsweredAt <= now)
                log.Received(seen = seen.With(underWay.Dequeue().Number), now);
            log.Sent(step, 60, now);
            underWay.Enqueue((step, now + (step is > 60 and < 80 ? 125_000 : 25_000)));
        }

        Assert.Equal(RateControl.BytesPerSecondFirst, log.Control.BytesPerSecond);
    }

    /// <summary>Offers a message in each tick. Returns the rate that arrives and its median delay in seconds.</summary>
    private static (double Kilobits, double Delay) Run(NetworkConditions conditions)
    {
        var (log, link) = (new ReceiptLog(0), new LinkDirection(conditions, isUp: true, seed: 1));
        var underWay = new Queue<(uint Number, TimeSpan ArrivesAt)>();
        var delays = new List<double>();
        var seen = default(SnapshotsSeen);
        for (var tick = 1u; tick <= Seconds * ProtocolLimits.TickRate; tick++)
        {
            var micros = tick * 1_000_000L / ProtocolLimits.TickRate;
            var now = TimeSpan.FromMicroseconds(micros);
            while (underWay.TryPeek(out var first) && first.ArrivesAt + conditions.Delay <= now)
                log.Received(seen = seen.With(underWay.Dequeue().Number), micros);

            log.Pass(micros);
            if (!log.Control.HasRoomForMessage)
                continue;

            log.Sent(tick, MessageBytes, micros);
            if (link.Send(MessageBytes - LinkDirection.HeaderBytes, now) is not { } arrival)
                continue;

            underWay.Enqueue((tick, arrival));
            delays.Add((arrival - now).TotalSeconds);
        }

        return (delays.Count * MessageBytes * 8 / 1000.0 / Seconds, delays.Order().ElementAt(delays.Count / 2));
    }
}
