using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>
/// Reads a snapshot incrementally, because decoding needs baselines that only the receiver has: first the player's own state, then each slot. It never throws
/// on malformed bytes; check <see cref="Complete"/> at the end.
/// </summary>
public ref struct SnapshotReader
{
    private BitReader _bits;
    private int _nextSlot;
    private int _left;
    private int _nextFar;

    /// <summary>Reads the header.</summary>
    public SnapshotReader(ReadOnlySpan<byte> message)
    {
        _bits = new BitReader(message);
        if (_bits.Read(8) != (byte)MessageKind.Snapshot)
            _bits.Fail();
        Tick = (uint)_bits.Read(32);
        _left = (int)_bits.Read(8);
        var age = (uint)_bits.Read(SnapshotLimits.AgeBits);
        if (age >= Tick)
            _bits.Fail();
        KnownTick = age == 0 ? 0 : Tick - age;
    }

    /// <summary>The server tick that the snapshot describes.</summary>
    public uint Tick { get; }

    /// <summary>The tick of the baseline for the player's own state; 0 if that state is sent in full.</summary>
    public uint KnownTick { get; }

    /// <summary>Whether the bytes read so far are malformed.</summary>
    public readonly bool Failed => _bits.Failed;

    /// <summary>Whether the whole snapshot was read without a failure.</summary>
    public bool Complete => _left == 0 && _bits.Complete;

    /// <summary>Reads the player's own state, given the snapshot of <see cref="KnownTick"/> as the baseline, or <c>default</c> if that tick is 0.</summary>
    public Snapshot Own(in Snapshot known) => OwnCode.Read(ref _bits, Tick, known);

    /// <summary>Advances to the next updated slot. Returns false at the end and after a failure.</summary>
    /// <param name="slot">The slot index.</param>
    /// <param name="change">The update type, which determines the next call: <see cref="Whole"/>, <see cref="Change"/> or none.</param>
    /// <param name="age">The age of the baseline in ticks. The second baseline of <see cref="EntityChange.GoesOn"/> is twice as old.</param>
    public bool TryNext(out int slot, out EntityChange change, out uint age)
    {
        (slot, change, age) = (0, EntityChange.Vanishes, 0);
        if (_left == 0 || _bits.Failed)
            return false;

        _left--;
        var (skipped, number) = (_bits.Number(), _bits.Number());
        if (skipped >= SnapshotLimits.SlotsMax - _nextSlot || number > (uint)EntityChange.Vanishes)
        {
            _bits.Fail();
            return false;
        }

        slot = _nextSlot + (int)skipped;
        _nextSlot = slot + 1;
        change = (EntityChange)number;
        if (change is EntityChange.GoesOn or EntityChange.Changes)
            age = _bits.Number() + (KnownTick == 0 ? 1 : Tick - KnownTick);
        if (age >= SnapshotLimits.TicksKept || (change == EntityChange.GoesOn ? 2 * age : age) >= Tick)
            _bits.Fail();
        return !_bits.Failed;
    }

    /// <summary>Reads the full state of an entity that appears.</summary>
    public EntityFrame Whole(out EntityTraits traits) => EntityCode.ReadWhole(ref _bits, out traits);

    /// <summary>Reads an entity that is delta-compressed against baselines; see <see cref="EntityCode.WriteChange"/>.</summary>
    public EntityFrame Change(EntityKind kind, in EntityFrame then, in EntityFrame earlier) => EntityCode.ReadChange(ref _bits, kind, then, earlier);

    /// <summary>After the slots, reads the next entry of the far tier. Returns false at the end and after a failure.</summary>
    internal bool TryNextFar(out FarEntry entry)
    {
        var isRead = FarEntry.TryRead(ref _bits, _nextFar, out entry);
        _nextFar = entry.Number + 1;
        return isRead;
    }

    /// <summary>After the far tier, returns the bytes of the <see cref="HeardFrame"/>s.</summary>
    internal ReadOnlySpan<byte> Frames()
    {
        var frames = _bits.TakeRest();
        if (!HeardFrame.AreValid(frames))
            _bits.Fail();
        return frames;
    }
}
