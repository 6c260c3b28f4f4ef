using System.Numerics;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>The receiving end of a stream: keeps pieces that came early and gives whole messages, once and in order.</summary>
internal sealed class PieceReceiver(int window, int messageBytesMax)
{
    private ushort[] _lengths = [];
    private byte[] _bytes = [];
    private byte[] _message = [];
    private int _messageLength;
    private int _held;
    private uint _next;

    /// <summary>Whether a message was longer than is allowed; nothing more comes then.</summary>
    public bool IsBroken { get; private set; }

    /// <summary>Whether there is room for the piece, or it came before.</summary>
    public bool Accepts(in Piece piece) => Ahead(piece) < window;

    /// <summary>Takes a piece that is accepted.</summary>
    public void Add(in Piece piece)
    {
        var ahead = Ahead(piece);
        if (ahead < 0)
            return;

        Grow(ahead + 1);
        var number = _next + (uint)ahead;
        ref var length = ref _lengths[Slot(number)];
        if (length != 0)
            return;

        _held++;
        length = (ushort)(piece.Content.Length << 1 | (piece.More ? 1 : 0));
        piece.Content.CopyTo(_bytes.AsSpan(Slot(number) * TransportLimits.PieceBytesMax));
    }

    /// <summary>Takes the next whole message; valid until the next piece is added.</summary>
    public bool TryTake(out ReadOnlySpan<byte> message)
    {
        message = default;
        while (_held > 0 && !IsBroken && _lengths[Slot(_next)] is not 0 and var length)
        {
            var content = _bytes.AsSpan(Slot(_next) * TransportLimits.PieceBytesMax, length >> 1);
            var more = (length & 1) != 0;
            _lengths[Slot(_next++)] = 0;
            _held--;
            if (!more && _messageLength == 0)
            {
                message = content;
                return true;
            }

            if (!Append(content))
                return false;
            if (more)
                continue;

            message = _message.AsSpan(0, _messageLength);
            _messageLength = 0;
            return true;
        }

        return false;
    }

    private bool Append(ReadOnlySpan<byte> content)
    {
        var length = _messageLength + content.Length;
        IsBroken = length > messageBytesMax;
        if (IsBroken)
            return false;

        if (length > _message.Length)
            Array.Resize(ref _message, (int)BitOperations.RoundUpToPowerOf2((uint)length));
        content.CopyTo(_message.AsSpan(_messageLength));
        _messageLength = length;
        return true;
    }

    // Sixteen bits travel; the window is far smaller.
    private int Ahead(in Piece piece) => (short)(piece.Number - (ushort)_next);

    private int Slot(uint number) => (int)(number & (uint)(_lengths.Length - 1));

    private void Grow(int count)
    {
        if (count <= _lengths.Length)
            return;

        var (lengths, bytes) = (_lengths, _bytes);
        _lengths = new ushort[BitOperations.RoundUpToPowerOf2((uint)count)];
        _bytes = new byte[_lengths.Length * TransportLimits.PieceBytesMax];
        for (var i = 0u; i < lengths.Length; i++)
        {
            var slot = (int)((_next + i) & (uint)(lengths.Length - 1));
            _lengths[Slot(_next + i)] = lengths[slot];
            bytes.AsSpan(slot * TransportLimits.PieceBytesMax, lengths[slot] >> 1).CopyTo(_bytes.AsSpan(Slot(_next + i) * TransportLimits.PieceBytesMax));
        }
    }
}
