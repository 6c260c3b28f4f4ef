namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>
/// Asks a server for <see cref="StructureUpdates"/>, and says which structures the client already has, so that they are not sent again.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind    14
///      1     2  Number  differs from that of the client's recent lists
///      3     2  Count   at most 292
///      5  14*n  Cells   a StructureCell (6), and the digests of its placements (4) and of its states (4)
/// </code></remarks>
internal static class StructuresHeld
{
    public const int CellsMax = 292;
    public const int SizeMax = 5 + CellSize * CellsMax;

    private const int CellSize = StructureCell.Size + 8;

    /// <summary>Writes the message and returns its length.</summary>
    public static int Write(Span<byte> buffer, ushort number, ReadOnlySpan<(StructureCell Cell, StructureDigest Digest)> cells)
    {
        var writer = new WireWriter(buffer);
        writer.Byte((byte)MessageKind.StructuresHeld);
        writer.UInt16(number);
        writer.UInt16((ushort)cells.Length);
        foreach (var (cell, digest) in cells)
        {
            cell.Write(ref writer);
            writer.UInt32(digest.Placements);
            writer.UInt32(digest.States);
        }

        return writer.Length;
    }

    /// <summary>Reads the message into a span of <see cref="CellsMax"/> cells. False if it is malformed or of another kind.</summary>
    public static bool TryRead(
        ReadOnlySpan<byte> bytes, out ushort number, Span<(StructureCell Cell, StructureDigest Digest)> cells, out int count)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        number = reader.UInt16();
        count = reader.UInt16();
        if (count > CellsMax || reader.Remaining != CellSize * count)
            return false;

        for (var i = 0; i < count; i++)
            cells[i] = (StructureCell.Read(ref reader), new StructureDigest(reader.UInt32(), reader.UInt32()));
        return reader.Complete && kind == MessageKind.StructuresHeld;
    }
}

/// <summary>The hashes of a structure's last Placed and State entry, or their sums over a cell. A missing entry counts as 0.</summary>
internal readonly record struct StructureDigest(uint Placements, uint States)
{
    public static StructureDigest operator +(StructureDigest one, StructureDigest other) =>
        new(one.Placements + other.Placements, one.States + other.States);

    /// <summary>FNV-1a, and then MurmurHash3's finaliser. Without that, two doors that swap their states could keep their sum.</summary>
    public static uint Hash(ReadOnlySpan<byte> entry)
    {
        var hash = 0x811c9dc5;
        foreach (var value in entry)
            hash = (hash ^ value) * 0x01000193;
        hash = (hash ^ (hash >> 16)) * 0x85ebca6b;
        hash = (hash ^ (hash >> 13)) * 0xc2b2ae35;
        return hash ^ (hash >> 16);
    }
}
