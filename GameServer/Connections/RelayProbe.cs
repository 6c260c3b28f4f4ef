using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Transport;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>Tells a client that has fallen silent from one whose relay has failed. Times are in microseconds.</summary>
internal sealed class RelayProbe(int connection)
{
    private const long Interval = 150_000;
    private const int Size = 5;

    private readonly byte[] _datagram = new byte[Size];
    private long _sentAt;
    private NetworkAddress _client;
    private int _unanswered;

    /// <summary>Whether two probes in a row had no answer.</summary>
    public bool IsRelaySilent => Volatile.Read(ref _unanswered) > 2;

    /// <summary>Takes a datagram if it is the answer to a probe. Any thread may call it.</summary>
    public static bool TryTake(ReadOnlySpan<byte> datagram, in NetworkAddress from, IReadOnlyDictionary<int, ClientConnection> connections)
    {
        if (datagram is not [(byte)DatagramKind.RelayProbe, _, _, _, _] || from.Relay == default)
            return false;

        // The address keeps one client from answering for the relay of another.
        var probe = connections.GetValueOrDefault(BinaryPrimitives.ReadInt32LittleEndian(datagram[1..]))?.Probe;
        if (probe?._client == from)
            Volatile.Write(ref probe._unanswered, 0);
        return true;
    }

    /// <summary>The probe that is to be sent to a client's address now; empty if none is.</summary>
    public ReadOnlySpan<byte> Due(in NetworkAddress client, long silence, long now)
    {
        if (silence < Interval)
            Volatile.Write(ref _unanswered, 0);
        if (client.Relay == default || silence < Interval || now - _sentAt < Interval)
            return default;

        _sentAt = now;
        _client = client;
        Interlocked.Increment(ref _unanswered);
        _datagram[0] = (byte)DatagramKind.RelayProbe;
        BinaryPrimitives.WriteInt32LittleEndian(_datagram.AsSpan(1), connection);
        return _datagram;
    }
}
