using System.Net;

namespace PlanetarySurvival.Client.Links;

/// <summary>
/// A socket behind a simulated link. Datagrams move when the client looks for some, usually 90 times a second; what is due by less than
/// half a tick moves too, so that the delay is right on average.
/// </summary>
/// <param name="socket">The socket of the machine.</param>
/// <param name="conditions">What the link does at first.</param>
/// <param name="seed">The same seed loses the same.</param>
/// <param name="begunAt">The timestamp from which blackouts are counted: the same for all players.</param>
/// <param name="time">The clock.</param>
internal sealed class ConditionedSocket(
    IDatagramSocket socket, NetworkConditions conditions, int seed, long begunAt, TimeProvider? time = null) : IDatagramSocket
{
    private const int DatagramBytesMax = 2048;
    private static readonly TimeSpan HalfTick = TimeSpan.FromSeconds(0.5 / 90);

    private readonly TimeProvider _time = time ?? TimeProvider.System;
    private readonly DelayLine _up = new(new LinkDirection(conditions, isUp: true, seed));
    private readonly DelayLine _down = new(new LinkDirection(conditions, isUp: false, seed));
    private long _route;

    /// <summary>Set it on the thread that steps the client.</summary>
    public NetworkConditions Conditions
    {
        get => _up.Direction.Conditions;
        set => _up.Direction.Conditions = _down.Direction.Conditions = value;
    }

    private TimeSpan Now => _time.GetElapsedTime(begunAt);

    /// <inheritdoc/>
    public void Send(ReadOnlySpan<byte> datagram, SocketAddress to)
    {
        _up.TryAdd(datagram, to, Now);
        Forward();
    }

    /// <inheritdoc/>
    public int Receive(Span<byte> buffer)
    {
        Forward();
        Span<byte> bytes = stackalloc byte[DatagramBytesMax];
        while (socket.Receive(bytes) is > 0 and var length)
            _down.TryAdd(bytes[..length], null, Now);
        return _down.Take(buffer, Now + HalfTick, out _);
    }

    /// <inheritdoc/>
    public void Rebind() => socket.Rebind();

    /// <inheritdoc/>
    public void Dispose() => socket.Dispose();

    private void Forward()
    {
        if (Conditions.PathChange is { ChangesAddress: true } changes && changes.NumberAt(Now) is var route && route != _route)
        {
            _route = route;
            socket.Rebind();
        }

        Span<byte> bytes = stackalloc byte[DatagramBytesMax];
        while (_up.Take(bytes, Now + HalfTick, out var to) is > 0 and var length)
            socket.Send(bytes[..length], to!);
    }
}
