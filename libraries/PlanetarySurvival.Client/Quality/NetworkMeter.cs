using System.Numerics;
using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Quality;

/// <summary>Measures the way to the acting server, once a second.</summary>
internal sealed class NetworkMeter
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    // The newest snapshots may still be on their way.
    private const int TicksOnTheWay = 8;
    private const int TicksJudged = 32 - TicksOnTheWay;

    // Of a second's part in what is shown: single ones do not make it jump.
    private const double Weight = 0.3;

    private TimeSpan _lookedAt;
    private TimeSpan _lossAt;
    private (long In, long Out) _bytes;
    private int _missing;
    private int _judged;
    private double _lossIn;

    public NetworkQuality Quality { get; private set; }

    /// <summary>Looks at what came since.</summary>
    public void Measure(TimeSpan now, ServerConnections connections, ServerConnection? primary, PlaybackClock playback)
    {
        // Each tick is judged about once: the mask moves on by as much in that time.
        if (primary is { Seen.Tick: > 32 } && (now - _lossAt).TotalSeconds * ProtocolLimits.TickRate >= TicksJudged)
        {
            _lossAt = now;
            _judged += TicksJudged;
            _missing += TicksJudged - BitOperations.PopCount(primary.Seen.Mask >> TicksOnTheWay);
        }

        var passed = now - _lookedAt;
        if (passed < Every)
            return;

        if (_judged > 0)
            _lossIn += ((double)_missing / _judged - _lossIn) * Weight;
        var (received, sent) = (connections.Traffic.BytesReceived - _bytes.In, connections.Traffic.BytesSent - _bytes.Out);
        Quality = new NetworkQuality(
            primary?.RoundTrip ?? TimeSpan.Zero, Ticks(playback.Jitter), _lossIn, primary?.LossOut ?? 0, received / passed.TotalSeconds,
            sent / passed.TotalSeconds, Ticks(playback.Delay));
        (_lookedAt, _bytes, _missing, _judged) = (now, (connections.Traffic.BytesReceived, connections.Traffic.BytesSent), 0, 0);
    }

    private static TimeSpan Ticks(double ticks) => TimeSpan.FromSeconds(ticks / ProtocolLimits.TickRate);
}
