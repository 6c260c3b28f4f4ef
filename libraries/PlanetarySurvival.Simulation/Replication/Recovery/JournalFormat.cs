using System.Buffers.Binary;
using System.Numerics;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>
/// The bytes of a journal's file: a beginning that names the format, then frames that each hold one record. A commit marker follows the header
/// and each flushed batch. It is a record without entries at epoch 0, which no owner has, so builds that know no markers ignore it.
/// <see cref="JournalReader"/> decides what bytes that are no frame mean.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     4  Length    of the record, at most RecordBytesMax
///      4     4  Checksum  CRC-32C of length and record
///      8        the record, see JournalRecord
/// </code></remarks>
internal static class JournalFormat
{
    /// <summary>Before each record.</summary>
    public const int FrameHeaderSize = 8;

    /// <summary>Bytes of a <see cref="CommitMarker"/>.</summary>
    public const int CommitMarkerSize = FrameHeaderSize + JournalRecord.HeaderSize;

    /// <summary>A region's log hands out less than 2 MB in a tick; what claims to be longer is none.</summary>
    public const int RecordBytesMax = 4 << 20;

    /// <summary>What every file begins with; another layout has another number.</summary>
    public static ReadOnlySpan<byte> Beginning => "PSJRNL02"u8;

    /// <summary>Fills in the frame's header in front of a record that is in place.</summary>
    /// <param name="frame">Room for the header, then the record.</param>
    public static void Seal(Span<byte> frame)
    {
        BinaryPrimitives.WriteInt32LittleEndian(frame, frame.Length - FrameHeaderSize);
        BinaryPrimitives.WriteUInt32LittleEndian(frame[4..], Checksum(frame));
    }

    /// <summary>Begins to read a file. False if it is none of ours, or was not even begun.</summary>
    public static bool TryBegin(ref ReadOnlySpan<byte> rest)
    {
        if (!rest.StartsWith(Beginning))
            return false;

        rest = rest[Beginning.Length..];
        return true;
    }

    /// <summary>Takes the next record off. False at the end, and at bytes that are no intact frame.</summary>
    public static bool TryNext(scoped ref ReadOnlySpan<byte> rest, out JournalRecord record)
    {
        // The checksum comes last: a search for the next frame asks at every offset.
        record = default;
        if (DeclaredSize(rest) is not { } size || !JournalRecord.TryRead(rest[FrameHeaderSize..size], out record) || !HasChecksum(rest[..size]))
            return false;

        rest = rest[size..];
        return true;
    }

    /// <summary>The size of the frame that begins here, by its length field; null if no frame has that length or the bytes end before it does.</summary>
    public static int? DeclaredSize(ReadOnlySpan<byte> rest) =>
        rest.Length >= FrameHeaderSize && BinaryPrimitives.ReadInt32LittleEndian(rest) is >= JournalRecord.HeaderSize and <= RecordBytesMax and var length &&
        length <= rest.Length - FrameHeaderSize
            ? FrameHeaderSize + length
            : null;

    /// <summary>Whether exactly these bytes were sealed as a frame, whatever its length field says now.</summary>
    public static bool HasChecksum(ReadOnlySpan<byte> frame) =>
        frame.Length >= FrameHeaderSize + JournalRecord.HeaderSize && BinaryPrimitives.ReadUInt32LittleEndian(frame[4..]) == Checksum(frame);

    /// <summary>A frame that says that everything before it was flushed.</summary>
    /// <param name="firstFile">The number of the first file that the writing process created.</param>
    public static byte[] CommitMarker(long firstFile)
    {
        // To a build that knows no markers, each is a complete copy that supersedes the one before, so its retention still deletes old files.
        var frame = new byte[CommitMarkerSize];
        new JournalRecord(new RegionId(0, 0, 0, 0), 0, (ulong)firstFile, 0, beginsCopy: true, completesCopy: true).Write(frame.AsSpan(FrameHeaderSize));
        Seal(frame);
        return frame;
    }

    /// <summary>Whether a record is a <see cref="CommitMarker"/>.</summary>
    public static bool IsCommitMarker(in JournalRecord record) => record is { Epoch: 0, Count: 0 };

    private static uint Checksum(ReadOnlySpan<byte> frame)
    {
        var sum = BitOperations.Crc32C(uint.MaxValue, (uint)(frame.Length - FrameHeaderSize));
        var record = frame[FrameHeaderSize..];
        for (; record.Length >= sizeof(ulong); record = record[sizeof(ulong)..])
            sum = BitOperations.Crc32C(sum, BinaryPrimitives.ReadUInt64LittleEndian(record));
        foreach (var value in record)
            sum = BitOperations.Crc32C(sum, value);
        return ~sum;
    }
}
