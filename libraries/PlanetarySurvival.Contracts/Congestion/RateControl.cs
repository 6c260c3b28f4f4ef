namespace PlanetarySurvival.Contracts.Congestion;

/// <summary>
/// Finds the rate that a link bears, after Google's congestion control for WebRTC (draft-ietf-rmcat-gcc-02): when a queue grows, the rate
/// falls below the rate of delivery; it holds while the queue drains, and then rises again. As in Copa (Arun and Balakrishnan, NSDI 2018),
/// the queue is measured by the shortest delay of a short round, which jitter hardly changes.
/// </summary>
/// <remarks>
/// Each decrease is also an experiment. If it does not shorten the delay, the delay is a longer route or another sender's queue; if
/// it does not lessen the loss, the loss is random. Either is then accepted as normal, and the former rate returns.
/// </remarks>
internal sealed class RateControl(long now)
{
    /// <summary>32 kbit/s, which carries about 25 small datagrams a second.</summary>
    public const int BytesPerSecondMin = 4_000;

    /// <summary>20 Mbit/s.</summary>
    public const int BytesPerSecondMax = 2_500_000;

    /// <summary>The rate at first. A lower one grows back to it without being used, and a higher one only while it is used.</summary>
    public const int BytesPerSecondFirst = 64 * 1024;

    private const long RoundMicros = 100_000;
    private const int RoundSamples = 4;
    private const long SparseRoundMicros = 300_000;

    /// <summary>A shorter queue cannot be told from the wait for the other side's next frame.</summary>
    private const long QueueMicrosMin = 20_000;

    private const long LongQueueMicros = 250_000;

    /// <summary>A decrease aims to drain the queue in this time.</summary>
    private const double DrainMicros = 500_000;

    /// <summary>The simulation hears of a new rate only ten times a second.</summary>
    private const long ReactionMicros = 150_000;

    /// <summary>The time over which the effect of a decrease is judged. It takes twice that to find that there is none.</summary>
    private const long TrendMicros = 200_000;

    /// <summary>The two sides' clocks may drift apart by one part in so many.</summary>
    private const long ClockDriftDivisor = 2000;

    private const long NoDelay = long.MaxValue / 2;
    private const double DecreaseMin = 0.15;
    private const double DecreaseMax = 0.5;
    private const double ShareOfCapacity = 0.92;

    /// <summary>A sender that uses less of its rate is not held back by it.</summary>
    private const double UsedShareMin = 0.8;

    /// <summary>A round's delivery rate that is this much above the mean is no noise.</summary>
    private const double WideningMin = 1.5;

    // Growth per 100 ms. It is slow near the rate that caused a queue, and speeds up once the link bears more than that.
    private const double GrowthMin = 0.004;
    private const double GrowthNearCapacity = 0.015;
    private const double GrowthMax = 0.25;
    private const double GrowthAcceleration = 1.15;

    private readonly LossWatch _loss = new();
    private double _bytesPerSecond = BytesPerSecondFirst;
    private double _growth = GrowthMax;
    private double _capacity;
    private long _delivered;
    private long? _lastDelay;
    private double _jitter;

    private long _roundBegan = now;
    private long _roundBytes;
    private int _roundSamples;
    private Sample _shortest;

    // The delay without a queue of this sender's.
    private long _base = NoDelay;

    // The first sample of the present queue.
    private Sample? _queuedSince;
    private Drain? _drain;

    // Set from a decrease for loss until it is known whether that has helped.
    private double? _beforeLoss;

    /// <summary>A long queue gets nothing more until its delivery rate is known.</summary>
    public int BytesPerSecond => _drain is null && _lastDelay - _base > LongQueueMicros ? BytesPerSecondMin : (int)_bytesPerSecond;

    private double QueueMicrosMax => QueueMicrosMin + 2 * _jitter;

    public void Sent(int bytes) => _roundBytes += bytes;

    public void Arrived(int bytes) => _delivered += bytes;

