using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.GameServer.Connections;

/// <summary>What one tick has for its clients, copied by the tick thread and sent by another. Used again and again.</summary>
internal sealed class ClientBatch
{
    private readonly List<Entry> _entries = new(1024);
    private byte[] _bytes = new byte[256 * 1024];
    private int _used;

    /// <summary>In order.</summary>
    public ReadOnlySpan<Entry> Entries => CollectionsMarshal.AsSpan(_entries);

    /// <summary>In clock microseconds.</summary>
    public long HandedOverAt { get; set; }

    public ReadOnlySpan<byte> Bytes(in Entry entry) => _bytes.AsSpan(entry.Offset, entry.Length);

    public void Add(ClientConnection connection, ReadOnlySpan<byte> message, Delivery delivery, long deadline)
    {
        if (_used + message.Length > _bytes.Length)
            Array.Resize(ref _bytes, Math.Max(_bytes.Length * 2, _used + message.Length));
        message.CopyTo(_bytes.AsSpan(_used));
        _entries.Add(new Entry(connection, delivery, _used, message.Length, deadline, null));
        _used += message.Length;
    }

    /// <summary>A <see cref="DisconnectClient"/> or an <see cref="OfferStandby"/>.</summary>
    public void Add(ClientConnection connection, SimulationRequest request) =>
        _entries.Add(new Entry(connection, Delivery.Reliable, 0, 0, long.MaxValue, request));

    public void Clear()
    {
        _entries.Clear();
        _used = 0;
    }

    /// <summary>A message, or a request.</summary>
    public readonly record struct Entry(ClientConnection Connection, Delivery Delivery, int Offset, int Length, long Deadline, SimulationRequest? Request);
}
