namespace PlanetarySurvival.Simulation.Core;

/// <summary>One message of a tick.</summary>
/// <param name="Peer">The peer that it goes to, reliable and in order while the link lasts; null if it goes to a client or into the journal.</param>
/// <param name="Connection">The client's connection; 0 if it goes to a peer, <see cref="Journal"/> if it is a record for the journal.</param>
/// <param name="Delivery">How it travels to a client.</param>
/// <param name="Offset">In <see cref="OutputBuffer.Bytes"/>.</param>
/// <param name="Length">In bytes.</param>
/// <param name="Deadline">
/// The time on the lease clock from which the message must not be sent, because its lease has expired (invariant I1).
/// </param>
public readonly record struct OutputEntry(string? Peer, int Connection, Delivery Delivery, int Offset, int Length, long Deadline)
{
    /// <summary>Stands for the journal where a client's connection would stand.</summary>
    public const int Journal = -1;
}

/// <summary>
/// All that a tick wants to happen outside. The simulation fills it; the tick loop reads the lease clock once more and lets out what is
/// still permitted. Reused from tick to tick, so it allocates only while it grows. Not safe for use by several threads at once.
/// </summary>
public sealed class OutputBuffer
{
    private readonly List<OutputEntry> _entries = new(1024);
    private byte[] _bytes = new byte[256 * 1024];
    private int _used;

    /// <summary>The messages, in order.</summary>
    public IReadOnlyList<OutputEntry> Entries => _entries;

    /// <summary>Rare things that are not messages.</summary>
    public List<SimulationRequest> Requests { get; } = [];

    /// <summary>The bytes of a message.</summary>
    public ReadOnlySpan<byte> Bytes(in OutputEntry entry) => _bytes.AsSpan(entry.Offset, entry.Length);

    /// <summary>Room for a message of at most so many bytes; follow with one of the Commit calls.</summary>
    public Span<byte> Reserve(int sizeMax)
    {
        if (_used + sizeMax > _bytes.Length)
            Array.Resize(ref _bytes, Math.Max(_bytes.Length * 2, _used + sizeMax));
        return _bytes.AsSpan(_used, sizeMax);
    }

    /// <summary>Commits the reserved bytes as a snapshot, the only message that acknowledges anything to a client. It is dropped after the deadline.</summary>
    public void CommitSnapshot(int connection, int length, Deadline deadline) => Commit(null, connection, Delivery.Unreliable, length, deadline);

    /// <summary>
    /// Commits the reserved bytes as a reliable or bulk message to a client. It has no deadline: nothing would repeat it if the lease were renewed, and the
    /// transport's retransmissions can deliver it late anyway.
    /// </summary>
    public void CommitClient(int connection, int length, Delivery delivery) => Commit(null, connection, delivery, length, Deadline.None);

    /// <summary>The reserved room holds a message to a peer.</summary>
    public void CommitPeer(string peer, int length, Deadline deadline) => Commit(peer, 0, Delivery.Reliable, length, deadline);

    /// <summary>The reserved room holds a record for this server's journal.</summary>
    public void CommitJournal(int length) => Commit(null, OutputEntry.Journal, Delivery.Reliable, length, Deadline.None);

    /// <summary>Forgets everything; the tick loop calls it after handing out.</summary>
    public void Clear()
    {
        _entries.Clear();
        Requests.Clear();
        _used = 0;
    }

    private void Commit(string? peer, int connection, Delivery delivery, int length, Deadline deadline)
    {
        _entries.Add(new OutputEntry(peer, connection, delivery, _used, length, deadline.Microseconds));
        _used += length;
    }
}
