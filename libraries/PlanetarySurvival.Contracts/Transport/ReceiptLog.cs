using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.Contracts.Congestion;

/// <summary>
/// Feeds a <see cref="CongestionControl"/> on a transport that does not acknowledge unreliable messages, such as LiteNetLib. Each of
/// them has a rising number, and the other side names the numbers that it has in messages of its own. Not thread-safe.
/// </summary>
internal sealed class ReceiptLog(long now)
{
    private const int OpenMax = 1024;

    /// <summary>A sender that has paused for so long is on standby, and gets no receipt for its last messages.</summary>
    private const long PauseMicros = 500_000;

    private readonly Queue<(uint Number, long SentAt, int Bytes)> _open = new();
    private long _sentAt = now;
    private int _streamBytes;

    public CongestionControl Control { get; } = new(now);

    /// <inheritdoc cref="CongestionControl.Pass"/>
    public void Pass(long now)
    {
        if (now - _sentAt > PauseMicros)
        {
            _open.Clear();
            Control.StopWaiting();
        }

        Control.Pass(now);
    }

    /// <summary>An unreliable message leaves.</summary>
    public void Sent(uint number, int bytes, long now)
    {
        Pass(now);
        if (_open.Count == OpenMax)
            _open.Dequeue();
        _open.Enqueue((number, now, bytes + _streamBytes));
        _sentAt = now;
        _streamBytes = 0;
        Control.Sent(bytes, streamBytes: 0, awaitsAcknowledgement: true);
    }

    /// <summary>A server's message leaves. Snapshots are numbered by their ticks.</summary>
    public void SentToClient(ReadOnlySpan<byte> message, Delivery delivery, long now)
    {
        var bytes = message.Length + SealedConnection.Overhead + CongestionControl.HeaderBytes;
        if (delivery == Delivery.Unreliable)
            Sent(new SnapshotReader(message).Tick, bytes, now);
        else
            SentStream(bytes);
    }

    /// <summary>A client's message has come. Both kinds of input begin with the snapshots that it has.</summary>
    public void ReceivedFromClient(ReadOnlySpan<byte> message, long now)
    {
        var reader = new WireReader(message);
        var (kind, seen) = ((MessageKind)reader.Byte(), new SnapshotsSeen(reader.UInt32(), reader.UInt32()));
        if (kind is MessageKind.Input or MessageKind.InputRun && !reader.Failed)
            Received(seen, now);
        else if (DownlinkHint.TryRead(message, out var hint))
            Control.StartAt(hint.BytesPerSecond);
    }

    /// <summary>
    /// Reliable or bulk data leaves. It passes the same queue, so it counts as delivered with the next unreliable message.
    /// </summary>
    public void SentStream(int bytes)
    {
        _streamBytes = _open.Count == 0 ? 0 : _streamBytes + bytes;
        Control.Sent(bytes, bytes, awaitsAcknowledgement: false);
    }

    /// <summary>The other side has these numbers, and may say when the newest came by its own clock.</summary>
    public void Received(SnapshotsSeen numbers, long now, ushort? arrivedAt = null)
    {
        while (_open.TryPeek(out var sent) && sent.Number <= numbers.Tick)
        {
            _open.Dequeue();
            var hasArrived = numbers.Contains(sent.Number) || numbers.Tick - sent.Number > 32;
            if (hasArrived)
                Control.Arrived(sent.Bytes);
            Control.Settled(sent.SentAt, sent.Bytes, hasArrived);
            if (sent.Number == numbers.Tick)
                Control.Measured(sent.SentAt, now - sent.SentAt, isFirst: true, arrivedAt);
        }
    }
}
