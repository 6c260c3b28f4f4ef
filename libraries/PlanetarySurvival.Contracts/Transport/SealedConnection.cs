using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Congestion;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// One end of an encrypted connection after the handshake: turns messages into datagrams and back. It has no clock or socket. The caller passes the time in
/// microseconds, moves the datagrams, and calls <see cref="WriteDue"/> at least once a tick. Not thread-safe. Does not allocate after warm-up.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind          5
///      1     4  Connection    the receiver's connection id
///      5     3  Sequence      the low 24 bits; each side counts its datagrams from 1
///      8     2  Newest        the low 16 bits of the newest sequence received; encrypted from here on
///     10     4  Mask          bit i: Newest - 1 - i was received
///     14     1  Delay         ms since Newest was received; saturates at 255
///     15     n  Frames        see FrameKind
///   15+n    16  Tag
/// </code></remarks>
public sealed class SealedConnection : IDisposable
{
    /// <summary>The number of bytes that a datagram adds to an unreliable message.</summary>
    public const int Overhead = HeaderSize + AnswerSize + 1 + SealKey.TagSize;

    /// <summary>The minimum number of times that a closing end sends its close frame.</summary>
    public const int ClosesMin = 4;

    /// <summary>The interval between close frames in microseconds.</summary>
    public const long CloseMicros = 50_000;

    internal const int MaskBits = 32;
    private const int HeaderSize = 8;
    private const int AnswerSize = 7;
    private const int ClockSize = 3;

    // Sequences and acknowledgements travel in part; whoever is so far ahead of the answers says no more.
    private const ulong UnansweredMax = 32_768;

    // On a full link, bare acknowledgements would take much of the rate. Those of unreliable messages can wait for the next message.
    private const long FullAcknowledgeMicros = 60_000;
    private const long ChallengeMicros = 50_000;
    private const long LingerMicros = 2_000_000;

    private readonly int _bytesMax;
    private readonly SealKey _sealing;
    private readonly SealKey _opening;
    private readonly uint _remote;
    private readonly AddressCookies? _cookies;
    private readonly Guid _nonce;
    private readonly CongestionControl _control;
    private readonly SentDatagrams _sent = new();
    private readonly PieceSender _reliableOut = new(FrameKind.Reliable, TransportLimits.ReliableWindow, TransportLimits.ReliableQueuedMax);
    private readonly PieceSender _bulkOut = new(FrameKind.Bulk, TransportLimits.BulkWindow, TransportLimits.BulkQueuedMax);
    private readonly PieceReceiver _reliableIn;
    private readonly PieceReceiver _bulkIn;
    private readonly byte[] _opened = new byte[TransportLimits.DatagramBytesMax];

    private ReplayWindow _replay;
    private Range _message;
    private ulong _newest;
    private uint _mask;
    private long _newestAt;
    private int _owed;
    private long _owedSince;
    private long _sentAt;
    private bool _owesForFragment;
    private Guid? _pathAnswer;
    private NetworkAddress? _candidate;
    private long _challengedAt;
    private DenyReason? _closing;
    private long _closingSince;
    private long _closedAt;
    private int _closesSent;

    private SealedConnection(SealKey sealing, SealKey opening, uint remote, bool isServer, long now)
    {
        (_sealing, _opening, _remote) = (sealing, opening, remote);

        // What a client sends may have to fit behind a route; its inputs are smaller anyway.
        _bytesMax = isServer ? TransportLimits.DatagramBytesMax : TransportLimits.DatagramBytesMax - RelayRoute.Size;
        _reliableIn = new PieceReceiver(
            TransportLimits.ReliableWindow, isServer ? TransportLimits.ClientMessageBytesMax : TransportLimits.ServerMessageBytesMax);
        _bulkIn = new PieceReceiver(isServer ? 0 : TransportLimits.BulkWindow, TransportLimits.ServerMessageBytesMax);
        _control = new CongestionControl(now);
        HeardAt = AcknowledgedAt = _sentAt = _newestAt = now;
        _challengedAt = now - ChallengeMicros;
    }

    /// <summary>Creates the server's end.</summary>
    /// <param name="keys">The keys; the connection takes ownership.</param>
    /// <param name="remote">The client's connection id.</param>
    /// <param name="address">The client's address.</param>
    /// <param name="cookies">Used to validate a new client address.</param>
    /// <param name="nonce">The server's nonce for this connection.</param>
    /// <param name="now">The time in microseconds.</param>
    public SealedConnection(in ConnectionKeys keys, uint remote, in NetworkAddress address, AddressCookies cookies, Guid nonce, long now)
        : this(keys.ServerToClient, keys.ClientToServer, remote, isServer: true, now) => (Address, _cookies, _nonce) = (address, cookies, nonce);

