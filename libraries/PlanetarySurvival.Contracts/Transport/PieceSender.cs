using System.Numerics;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>The sending end of a stream: cuts messages into pieces and sends each again until it is acknowledged.</summary>
/// <remarks>Rings that grow to the next power of two when needed and stay: a quiet stream holds nothing, a warm one allocates nothing.</remarks>
internal sealed class PieceSender(FrameKind kind, int window, int queuedMax)
{
    // A path that is down is not asked more than every eight time-outs.
    private const int DoublingsMax = 3;

    private Sent[] _pieces = [];
    private byte[] _bytes = [];
    private uint _first;
    private uint _next;
    private uint _end;

    /// <summary>Bytes that are not acknowledged yet.</summary>
    public int BytesWaiting { get; private set; }

    /// <summary>Queues a message. False if too much waits already: nothing of it is queued then.</summary>
    public bool TryAdd(ReadOnlySpan<byte> message)
    {
        var count = (message.Length + TransportLimits.PieceBytesMax - 1) / TransportLimits.PieceBytesMax;
        if ((int)(_end - _first) + count > queuedMax)
            return false;

        Grow((int)(_end - _first) + count);
        BytesWaiting += message.Length;
        while (!message.IsEmpty)
        {
            var length = Math.Min(message.Length, TransportLimits.PieceBytesMax);
            message[..length].CopyTo(Bytes(_end));
            message = message[length..];
            _pieces[Slot(_end++)] = new Sent { Length = (ushort)length, More = !message.IsEmpty };
        }

        return true;
    }

    /// <summary>Whether a piece waits to be sent for the first time or again.</summary>
    public bool IsDue(long now, long timeout)
    {
        if (_first == _end)
            return false;

        return CanSendNew || FindLost(now, timeout) != _next;
    }

    /// <summary>Writes as many pieces as fit, the oldest lost ones first.</summary>
    public void Write(ref WireWriter writer, int room, ulong sequence, long now, long timeout)
    {
        while (_first != _end)
        {
            var number = FindLost(now, timeout);
            if (number == _next && !CanSendNew)
                break;

            ref var piece = ref _pieces[Slot(number)];
            room -= Piece.HeaderSize + piece.Length;
            if (room < 0)
                break;

            writer.Byte((byte)kind);
            new Piece((ushort)number, piece.More, Bytes(number)[..piece.Length]).Write(ref writer);
            piece.Tries = (byte)Math.Min(piece.Tries + 1, DoublingsMax + 1);
            (piece.SentIn, piece.SentAt) = (sequence, now);
            if (number == _next)
                _next++;
        }
    }

    /// <summary>The datagram with this sequence came.</summary>
    public void Acknowledge(ulong sequence)
    {
        for (var number = _first; number != _next; number++)
        {
            ref var piece = ref _pieces[Slot(number)];
            if (piece.SentIn != sequence || piece.Acknowledged)
                continue;

            piece.Acknowledged = true;
            BytesWaiting -= piece.Length;
        }

        while (_first != _next && _pieces[Slot(_first)].Acknowledged)
            _first++;
    }

    private bool CanSendNew => _next != _end && _next - _first < window;

    private uint FindLost(long now, long timeout)
    {
        var number = _first;
        for (; number != _next; number++)
        {
            ref readonly var piece = ref _pieces[Slot(number)];
            if (!piece.Acknowledged && now - piece.SentAt >= timeout << (piece.Tries - 1))
                break;
        }

        return number;
    }

    private int Slot(uint number) => (int)(number & (uint)(_pieces.Length - 1));

    private Span<byte> Bytes(uint number) => _bytes.AsSpan(Slot(number) * TransportLimits.PieceBytesMax, TransportLimits.PieceBytesMax);

    private void Grow(int count)
    {
        if (count <= _pieces.Length)
            return;

        var (pieces, bytes) = (_pieces, _bytes);
        _pieces = new Sent[BitOperations.RoundUpToPowerOf2((uint)count)];
        _bytes = new byte[_pieces.Length * TransportLimits.PieceBytesMax];
        for (var number = _first; number != _end; number++)
        {
            var slot = (int)(number & (uint)(pieces.Length - 1));
            _pieces[Slot(number)] = pieces[slot];
            bytes.AsSpan(slot * TransportLimits.PieceBytesMax, pieces[slot].Length).CopyTo(Bytes(number));
        }
    }

    private struct Sent
    {
        public long SentAt;
        public ulong SentIn;
        public ushort Length;
        public byte Tries;
        public bool More;
        public bool Acknowledged;
    }
}
