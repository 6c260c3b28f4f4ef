using PlanetarySurvival.Contracts.Congestion;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>What is known of the newest 1024 datagrams that were sent: when, how large, and whether they came.</summary>
internal sealed class SentDatagrams
{
    private const int Size = 1024;
    private readonly Sent[] _ring = new Sent[Size];
    private ulong _judged;

    // Bit i: NewestArrived - i has arrived. Every acknowledgement repeats the last 32, and this spares the ring those reads.
    private ulong _arrived;

    /// <summary>The newest sequence that was sent.</summary>
    public ulong Newest { get; private set; }

    /// <summary>The newest sequence that the other side has.</summary>
    public ulong NewestArrived { get; private set; }

    /// <summary>Remembers the next datagram.</summary>
    public void Add(int bytes, long now) => _ring[++Newest % Size] = new Sent { At = (uint)now, Bytes = (ushort)bytes };

    /// <summary>Notes that one came. True if that is news.</summary>
    public bool TryArrive(ulong sequence, CongestionControl control)
    {
        if (sequence > NewestArrived)
            (_arrived, NewestArrived) = (sequence - NewestArrived < 64 ? _arrived << (int)(sequence - NewestArrived) : 0, sequence);
        if (NewestArrived - sequence < 64)
            _arrived |= 1UL << (int)(NewestArrived - sequence);
        if (Newest - sequence >= Size)
            return true;

        ref var sent = ref _ring[sequence % Size];
        if (sent.Arrived)
            return false;

        sent.Arrived = true;
        control.Arrived(sent.Bytes);
        return true;
    }

    /// <summary>Bit i says that the i + 1st datagram before an arrived one is known to have arrived too.</summary>
    public uint ArrivedBefore(ulong sequence) => NewestArrived - sequence < 63 ? (uint)(_arrived >> (int)(NewestArrived - sequence + 1)) : 0;

    /// <summary>Microseconds since one of the newest was sent; -1 if that is not known any more.</summary>
    public long Age(ulong sequence, long now) => Newest - sequence < Size ? (uint)now - _ring[sequence % Size].At : -1;

    /// <summary>Tells the fate of those that no mask can name any more.</summary>
    public void Settle(CongestionControl control, long now)
    {
        for (; _judged + SealedConnection.MaskBits < NewestArrived; _judged++)
        {
            if (Newest - _judged < Size && _judged > 0)
                control.Settled(now - Age(_judged, now), _ring[_judged % Size].Bytes, _ring[_judged % Size].Arrived);
        }
    }

    private struct Sent
    {
        public uint At;
        public ushort Bytes;
        public bool Arrived;
    }
}
