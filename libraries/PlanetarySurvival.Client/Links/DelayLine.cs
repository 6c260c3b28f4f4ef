using System.Buffers;
using System.Net;

namespace PlanetarySurvival.Client.Links;

/// <summary>Holds the datagrams that are on their way through a <see cref="LinkDirection"/>. Allocates nothing once warm.</summary>
internal sealed class DelayLine(LinkDirection direction)
{
    /// <summary>Datagrams on the way; more are lost.</summary>
    public const int DatagramsMax = 4096;

    private readonly PriorityQueue<Datagram, (long Arrival, long Number)> _onTheWay = new();
    private long _taken;

    public LinkDirection Direction => direction;

    /// <summary>Takes a datagram in. False if it is lost.</summary>
    public bool TryAdd(ReadOnlySpan<byte> datagram, SocketAddress? to, TimeSpan now)
    {
        if (_onTheWay.Count >= DatagramsMax || direction.Send(datagram.Length, now) is not { } arrival)
            return false;

        Enqueue(datagram, to, arrival);
        if (direction.Duplicate(arrival) is { } again)
            Enqueue(datagram, to, again);
        return true;
    }

    /// <summary>Gives out the next datagram that has arrived: its length, or 0 if there is none.</summary>
    public int Take(Span<byte> buffer, TimeSpan now, out SocketAddress? to)
    {
        to = null;
        while (_onTheWay.TryPeek(out var datagram, out var turn) && turn.Arrival <= now.Ticks)
        {
            _onTheWay.Dequeue();
            var fits = datagram.Length <= buffer.Length;
            if (fits)
                datagram.Bytes.AsSpan(0, datagram.Length).CopyTo(buffer);
            ArrayPool<byte>.Shared.Return(datagram.Bytes);
            if (!fits)
                continue;

            to = datagram.To;
            return datagram.Length;
        }

        return 0;
    }

    private void Enqueue(ReadOnlySpan<byte> datagram, SocketAddress? to, TimeSpan arrival)
    {
        var bytes = ArrayPool<byte>.Shared.Rent(datagram.Length);
        datagram.CopyTo(bytes);
        _onTheWay.Enqueue(new Datagram(bytes, datagram.Length, to), (arrival.Ticks, _taken++));
    }

    private readonly record struct Datagram(byte[] Bytes, int Length, SocketAddress? To);
}