    /// <summary>Creates the client's end.</summary>
    /// <param name="keys">The keys; the connection takes ownership.</param>
    /// <param name="remote">The server's connection id.</param>
    /// <param name="now">The time in microseconds.</param>
    public SealedConnection(in ConnectionKeys keys, uint remote, long now)
        : this(keys.ClientToServer, keys.ServerToClient, remote, isServer: false, now)
    {
    }

    /// <summary>The client's last validated address.</summary>
    public NetworkAddress Address { get; private set; }

    /// <summary>The time at which the last authentic datagram was received, in microseconds.</summary>
    public long HeardAt { get; private set; }

    /// <summary>The time at which the peer last acknowledged a new datagram, in microseconds.</summary>
    public long AcknowledgedAt { get; private set; }

    /// <summary>A ping is due when nothing was sent for this many microseconds. Shorten it to test a way.</summary>
    public int KeepAliveMicros { get; set; } = TransportLimits.KeepAliveMicros;

    /// <summary>Why the peer closed the connection; null if it has not.</summary>
    public DenyReason? Ended { get; private set; }

    /// <summary>The smoothed round-trip time in microseconds; 0 before the first measurement.</summary>
    public long RoundTripMicros => _control.RoundTripMicros;

    /// <summary>The fraction of recently sent datagrams that were lost.</summary>
    public float LossShare => _control.LossShare;

    /// <summary>The bandwidth that congestion control currently allows, in bytes per second with IP and UDP headers.</summary>
    public int BytesPerSecond => _control.BytesPerSecond;

    /// <summary>The number of queued bulk bytes that the peer has not acknowledged.</summary>
    public int BulkBytesWaiting => _bulkOut.BytesWaiting;

    /// <summary>Whether datagrams carry this end's clock. A client sets it once that is agreed; the other end follows by itself.</summary>
    internal bool SendsClock { get; set; }

    /// <summary>It paces the streams. The caller must keep its unreliable messages within the rate.</summary>
    internal CongestionControl Control => _control;

    /// <summary>The datagrams that the peer has sent, as far as is known, and how many of them have come.</summary>
    internal (ulong Sent, ulong Received) Incoming => (_replay.Newest, _replay.Count);

    /// <summary>Reads the receiver's connection id from a datagram. Returns false if its kind or length is not that of an encrypted datagram.</summary>
    public static bool TryReadAddressee(ReadOnlySpan<byte> datagram, out uint connection)
    {
        var isOne = datagram.Length is >= HeaderSize + AnswerSize + SealKey.TagSize and <= TransportLimits.DatagramBytesMax &&
            datagram[0] == (byte)DatagramKind.Sealed;
        connection = isOne ? BinaryPrimitives.ReadUInt32LittleEndian(datagram[1..]) : 0;
        return isOne;
    }

    /// <summary>
    /// Queues a reliable or bulk message of 1 to 65,536 bytes; anything else throws. Returns false if the send queue is full, in which case the caller must
    /// treat the connection as lost.
    /// </summary>
    public bool TrySend(ReadOnlySpan<byte> message, Delivery delivery)
    {
        if (message.IsEmpty || message.Length > TransportLimits.ServerMessageBytesMax || delivery == Delivery.Unreliable)
        {
            throw new ArgumentException(
                $"Cannot queue {message.Length} bytes as {delivery}: expected Reliable or Bulk, and 1 to {TransportLimits.ServerMessageBytesMax} bytes.",
                nameof(message));
        }

        return (delivery == Delivery.Bulk ? _bulkOut : _reliableOut).TryAdd(message);
    }

    /// <summary>
    /// Writes a datagram with an unreliable message of 1 to 1200 bytes and any pending frames that fit; other sizes throw. Returns its length, or 0 if the
    /// connection is closing or too many datagrams are unacknowledged.
    /// </summary>
    public int Write(ReadOnlySpan<byte> message, Span<byte> datagram, long now)
    {
        if (message.IsEmpty || message.Length > ProtocolLimits.DatagramBytesMax)
            throw new ArgumentException($"Unreliable messages have 1 to {ProtocolLimits.DatagramBytesMax} bytes, not {message.Length}.", nameof(message));

        _control.Pass(now);
        return _closing is null && CanSend ? Seal(message, datagram, now) : 0;
    }

