using PlanetarySurvival.Client.Connections;
using PlanetarySurvival.Client.Prediction;
using PlanetarySurvival.Client.Views;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Client.Quality;

/// <summary>Measures the link to the acting server, once a second.</summary>
internal sealed class NetworkMeter(InputRing inputs, InputSender sender, PlaybackClock playback)
{
    private static readonly TimeSpan Every = TimeSpan.FromSeconds(1);

    // Of a second's part in what is shown: single ones do not make it jump.
    private const double Weight = 0.3;

    /// <summary>A short stall holds fewer packets back.</summary>
    private const double HeldShareMin = 0.1;

    private TimeSpan _lookedAt;
    private (long In, long Out) _bytes;
    private (long All, long Held) _packets;
    private ServerConnection? _server;
    private (ulong Sent, ulong Received) _incoming;
    private double _lossIn;
    private int _snapshots;
    private int _samples;
    private long _unapplied;

    public NetworkQuality Quality { get; private set; }

    public void CountSnapshot() => _snapshots++;

    /// <summary>Call it after each step.</summary>
    public void Measure(TimeSpan now, ServerConnections connections, ServerConnection? primary)
    {
        _samples++;
        _unapplied += inputs.Unapplied;
        if (primary != _server)
            _incoming = primary?.Incoming ?? default;
        _server = primary;

        var seconds = (now - _lookedAt).TotalSeconds;
        if (seconds < Every.TotalSeconds)
            return;

        var (traffic, status) = (connections.Traffic, primary?.Status ?? ServerStatus.Normal);
        var isBusy = status with { IsLinkLimited = false } != ServerStatus.Normal;

        // The snapshots of a server that skips ticks come late too, but its round trips do not vary.
        var jitter = isBusy && 2 * primary!.Variation < Ticks(playback.Jitter) ? 2 * primary.Variation : Ticks(playback.Jitter);
        Quality = new NetworkQuality(
            primary?.RoundTrip ?? TimeSpan.Zero, jitter, MeasureLossIn(), primary?.LossOut ?? 0,
            (traffic.BytesReceived - _bytes.In) / seconds, (traffic.BytesSent - _bytes.Out) / seconds, Ticks(playback.Delay))
        {
            InputLag = Ticks((double)_unapplied / _samples),
            SnapshotsPerSecond = _snapshots / seconds,
            IsServerBusy = isBusy,
            IsDownloadLimited = status.IsLinkLimited,
            IsUploadLimited = sender.Packets.Held - _packets.Held > HeldShareMin * (sender.Packets.All - _packets.All),
        };
        _lookedAt = now;
        _bytes = (traffic.BytesReceived, traffic.BytesSent);
        _packets = sender.Packets;
        _snapshots = 0;
        _samples = 0;
        _unapplied = 0;
    }

    // By the gaps in the datagrams' sequence numbers, so a snapshot that was never sent is no loss.
    private double MeasureLossIn()
    {
        var (sent, received) = _server?.Incoming ?? default;
        if (sent > _incoming.Sent)
            _lossIn += (1 - (double)(received - _incoming.Received) / (sent - _incoming.Sent) - _lossIn) * Weight;
        _incoming = (sent, received);
        return Math.Clamp(_lossIn, 0, 1);
    }

    private static TimeSpan Ticks(double ticks) => TimeSpan.FromSeconds(ticks / ProtocolLimits.TickRate);
}
