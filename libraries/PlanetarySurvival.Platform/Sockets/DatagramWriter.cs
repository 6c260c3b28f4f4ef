using System.Net;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// Collects datagrams and sends them with one system call. On a port that is not <see cref="DatagramPort.IsBatched"/> each is sent at once. For one thread at a
/// time.
/// </summary>
/// <param name="port">The port.</param>
/// <param name="bytesMax">The length of the longest datagram.</param>
public sealed class DatagramWriter(DatagramPort port, int bytesMax)
{
    /// <summary>The most datagrams that can wait for <see cref="Flush"/>.</summary>
    public const int Capacity = DatagramBatch.Capacity;

    private readonly DatagramBatch? _batch = port.IsBatched ? new DatagramBatch(bytesMax) : null;

    /// <summary>Datagrams that wait for <see cref="Flush"/>.</summary>
    public int Count { get; private set; }

    /// <summary>Whether <see cref="Flush"/> must come before the next <see cref="Add"/>.</summary>
    public bool IsFull => Count == Capacity;

    /// <summary>Copies a datagram.</summary>
    public void Add(ReadOnlySpan<byte> datagram, SocketAddress to)
    {
        if (_batch is null)
            port.Send(datagram, to);
        else
            _batch.Set(Count++, datagram, to.Buffer.Span[..to.Size]);
    }

    /// <summary>Discards what was added.</summary>
    public void Clear() => Count = 0;

    /// <summary>Sends what was added. A datagram that fails is lost alone. Without <paramref name="wait"/>, a full socket buffer is such a failure.</summary>
    public void Flush(bool wait)
    {
        for (var next = 0; next < Count;)
        {
            var sent = Send(_batch!, next, wait);
            for (var i = 0; i < sent; i++)
                port.CountSent(_batch!.Datagram(next++).Length);
            if (sent >= 0)
                continue;

            port.CountLost(DatagramBatch.LastError);
            next++;
        }

        Clear();
    }

    private int Send(DatagramBatch batch, int first, bool wait)
    {
        try
        {
            return batch.Send(port.Handle, first, Count - first, wait);
        }
        catch (ObjectDisposedException)
        {
            return -1;
        }
    }
}