    /// <summary>Writes the next due datagram without an unreliable message, and returns its length. Call it until it returns 0.</summary>
    public int WriteDue(Span<byte> datagram, long now)
    {
        _control.Pass(now);
        if (_closing is { } reason)
            return WriteClosed(reason, datagram, now);

        var timeout = _control.TimeoutMicros;
        var patience = _control.HasRoom || _owesForFragment ? TransportLimits.AcknowledgeMicros : FullAcknowledgeMicros;
        var isDue = _pathAnswer is not null || now - _sentAt >= KeepAliveMicros ||
            _owed >= TransportLimits.AcknowledgeDatagrams || (_owed > 0 && now - _owedSince >= patience) ||
            (_control.HasRoomForReliable && _reliableOut.IsDue(now, timeout)) || (_control.HasRoomForBulk && _bulkOut.IsDue(now, timeout));
        return isDue && CanSend ? Seal(default, datagram, now) : 0;
    }

    /// <summary>
    /// Writes a path challenge for a client address that is not validated yet. Returns its length, or 0 if there is no such address or no challenge is due.
    /// </summary>
    public int WriteChallenge(Span<byte> datagram, long now, out NetworkAddress to)
    {
        to = _candidate.GetValueOrDefault();
        if (_candidate is null || now - _challengedAt < ChallengeMicros || _closing is not null || !CanSend)
            return 0;

        // Everything else still goes to the old address.
        _control.IgnoreLoss();
        _challengedAt = now;
        var writer = Begin(datagram, now);
        writer.Byte((byte)FrameKind.PathChallenge);
        writer.Guid(_cookies!.Create(to, _nonce, now));
        return Finish(datagram, writer.Length, now);
    }

    /// <summary>Processes a datagram of this connection. <see cref="TryTake"/> returns the messages in it.</summary>
    /// <param name="datagram">The datagram as received.</param>
    /// <param name="from">The sender's address; a client may pass <c>default</c>.</param>
    /// <param name="now">The time in microseconds.</param>
    public DatagramFate Receive(ReadOnlySpan<byte> datagram, in NetworkAddress from, long now)
    {
        _message = default;
        if (!TryReadAddressee(datagram, out _))
            return DatagramFate.Malformed;

        var sequence = Complete(BinaryPrimitives.ReadUInt32LittleEndian(datagram[4..]) >> 8);
        if (!_replay.IsNew(sequence))
            return DatagramFate.Repeated;

        Span<byte> nonce = stackalloc byte[SealKey.NonceSize];
        WriteNonce(nonce, sequence);
        var opened = _opened.AsSpan(0, datagram.Length - HeaderSize - SealKey.TagSize);
        if (!_opening.TryOpen(nonce, datagram[HeaderSize..^SealKey.TagSize], datagram[^SealKey.TagSize..], opened, datagram[..HeaderSize]))
            return DatagramFate.Forged;

        _replay.Add(sequence);
        HeardAt = now;
        if (_closing is not null)
        {
            // It does not know yet: it is told again, a little later, wherever it is. That is less than it sends.
            _closesSent = Math.Min(_closesSent, ClosesMin - 1);
            if (sequence == _replay.Newest)
                Address = from;
            return DatagramFate.Taken;
        }

        var hasClock = opened[AnswerSize..] is [(byte)FrameKind.Clock, _, _, ..];
        var first = AnswerSize + (hasClock ? ClockSize : 0);

        // Looked at in full before anything of it counts: what is refused is not acknowledged, and comes again.
        if (Read(opened, first, from, now, act: false) is not DatagramFate.Taken and var refused)
            return refused;

        SendsClock |= hasClock;
        Acknowledge(opened, hasClock ? BinaryPrimitives.ReadUInt16LittleEndian(opened[(AnswerSize + 1)..]) : null, now);
        Note(sequence, now, elicits: opened.Length > first);
        NoteAddress(sequence, from);
        return Read(opened, first, from, now, act: true);
    }

    /// <summary>
    /// Returns the next complete message, or false if there is none. The span is valid until the next call of this method or <see cref="Receive"/>.
    /// </summary>
    public bool TryTake(out ReadOnlySpan<byte> message, out Delivery delivery)
    {
        delivery = Delivery.Reliable;
        if (_reliableIn.TryTake(out message))
        {
            if (DownlinkHint.TryRead(message, out var hint))
                _control.StartAt(hint.BytesPerSecond);
            return true;
        }

        delivery = Delivery.Bulk;
        if (_bulkIn.TryTake(out message))
            return true;

        delivery = Delivery.Unreliable;
        message = _opened.AsSpan(_message);
        _message = default;
        return !message.IsEmpty;
    }

