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
internal readonly ref struct JournalRecord
{
    public const int HeaderSize = 29;

    private const byte BeginsFlag = 1;
    private const byte CompletesFlag = 2;

    public required RegionId Region { get; init; }

    public required ulong Epoch { get; init; }

    public required ulong Number { get; init; }

    public required uint Count { get; init; }

    /// <summary>With this record a copy of everything begins, on top of nothing.</summary>
    public required bool BeginsCopy { get; init; }

    /// <summary>With this record a copy that was begun is complete.</summary>
    public required bool CompletesCopy { get; init; }

    public ReadOnlySpan<byte> Entries { get; init; }

    /// <summary>Writes it all; returns the bytes used.</summary>
    public int Write(Span<byte> buffer)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)((BeginsCopy ? BeginsFlag : 0) | (CompletesCopy ? CompletesFlag : 0)));
        writer.UInt64(Region.Packed);
        writer.UInt64(Epoch);
        writer.UInt64(Number);
        writer.UInt32(Count);
        writer.Bytes(Entries);
        return writer.Length;
    }

    /// <summary>False if it is none. The entries are not looked into.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out JournalRecord record)
    {
        record = default;
        var reader = new WireReader(bytes);
        var flags = reader.Byte();
        var isRegion = RegionId.TryUnpack(reader.UInt64(), out var region);
        var (epoch, number, count) = (reader.UInt64(), reader.UInt64(), reader.UInt32());
        if (reader.Failed || !isRegion || flags > (BeginsFlag | CompletesFlag) || count > number)
            return false;

        record = new JournalRecord
        {
            Region = region,
            Epoch = epoch,
            Number = number,
            Count = count,
            BeginsCopy = (flags & BeginsFlag) != 0,
            CompletesCopy = (flags & CompletesFlag) != 0,
            Entries = reader.Bytes(reader.Remaining),
        };
        return true;
    }
}
