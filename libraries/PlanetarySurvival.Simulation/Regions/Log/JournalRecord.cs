namespace PlanetarySurvival.Simulation.Regions;

/// <summary>What an owner wrote of one region's log in one tick, as it stands in its journal. The entries are those that the replica is sent.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Flags   1: a copy of everything begins with this record; 2: a copy is complete with its last entry
///      1     8  Region
///      9     8  Epoch
///     17     8  Number  of the last entry
///     25     4  Count   entries that follow, each a LogEntryKind and its fields
/// </code></remarks>
internal readonly ref struct JournalRecord(
    RegionId region, ulong epoch, ulong number, uint count, bool beginsCopy, bool completesCopy, ReadOnlySpan<byte> entries = default)
{
    public const int HeaderSize = 29;

    private const byte BeginsFlag = 1;
    private const byte CompletesFlag = 2;

    public RegionId Region { get; } = region;

    public ulong Epoch { get; } = epoch;

    public ulong Number { get; } = number;

    public uint Count { get; } = count;

    /// <summary>With this record a copy of everything begins, on top of nothing.</summary>
    public bool BeginsCopy { get; } = beginsCopy;

    /// <summary>With this record a copy that was begun is complete.</summary>
    public bool CompletesCopy { get; } = completesCopy;

    public ReadOnlySpan<byte> Entries { get; } = entries;

    /// <summary>Writes it all; returns the bytes used.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)((BeginsCopy ? BeginsFlag : 0) | (CompletesCopy ? CompletesFlag : 0)));
        writer.Put(Region).Put(Epoch).Put(Number).Put(Count).Bytes(Entries);
        return writer.Length;
    }

    /// <summary>False if it is none. The entries are not looked into.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out JournalRecord record)
    {
        var reader = new WireReader(bytes);
        var flags = reader.Byte();
        record = new JournalRecord(
            reader.Region(), reader.UInt64(), reader.UInt64(), reader.UInt32(), (flags & BeginsFlag) != 0, (flags & CompletesFlag) != 0,
            reader.Bytes(reader.Remaining));
        return !reader.Failed && flags <= (BeginsFlag | CompletesFlag) && record.Count <= record.Number;
    }
}