    /// <summary>Whether the peer sent a message above the size limit.</summary>
    public bool IsBroken => _reliableIn.IsBroken || _bulkIn.IsBroken;

    /// <summary>Closes the connection. From then on it sends only close frames; keep it until <see cref="HasLingered"/> is true.</summary>
    public void Close(DenyReason reason, long now)
    {
        if (_closing is null)
            (_closing, _closingSince, _closedAt) = (reason, now, now - CloseMicros);
    }

    /// <summary>Whether <see cref="Close"/> was called on this end.</summary>
    public bool IsClosing => _closing is not null;

    /// <summary>Whether the linger time of 2 s has passed since <see cref="Close"/>, so that the peer has had time to receive a close frame.</summary>
    public bool HasLingered(long now) => _closing is not null && now - _closingSince > LingerMicros;

    /// <inheritdoc/>
    public void Dispose()
    {
        _sealing.Dispose();
        _opening.Dispose();
    }

    private bool CanSend => _sent.Newest - _sent.NewestArrived < UnansweredMax;

    private int WriteClosed(DenyReason reason, Span<byte> datagram, long now)
    {
        if (_closesSent >= ClosesMin || now - _closedAt < CloseMicros)
            return 0;

        _closesSent++;
        _closedAt = now;
        var writer = Begin(datagram, now);
        writer.Byte((byte)FrameKind.Closed);
        writer.Byte((byte)reason);
        return Finish(datagram, writer.Length, now);
    }

    private int Seal(ReadOnlySpan<byte> message, Span<byte> datagram, long now)
    {
        var isSilent = now - _sentAt >= KeepAliveMicros;
        var writer = Begin(datagram, now);
        if (SendsClock && Room(writer, message) >= ClockSize)
        {
            writer.Byte((byte)FrameKind.Clock);
            writer.UInt16((ushort)(now / 1000));
        }

        if (_pathAnswer is { } answer && Room(writer, message) > 17)
        {
            writer.Byte((byte)FrameKind.PathAnswer);
            writer.Guid(answer);
            _pathAnswer = null;
        }

        var (sequence, timeout) = (_sent.Newest + 1, _control.TimeoutMicros);
        if (_control.HasRoomForReliable)
            _reliableOut.Write(ref writer, Room(writer, message), sequence, now, timeout);
        if (_control.HasRoomForBulk)
            _bulkOut.Write(ref writer, Room(writer, message), sequence, now, timeout);

        if (!message.IsEmpty)
        {
            writer.Byte((byte)FrameKind.Message);
            writer.Bytes(message);
        }
        else if (isSilent)
        {
            writer.Byte((byte)FrameKind.Ping);
        }

        return Finish(datagram, writer.Length, now, message.Length);
    }

    private int Room(in WireWriter writer, ReadOnlySpan<byte> message) =>
        _bytesMax - SealKey.TagSize - writer.Length - (message.IsEmpty ? 0 : message.Length + 1);

    private WireWriter Begin(Span<byte> datagram, long now)
    {
        var writer = new WireWriter(datagram);
        writer.Byte((byte)DatagramKind.Sealed);
        writer.UInt32(_remote);
        var sequence = (uint)(_sent.Newest + 1);
        writer.UInt16((ushort)sequence);
        writer.Byte((byte)(sequence >> 16));
        writer.UInt16((ushort)_newest);
        writer.UInt32(_mask);
        writer.Byte((byte)Math.Min((now - _newestAt) / 1000, 255));
        return writer;
    }

    private int Finish(Span<byte> datagram, int length, long now, int messageBytes = 0)
    {
        Span<byte> nonce = stackalloc byte[SealKey.NonceSize];
        WriteNonce(nonce, _sent.Newest + 1);
        var text = datagram[HeaderSize..length];
        var hasFrames = text[AnswerSize..] is not ([] or [(byte)FrameKind.Clock, _, _]);
        _sealing.Seal(nonce, text, text, datagram.Slice(length, SealKey.TagSize), datagram[..HeaderSize]);
        length += SealKey.TagSize;
        var bytes = length + CongestionControl.HeaderBytes;
        _sent.Add(bytes, now);
        _control.Sent(bytes, streamBytes: messageBytes == 0 ? bytes : length - Overhead - messageBytes, awaitsAcknowledgement: hasFrames);
        _sentAt = now;
        _owed = 0;
        _owesForFragment = false;
        return length;
    }