    /// <summary>Takes the delay of a datagram, plus any constant.</summary>
    public void Measured(long sentAt, long delay)
    {
        // A stall's first sample is no jitter.
        if (_lastDelay is { } last)
            _jitter += (Math.Min(Math.Abs(delay - last), 2 * QueueMicrosMax) - _jitter) / 64;
        _lastDelay = delay;
        if (_roundSamples++ == 0 || delay <= _shortest.Delay)
            _shortest = new Sample(sentAt, delay, _delivered);
    }

    public void Settled(long sentAt, int bytes, bool hasArrived)
    {
        switch (_loss.Add(sentAt, bytes, hasArrived))
        {
            case LossVerdict.Congestion when _drain is null:
                _beforeLoss = _bytesPerSecond;
                _growth = GrowthMin;
                Set(Math.Min(_bytesPerSecond, _loss.DeliveredBytesPerSecond) * (1 - DecreaseMin));
                _loss.Decreased(effectiveAt: _roundBegan + RoundMicros + ReactionMicros);
                break;
            case LossVerdict.Random when _beforeLoss is { } before:
                Set(before);
                _beforeLoss = null;
                break;
            case LossVerdict.Normal:
                _beforeLoss = null;
                break;
        }
    }

    /// <summary>Takes over the rate that another connection has found on the same link. It is never above the first rate.</summary>
    public void StartAt(double bytesPerSecond)
    {
        _growth = GrowthMin;
        _capacity = bytesPerSecond;
        Set(Math.Min(bytesPerSecond, BytesPerSecondFirst));
    }

    /// <inheritdoc cref="LossWatch.IgnoreUntil"/>
    public void IgnoreLossUntil(long time) => _loss.IgnoreUntil(time);

    /// <summary>Judges the round if it is over.</summary>
    public void Pass(long now, long roundTripMicros)
    {
        var elapsed = now - _roundBegan;
        if (_roundSamples == 0 || elapsed < (_roundSamples < RoundSamples ? SparseRoundMicros : RoundMicros))
            return;

        var (sample, sentPerSecond) = (_shortest, _roundBytes * 1e6 / elapsed);
        _roundBegan = now;
        _roundBytes = 0;
        _roundSamples = 0;

        // Keep-alives cause no queue.
        if (sentPerSecond < BytesPerSecondMin / 4)
            Accept(sample, _drain?.Before ?? _bytesPerSecond);

        var isRateUsed = sentPerSecond > UsedShareMin * _bytesPerSecond;
        var isDraining = sample.Delay < _base - QueueMicrosMin / 10 && _base != NoDelay;
        _base = Math.Min(_base + elapsed / ClockDriftDivisor, sample.Delay);
        if (_drain is { } drain)
            FollowDrain(drain with { HasLimitedSender = drain.HasLimitedSender || isRateUsed }, sample, now);
        else if (sample.Delay - _base > QueueMicrosMax)
            FollowQueue(sample, now);
        else
            Increase(sentPerSecond, Math.Min(elapsed, SparseRoundMicros), roundTripMicros, isHeld: isDraining || _beforeLoss is not null);
    }

    private void Increase(double sentPerSecond, long elapsed, long roundTripMicros, bool isHeld)
    {
        _queuedSince = null;
        var most = Math.Max(2 * sentPerSecond, BytesPerSecondFirst);
        if (isHeld || _bytesPerSecond >= most)
            return;

        // A distant link reports a queue later, so the rate must not run as far ahead in each round.
        Set(Math.Min(_bytesPerSecond * (1 + _growth * elapsed / Math.Max(roundTripMicros, RoundMicros)), most));
        var isNearCapacity = sentPerSecond < 1.1 * _capacity && _bytesPerSecond < 1.5 * _capacity;
        var accelerated = _growth * Math.Pow(GrowthAcceleration, (double)elapsed / RoundMicros);
        _growth = Math.Min(accelerated, isNearCapacity ? GrowthNearCapacity : GrowthMax);
    }

    private void FollowQueue(in Sample sample, long now)
    {
        var since = _queuedSince ??= sample;
        if (sample.ArrivedAt - since.ArrivedAt >= RoundMicros / 2)
            Decrease(new Drain { Before = _bytesPerSecond, Since = since }, sample, now);
    }

