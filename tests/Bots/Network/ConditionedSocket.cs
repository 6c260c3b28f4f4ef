using System.Net;
using PlanetarySurvival.Client;

namespace PlanetarySurvival.Bots.Network;

/// <summary>
/// A socket behind a network that loses, delays, doubles and reorders. Datagrams move when the client looks for some, 90 times a second; what is due by
/// less than half a tick moves too, so that the delay is right on average.
/// </summary>
/// <param name="socket">The socket of the machine.</param>
/// <param name="conditions">What the network does.</param>
/// <param name="seed">The same seed loses the same.</param>
/// <param name="begunAt">The timestamp from which blackouts are counted: the same for all players.</param>
/// <param name="time">The clock.</param>
public sealed class ConditionedSocket(IDatagramSocket socket, NetworkConditions conditions, int seed, long begunAt, TimeProvider? time = null)
    : IDatagramSocket
{
    private const int DatagramBytesMax = 2048;
    private static readonly TimeSpan HalfTick = TimeSpan.FromSeconds(0.5 / 90);

    private readonly TimeProvider _time = time ?? TimeProvider.System;
    private readonly DelayLine _up = new(conditions, seed);
    private readonly DelayLine _down = new(conditions, seed ^ int.MinValue);

    /// <summary>Datagrams that were lost on purpose, both ways.</summary>
    public long Lost { get; private set; }

    private TimeSpan Now => _time.GetElapsedTime(begunAt);

    /// <inheritdoc/>
    public void Send(ReadOnlySpan<byte> datagram, SocketAddress to)
    {
        Add(_up, datagram, to);
        Forward();
    }

    /// <inheritdoc/>
    public int Receive(Span<byte> buffer)
    {
        Forward();
        Span<byte> bytes = stackalloc byte[DatagramBytesMax];
        while (socket.Receive(bytes) is > 0 and var length)
            Add(_down, bytes[..length], null);
        return _down.Take(buffer, Now + HalfTick, out _);
    }

    /// <inheritdoc/>
    public void Rebind() => socket.Rebind();

    /// <inheritdoc/>
    public void Dispose() => socket.Dispose();

    private void Add(DelayLine line, ReadOnlySpan<byte> datagram, SocketAddress? to)
    {
        if (conditions.Blackout.IsDark(Now, seed) || !line.TryAdd(datagram, to, Now))
            Lost++;
    }

    private void Forward()
    {
        Span<byte> bytes = stackalloc byte[DatagramBytesMax];
        while (_up.Take(bytes, Now + HalfTick, out var to) is > 0 and var length)
            socket.Send(bytes[..length], to!);
    }
}