    // Checks every frame, or acts on them. Both ways run the same lines, so that they cannot differ.
    private DatagramFate Read(ReadOnlySpan<byte> opened, int first, in NetworkAddress from, long now, bool act)
    {
        var reader = new WireReader(opened[first..]);
        while (!reader.Complete)
        {
            var kind = (FrameKind)reader.Byte();
            switch (kind)
            {
                case FrameKind.Message:
                    var length = reader.Remaining;
                    if (reader.Bytes(length).Length is 0 or > ProtocolLimits.DatagramBytesMax)
                        return DatagramFate.Malformed;
                    if (act)
                        _message = (opened.Length - length)..opened.Length;
                    break;
                case FrameKind.Reliable or FrameKind.Bulk:
                    var piece = Piece.Read(ref reader);
                    var stream = kind == FrameKind.Reliable ? _reliableIn : _bulkIn;
                    if (reader.Failed)
                        return DatagramFate.Malformed;
                    if (!stream.Accepts(piece))
                        return DatagramFate.BeyondWindow;
                    if (act)
                        stream.Add(piece);
                    _owesForFragment |= act;
                    break;
                case FrameKind.Ping:
                    break;
                case FrameKind.PathChallenge:
                    var challenge = reader.Guid();
                    if (act)
                        _pathAnswer = challenge;
                    break;
                case FrameKind.PathAnswer:
                    var answer = reader.Guid();
                    if (act && _candidate == from && _cookies!.Check(answer, from, _nonce, now))
                        (Address, _candidate) = (from, null);
                    break;
                case FrameKind.Closed:
                    var reason = (DenyReason)reader.Byte();
                    if (act)
                        Ended = reason;
                    break;
                default:
                    return DatagramFate.Malformed;
            }

            if (reader.Failed)
                return DatagramFate.Malformed;
        }

        return DatagramFate.Taken;
    }

    private void Acknowledge(ReadOnlySpan<byte> opened, ushort? clock, long now)
    {
        var newest = (_sent.Newest & ~0xfffful) | BinaryPrimitives.ReadUInt16LittleEndian(opened);
        if (newest > _sent.Newest)
            newest -= 0x1_0000;

        // Nothing was acknowledged yet, or something that was never sent.
        if (newest == 0 || newest > _sent.Newest)
            return;

        var isNews = newest > _sent.NewestArrived;
        AcknowledgedAt = isNews ? now : AcknowledgedAt;
        Acknowledge(newest);
        var mask = BinaryPrimitives.ReadUInt32LittleEndian(opened[2..]) & ~_sent.ArrivedBefore(newest);
        for (var sequence = newest - 1; mask != 0 && sequence != 0; sequence--, mask >>= 1)
        {
            if ((mask & 1) != 0)
                Acknowledge(sequence);
        }

        if (newest == _sent.NewestArrived && opened[6] < 255 && _sent.Age(newest, now) is >= 0 and var age)
            _control.Measured(now - age, age - opened[6] * 1000L, isFirst: isNews, arrivedAt: (ushort?)(clock - opened[6]));
        _sent.Settle(_control, now);
    }

    private void Acknowledge(ulong sequence)
    {
        if (!_sent.TryArrive(sequence, _control))
            return;

        _reliableOut.Acknowledge(sequence);
        _bulkOut.Acknowledge(sequence);
    }

    private void Note(ulong sequence, long now, bool elicits)
    {
        if (sequence > _newest)
        {
            var ahead = sequence - _newest;
            _mask = _newest == 0 || ahead > MaskBits ? 0 : (uint)(((ulong)_mask << 1 | 1) << (int)(ahead - 1));
            (_newest, _newestAt) = (sequence, now);
        }
        else if (_newest - sequence is > 0 and <= MaskBits and var behind)
        {
            _mask |= 1u << (int)(behind - 1);
        }

        if (elicits && _owed++ == 0)
            _owedSince = now;
    }

    // Only the newest datagram says where the client is: an older one that comes late says where it was.
    private void NoteAddress(ulong sequence, in NetworkAddress from)
    {
        if (_cookies is null || sequence != _newest)
            return;

        _candidate = from == Address ? null : from;
    }

    // The one with these low bits that is nearest to what is expected next.
    private ulong Complete(uint low)
    {
        var expected = _replay.Newest + 1;
        var sequence = (expected & ~0xff_fffful) | low;
        if (sequence + 0x80_0000 < expected)
            return sequence + 0x100_0000;

        return sequence > expected + 0x80_0000 && sequence >= 0x100_0000 ? sequence - 0x100_0000 : sequence;
    }

    private static void WriteNonce(Span<byte> nonce, ulong sequence)
    {
        nonce.Clear();
        BinaryPrimitives.WriteUInt64LittleEndian(nonce[4..], sequence);
    }
}
