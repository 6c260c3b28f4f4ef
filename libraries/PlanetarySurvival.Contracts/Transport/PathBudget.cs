namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// What the way to the other side bears: its round trip, its losses, and a budget in bytes a second that yields when either grows and recovers when
/// it was needed and borne. Judged in rounds of at least 200 ms, since the fastest datagram of a round tells a queue from mere jitter.
/// </summary>
internal sealed class PathBudget
{
    /// <summary>The game still works with it: 270 bytes a tick.</summary>
    public const int BytesPerSecondMin = 24 * 1024;

    /// <summary>20 Mbit/s.</summary>
    public const int BytesPerSecondMax = 2_500_000;

    /// <summary>Before anything is known.</summary>
    public const int BytesPerSecondFirst = 64 * 1024;

    private const long RoundMicros = 200_000;
    private const long FastestMicros = 10_000_000;
    private const int BurstBytes = 4 * TransportLimits.DatagramBytesMax;

    // Radio links lose a few of a hundred whatever is sent; slowing down for them would help nobody.
    private const float LossBorne = 0.1f;
    private const int JudgedMin = 8;
    private const long QueueBorneMicros = 30_000;

    private double _bytesPerSecond = BytesPerSecondFirst;
    private double _allowance = BurstBytes;
    private long _allowedAt;
    private long _roundBegan;
    private long _roundFastest = long.MaxValue;
    private long _fastest = long.MaxValue;
    private long _fastestBefore = long.MaxValue;
    private long _fastestSince;
    private int _sentBytes;
    private int _arrivedBytes;
    private int _arrived;
    private int _lost;
    private bool _wasCongested;

    public PathBudget(long now) => (_allowedAt, _roundBegan, _fastestSince) = (now, now, now);

    /// <summary>Smoothed, without the time that the other side waited with its answer; 0 before the first.</summary>
    public long RoundTripMicros { get; private set; }

    /// <summary>How much the round trip varies.</summary>
    public long VariationMicros { get; private set; }

    /// <summary>Share of the datagrams that were lost, lately.</summary>
    public float LossShare { get; private set; }

    /// <summary>The budget.</summary>
    public int BytesPerSecond => (int)_bytesPerSecond;

    /// <summary>After so long without an acknowledgement a datagram counts as lost and its pieces are sent again.</summary>
    public long TimeoutMicros => RoundTripMicros == 0
        ? TransportLimits.RequestMicros
        : RoundTripMicros + Math.Max(4 * VariationMicros, 10_000) + TransportLimits.AcknowledgeMicros;

    /// <summary>Whether bulk may take room now.</summary>
    public bool HasRoom(long now)
    {
        _allowance = Math.Min(_allowance + _bytesPerSecond * (now - _allowedAt) / 1e6, Math.Max(BurstBytes, _bytesPerSecond / 40));
        _allowedAt = now;
        return _allowance > 0;
    }

    /// <summary>A datagram leaves. What must go goes, and bulk waits for it: the debt is bounded.</summary>
    public void Sent(int bytes)
    {
        _sentBytes += bytes;
        _allowance = Math.Max(_allowance - bytes, -BurstBytes);
    }

    /// <summary>A datagram came.</summary>
    public void Arrived(int bytes)
    {
        _arrived++;
        _arrivedBytes += bytes;
    }

    /// <summary>A datagram was given up.</summary>
    public void Lost() => _lost++;

    /// <summary>The newest datagram was answered after so long.</summary>
    public void Measured(long roundTrip)
    {
        roundTrip = Math.Max(roundTrip, 1);
        _roundFastest = Math.Min(_roundFastest, roundTrip);
        if (RoundTripMicros == 0)
        {
            (RoundTripMicros, VariationMicros) = (roundTrip, roundTrip / 2);
            return;
        }

        // As TCP does (RFC 6298).
        VariationMicros += (Math.Abs(RoundTripMicros - roundTrip) - VariationMicros) / 4;
        RoundTripMicros += (roundTrip - RoundTripMicros) / 8;
    }

    /// <summary>Judges the round if it is over.</summary>
    public void Judge(long now)
    {
        var elapsed = now - _roundBegan;
        if (elapsed < Math.Max(RoundMicros, RoundTripMicros))
            return;

        var judged = _arrived + _lost;
        if (judged > 0)
            LossShare += ((float)_lost / judged - LossShare) * Math.Min(1, judged / 64f);

        var lossy = judged >= JudgedMin && _lost > judged * LossBorne;
        var queued = _roundFastest != long.MaxValue && _roundFastest - Fastest(now) > QueueBorneMicros;
        if (lossy || queued)
        {
            // What arrived is what the way bears. At most by half in one round, for the sender may have had little to say.
            var borne = 0.85 * _arrivedBytes * 1e6 / elapsed;
            _bytesPerSecond = Math.Clamp(borne, _bytesPerSecond / 2, _bytesPerSecond * 0.85);
            _wasCongested = true;
        }
        else if (_arrived > 0 && (_sentBytes * 2e6 / elapsed > _bytesPerSecond || _bytesPerSecond < BytesPerSecondFirst))
        {
            _bytesPerSecond *= _wasCongested ? 1.08 : 1.5;
        }

        _bytesPerSecond = Math.Clamp(_bytesPerSecond, BytesPerSecondMin, BytesPerSecondMax);
        (_roundBegan, _roundFastest) = (now, long.MaxValue);
        (_sentBytes, _arrivedBytes, _arrived, _lost) = (0, 0, 0, 0);
    }

    // The fastest round trip of the last 10 to 20 s: a route may become longer for good.
    private long Fastest(long now)
    {
        if (now - _fastestSince > FastestMicros)
            (_fastestBefore, _fastest, _fastestSince) = (_fastest, long.MaxValue, now);
        _fastest = Math.Min(_fastest, _roundFastest);
        return Math.Min(_fastest, _fastestBefore);
    }
}
