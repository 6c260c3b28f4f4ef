using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;

namespace PlanetarySurvival.Contracts.Protocol;

/// <summary>The structures that have appeared, changed or gone near a client with <see cref="ProtocolExtensions.Structures"/>.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind     32
///      1     2  Number   of the StructuresHeld that the entries build on
///      3     n  Entries  one or more StructureEntry
/// </code></remarks>
internal static class StructureUpdates
{
    public const int HeaderSize = 3;

    public static void WriteHeader(ref WireWriter writer, ushort number)
    {
        writer.Byte((byte)MessageKind.StructureUpdates);
        writer.UInt16(number);
    }

    /// <summary>Checks the whole message, and returns its entries. False if it is malformed or of another kind.</summary>
    public static bool TryRead(ReadOnlySpan<byte> bytes, out ushort number, out ReadOnlySpan<byte> entries)
    {
        var reader = new WireReader(bytes);
        var kind = (MessageKind)reader.Byte();
        number = reader.UInt16();
        entries = bytes[^reader.Remaining..];
        do
        {
            StructureEntry.Read(ref reader);
        }
        while (reader is { Remaining: > 0, Failed: false });

        return reader.Complete && kind == MessageKind.StructureUpdates;
    }
}

/// <summary>What a <see cref="StructureEntry"/> says. The values are sent, so new ones are only appended.</summary>
internal enum StructureChange : byte
{
    Placed = 0,
    State = 1,
    Gone = 2,

    /// <summary>All of a cell's structures have been placed since the client's list. The client forgets its others there.</summary>
    CellComplete = 3,

    CellLeft = 4,
}

/// <summary>One entry of <see cref="StructureUpdates"/>.</summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Change  0: Placed; 1: State; 2: Gone; 3: CellComplete; 4: CellLeft
///      1    36  Placed  id (8), item (1), half-extents in cm (3), owner (8), centre in steps of 2 mm (3*4, signed), rotation (4)
///      1  11+n  State   a ComponentUpdate
///      1     8  Gone    id
///      1     6  others  a StructureCell
/// </code></remarks>
internal readonly ref struct StructureEntry
{
    public const int PlacedSize = 37;

    public StructureChange Change { get; init; }

    /// <summary>Of a structure that is placed. One that is gone has only its id.</summary>
    public EntityTraits Traits { get; init; }

    public GridPlace Place { get; init; }

    /// <summary>Packed by <see cref="SmallestThree"/>.</summary>
    public uint Turn { get; init; }

    public ComponentUpdate State { get; init; }

    public StructureCell Cell { get; init; }

    public static StructureEntry Gone(ulong id) => new() { Change = StructureChange.Gone, Traits = new(EntityKind.Box, id) };

    public void Write(ref WireWriter writer)
    {
        writer.Byte((byte)Change);
        if (Change == StructureChange.Placed)
            WritePlacement(ref writer);
        else if (Change == StructureChange.State)
            State.Write(ref writer);
        else if (Change == StructureChange.Gone)
            writer.UInt64(Traits.Id);
        else
            Cell.Write(ref writer);
    }

    /// <summary>Reads one entry. Malformed data sets <see cref="WireReader.Failed"/>.</summary>
    public static StructureEntry Read(scoped ref WireReader reader)
    {
        var change = (StructureChange)reader.Byte();
        var entry = change switch
        {
            StructureChange.Placed => ReadPlacement(ref reader),
            StructureChange.State => new StructureEntry { Change = change, State = ComponentUpdate.Read(ref reader) },
            StructureChange.Gone => Gone(reader.UInt64()),
            _ => new StructureEntry { Change = change, Cell = StructureCell.Read(ref reader) },
        };
        if (change > StructureChange.CellLeft || entry.State.IsPlayer)
            reader.Fail();
        return entry;
    }

    private void WritePlacement(ref WireWriter writer)
    {
        writer.UInt64(Traits.Id);
        writer.Bytes([Traits.Item.Number, Traits.HalfX, Traits.HalfY, Traits.HalfZ]);
        writer.UInt64(Traits.Owner.Value);
        writer.Int32(Place.X);
        writer.Int32(Place.Y);
        writer.Int32(Place.Z);
        writer.UInt32(Turn);
    }

    private static StructureEntry ReadPlacement(scoped ref WireReader reader) => new()
    {
        Traits = new EntityTraits(
            EntityKind.Box, reader.UInt64(), new Item(reader.Byte()), reader.Byte(), reader.Byte(), reader.Byte(),
            new PlayerId(reader.UInt64())),
        Place = new GridPlace(reader.Int32(), reader.Int32(), reader.Int32()),
        Turn = reader.UInt32(),
    };
}