    private void Decrease(Drain drain, in Sample sample, long now)
    {
        drain.Capacity = sample.DeliveryRateSince(drain.Since);
        drain.EffectiveAt = now + ReactionMicros;
        drain.Mark = null;
        drain.Last = sample;
        _drain = drain;
        _beforeLoss = null;
        DrainAt(drain.Capacity, sample);
    }

    private void DrainAt(double capacity, in Sample sample) =>
        Set(Math.Min(_bytesPerSecond, capacity * (1 - Math.Clamp((sample.Delay - _base) / DrainMicros, DecreaseMin, DecreaseMax))));

    private void FollowDrain(Drain drain, in Sample sample, long now)
    {
        // What the link delivered while it was briefly narrow says nothing about it now.
        var recent = sample.DeliveryRateSince(drain.Last);
        if (sample.ArrivedAt - drain.Last.ArrivedAt >= RoundMicros / 2 && recent > WideningMin * drain.Capacity)
            drain = drain with { Since = drain.Last, Capacity = recent };
        if (sample.Delay - _base <= QueueMicrosMax / 2)
        {
            Resume(drain);
            return;
        }

        // While a queue stands, the link delivers all that it can.
        drain.Capacity = sample.DeliveryRateSince(drain.Since);
        drain.Last = sample;
        if (sample.SentAt < drain.EffectiveAt)
            DrainAt(drain.Capacity, sample);
        else
            drain.Mark ??= sample;
        _drain = drain;
        if (drain.Mark is not { } mark || sample.SentAt - mark.SentAt < TrendMicros)
            return;

        var change = sample.Delay - mark.Delay;
        if (change < -DecreaseMin / 3 * (sample.SentAt - mark.SentAt))
        {
            _drain = drain with { Mark = sample, HasHelped = true };
        }
        else if (change > QueueMicrosMax / 2)
        {
            Decrease(drain with { Since = mark }, sample, now);
        }
        else if (sample.SentAt - mark.SentAt >= 2 * TrendMicros)
        {
            Accept(sample, drain.Before);
            if (drain.HasHelped)
                Resume(drain);
        }
    }

    private void Resume(in Drain drain)
    {
        _drain = null;
        _queuedSince = null;

        // What the full queue has dropped is known only later, and the rate has been lowered for it already.
        _loss.IgnoreUntil(_roundBegan);

        // The queue has gone by itself, so the link delivered only what little was sent.
        if (!drain.HasLimitedSender)
        {
            Set(drain.Before);
            return;
        }

        _growth = GrowthMin;
        _capacity = drain.Capacity;
        Set(Math.Min(drain.Before, ShareOfCapacity * drain.Capacity));
    }

    private void Accept(in Sample sample, double bytesPerSecond)
    {
        _base = sample.Delay;
        _drain = null;
        _queuedSince = null;
        Set(bytesPerSecond);
    }

    private void Set(double bytesPerSecond) => _bytesPerSecond = Math.Clamp(bytesPerSecond, BytesPerSecondMin, BytesPerSecondMax);

    /// <summary>A round's shortest delay, and the bytes that had been acknowledged by then.</summary>
    private readonly record struct Sample(long SentAt, long Delay, long Delivered)
    {
        public long ArrivedAt => SentAt + Delay;

        public double DeliveryRateSince(in Sample earlier) =>
            (Delivered - earlier.Delivered) * 1e6 / Math.Max(ArrivedAt - earlier.ArrivedAt, 1);
    }

    /// <summary>A decrease for a queue, until the queue is gone or accepted.</summary>
    private record struct Drain
    {
        /// <summary>The rate before it.</summary>
        public double Before { get; init; }

        /// <summary>From when the delivery rate is measured.</summary>
        public Sample Since { get; init; }

        public Sample Last { get; set; }

        /// <summary>The delivery rate from <see cref="Since"/> to <see cref="Last"/>.</summary>
        public double Capacity { get; set; }

        /// <summary>What is sent from then on shows its effect.</summary>
        public long EffectiveAt { get; set; }

        /// <summary>The sample with which the trend of the delay is compared.</summary>
        public Sample? Mark { get; set; }

        public bool HasHelped { get; init; }

        public bool HasLimitedSender { get; init; }
    }
}
