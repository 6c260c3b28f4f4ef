using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Contracts.Congestion;

/// <summary>
/// The congestion controller of one direction of a connection. Sends, acknowledgements and losses go in; a rate comes out, and a token
/// bucket that paces by it. It has no clock: times are the caller's, in microseconds. Sizes and rates include the IP and UDP headers.
/// </summary>
internal sealed class CongestionControl(long now)
{
    /// <summary>The IPv4 and UDP headers of a datagram.</summary>
    public const int HeaderBytes = 28;

    /// <summary>What the reliable and bulk streams may use of the rate, however much the game sends.</summary>
    private const float StreamShare = 0.4f;

    private const int DatagramBytes = TransportLimits.DatagramBytesMax;
    private const double BurstSeconds = 0.025;
    private const double StreamRateSeconds = 0.25;
    private const int LossDatagrams = 128;

    /// <summary>An acknowledgement that is overdue by so much means that the link stands still.</summary>
    private const long StallMicros = 100_000;

    private readonly RateControl _rate = new(now);
    private double _allowance = DatagramBytes;
    private double _streamAllowance = DatagramBytes;
    private double _messageAllowance = DatagramBytes;
    private double _streamBytes;
    private long _passedAt = now;
    private long? _awaitedSince;

    // Makes the first one-way delay equal to its round trip, since the two clocks have nothing in common. In milliseconds.
    private ushort? _clockOffset;

    /// <summary>Smoothed, without the time for which the other side held its acknowledgement; 0 before the first.</summary>
    public long RoundTripMicros { get; private set; }

    /// <summary>The mean deviation of the round trip.</summary>
    public long VariationMicros { get; private set; }

    /// <summary>The share of recent datagrams that were lost.</summary>
    public float LossShare { get; private set; }

    /// <summary>What may be sent now. During a stall it is the minimum, because all that is sent only waits in a queue.</summary>
    public int BytesPerSecond => IsStalled ? RateControl.BytesPerSecondMin : _rate.BytesPerSecond;

    /// <summary>
    /// What unreliable messages must leave of the rate: the recent fragments and bare acknowledgements, up to their share.
    /// </summary>
    public int StreamBytesPerSecond => (int)Math.Min(_streamBytes / StreamRateSeconds, StreamShare * BytesPerSecond);

    public bool IsStalled => RoundTripMicros > 0 && _passedAt - _awaitedSince > RoundTripMicros + StallMicros;

    /// <summary>After so long without an acknowledgement, a fragment is sent again.</summary>
    public long TimeoutMicros => RoundTripMicros == 0
        ? TransportLimits.RequestMicros
        : RoundTripMicros + Math.Max(4 * VariationMicros, 10_000) + TransportLimits.AcknowledgeMicros;

    /// <summary>Whether another unreliable message fits. A burst of fragments does not hold it up.</summary>
    public bool HasRoomForMessage => _messageAllowance > 0;

    /// <summary>Whether a part of the rate is unused.</summary>
    public bool HasRoom => _allowance > 0;

    public bool HasRoomForBulk => HasRoom || _streamAllowance > 0;

    /// <summary>The reliable stream may overdraw the streams' share, so that it does not wait behind bulk.</summary>
    public bool HasRoomForReliable => HasRoom || _streamAllowance > -2 * DatagramBytes;

    /// <summary>Time has passed. Call it after the acknowledgements that have come, and before anything is sent.</summary>
    public void Pass(long now)
    {
        var seconds = (now - _passedAt) / 1e6;
        if (seconds <= 0)
            return;

        _passedAt = now;
        _rate.Pass(now, RoundTripMicros);
        if (IsStalled)
            IgnoreLoss();

        var rate = BytesPerSecond;
        _allowance = Math.Min(_allowance + rate * seconds, rate * BurstSeconds);
        _streamAllowance = Math.Min(_streamAllowance + StreamShare * rate * seconds, StreamShare * rate * BurstSeconds);
        _messageAllowance = Math.Min(_messageAllowance + (rate - StreamBytesPerSecond) * seconds, rate * BurstSeconds);
        _streamBytes *= Math.Max(0, 1 - seconds / StreamRateSeconds);
    }

    /// <summary>A datagram leaves.</summary>
    /// <param name="bytes">All of it.</param>
    /// <param name="streamBytes">The part that no unreliable message accounts for.</param>
    /// <param name="awaitsAcknowledgement">Whether the other side has to acknowledge it.</param>
    public void Sent(int bytes, int streamBytes, bool awaitsAcknowledgement)
    {
        _rate.Sent(bytes);
        _streamBytes += streamBytes;
        if (!HasRoom && awaitsAcknowledgement)
            _streamAllowance = Math.Max(_streamAllowance - streamBytes, -4 * DatagramBytes);
        _messageAllowance = Math.Max(_messageAllowance - (bytes - streamBytes), -DatagramBytes);
        _allowance = Math.Max(_allowance - bytes, -2 * DatagramBytes);
        if (awaitsAcknowledgement)
            _awaitedSince ??= _passedAt;
    }

    /// <summary>A datagram is acknowledged for the first time.</summary>
    public void Arrived(int bytes)
    {
        _rate.Arrived(bytes);
        _awaitedSince = null;
    }

    /// <inheritdoc cref="RateControl.StartAt"/>
    public void StartAt(double bytesPerSecond) => _rate.StartAt(bytesPerSecond);

    /// <summary>What has been sent so far may be lost for another reason than congestion.</summary>
    public void IgnoreLoss() => _rate.IgnoreLossUntil(_passedAt);

    /// <summary>No acknowledgement is expected for what has been sent.</summary>
    public void StopWaiting() => _awaitedSince = null;

    /// <summary>The fate of a datagram is final. Call it in the order of sending.</summary>
    public void Settled(long sentAt, int bytes, bool hasArrived)
    {
        LossShare += ((hasArrived ? 0 : 1) - LossShare) / LossDatagrams;
        _rate.Settled(sentAt, bytes, hasArrived);
    }

    /// <summary>An acknowledgement names a datagram as the newest. Call it after <see cref="Arrived"/>.</summary>
    /// <param name="sentAt">When that was sent.</param>
    /// <param name="roundTrip">Without the time for which the other side held the acknowledgement.</param>
    /// <param name="isFirst">Whether no earlier acknowledgement has named it.</param>
    /// <param name="arrivedAt">
    /// When it arrived, in ms on the other side's clock. With it, only this direction's delay is judged; without it, the round trip.
    /// </param>
    public void Measured(long sentAt, long roundTrip, bool isFirst, ushort? arrivedAt)
    {
        roundTrip = Math.Max(roundTrip, 1);
        if (arrivedAt - sentAt / 1000 is { } oneWay)
            _rate.Measured(sentAt, 1000L * (short)(oneWay - (_clockOffset ??= (ushort)(oneWay - roundTrip / 1000))));
        else if (_clockOffset is null)
            _rate.Measured(sentAt, roundTrip);
        if (!isFirst)
            return;

        // As TCP does (RFC 6298).
        VariationMicros += RoundTripMicros == 0 ? roundTrip / 2 : (Math.Abs(RoundTripMicros - roundTrip) - VariationMicros) / 4;
        RoundTripMicros += RoundTripMicros == 0 ? roundTrip : (roundTrip - RoundTripMicros) / 8;
    }
}
