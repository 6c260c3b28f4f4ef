namespace PlanetarySurvival.Contracts.Transport;

/// <summary>Packs labelled datagrams into a <see cref="RelayBundle"/> or more for each receiver, in their order. Not thread-safe.</summary>
internal sealed class RelayBundler
{
    /// <summary>The most bundles that it holds.</summary>
    public const int Capacity = 64;

    // An entry of the greatest length fits too. It stays alone, and so leaves without the bundle's header.
    private const int SlotBytes = RelayBundle.FirstEntryOffset + RelayBundle.BytesMax;

    private readonly byte[] _bytes = new byte[Capacity * SlotBytes];
    private readonly Slot[] _slots = new Slot[Capacity];

    /// <summary>The bundles that wait to be sent.</summary>
    public int Count { get; private set; }

    /// <summary>The datagrams in them.</summary>
    public int Entries { get; private set; }

    /// <summary>Whether <see cref="Clear"/> must come before the next <see cref="Add"/>.</summary>
    public bool IsFull => Count == Capacity;

    /// <summary>Copies a datagram that begins with its <see cref="RelayLabel"/>.</summary>
    public void Add(ReadOnlySpan<byte> labelled, in NetworkAddress to)
    {
        var index = Count - 1;
        while (index >= 0 && _slots[index].To != to)
            index--;
        if (index < 0 || _slots[index].Length + RelayBundle.LengthSize + labelled.Length > RelayBundle.BytesMax)
        {
            index = Count++;
            _slots[index] = new Slot { To = to };
        }

        ref var slot = ref _slots[index];
        slot.Length = RelayBundle.Write(_bytes.AsSpan(index * SlotBytes, SlotBytes), slot.Length, labelled);
        slot.Entries++;
        Entries++;
    }

    /// <summary>The datagram to send for a bundle: the bundle, or its entry if it has only one.</summary>
    public ReadOnlySpan<byte> Datagram(int index, out NetworkAddress to)
    {
        to = _slots[index].To;
        var bundle = _bytes.AsSpan(index * SlotBytes, _slots[index].Length);
        return _slots[index].Entries == 1 ? bundle[RelayBundle.FirstEntryOffset..] : bundle;
    }

    public void Clear()
    {
        Count = 0;
        Entries = 0;
    }

    private struct Slot
    {
        public NetworkAddress To;
        public int Length;
        public int Entries;
    }
}
