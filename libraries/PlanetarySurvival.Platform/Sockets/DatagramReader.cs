using System.Net;
using System.Net.Sockets;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Receives from a port, several datagrams with one system call if it <see cref="DatagramPort.IsBatched"/>. For one thread at a time.</summary>
/// <param name="port">The port.</param>
/// <param name="bytesMax">Longer datagrams are cut to this.</param>
public sealed class DatagramReader(DatagramPort port, int bytesMax)
{
    /// <summary>Arrival times are wall-clock times, so this limits the effect of a clock that is set.</summary>
    private const long AgeMicrosecondsMax = 250_000;

    private readonly DatagramBatch? _batch = port.IsBatched ? new DatagramBatch(bytesMax) : null;
    private readonly byte[] _single = new byte[bytesMax];
    private int _count;
    private int _next;

    /// <summary>The sender of the last datagram.</summary>
    public SocketAddress From { get; } = port.NewAddress();

    /// <summary>How long the last datagram has waited to be received; 0 on a port that is not batched.</summary>
    public long AgeMicroseconds { get; private set; }

    /// <summary>Whether all that had arrived at the last system call has been received.</summary>
    public bool IsDrained => _batch is null ? port.IsDrained : _next == _count && _count < DatagramBatch.Capacity;

    /// <summary>
    /// Gets the next datagram, which is valid until the next call. It is empty after an error. False if the port is closed, or if none has arrived and
    /// <paramref name="wait"/> is not set.
    /// </summary>
    public bool TryReceive(bool wait, out ReadOnlySpan<byte> datagram)
    {
        datagram = default;
        if (_batch is null)
        {
            var length = wait || !port.IsDrained ? port.Receive(_single, From) : -1;
            datagram = _single.AsSpan(0, Math.Max(length, 0));
            return length >= 0;
        }

        if (_next == _count && !TryFill(_batch, wait))
            return false;
        if (_count == 0)
            return wait;

        datagram = _batch.Datagram(_next);
        _batch.Address(_next).CopyTo(From.Buffer.Span);
        var now = (DateTime.UtcNow - DateTime.UnixEpoch).Ticks / TimeSpan.TicksPerMicrosecond;
        AgeMicroseconds = Math.Clamp(now - _batch.ArrivalOf(_next++) ?? 0, 0, AgeMicrosecondsMax);
        port.CountReceived(datagram.Length);
        return true;
    }

    private bool TryFill(DatagramBatch batch, bool wait)
    {
        try
        {
            var count = batch.Receive(port.Handle, wait);
            (_next, _count) = (0, Math.Max(count, 0));
            if (count < 0)
                port.CountLost(SocketError.SocketError);
            return true;
        }
        catch (ObjectDisposedException)
        {
            return false;
        }
    }
}
