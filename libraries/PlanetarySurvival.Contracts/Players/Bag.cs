using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Players;

/// <summary>The units of each item from <see cref="ItemId.BagMin"/> on. Immutable and sparse: a change allocates, and an empty bag costs nothing.</summary>
/// <remarks><code>
/// offset  size  field
///      0     2  Count
///      2   6*n  item (2) and its non-zero units (4), in ascending item order
/// </code></remarks>
public readonly struct Bag : IEquatable<Bag>
{
    /// <summary>The number of item types above which a player is over the carry limit, and at which a storage takes no further type.</summary>
    public const int TypesMax = 64;

    private const int EntrySize = 6;

    private readonly (ItemId Item, uint Units)[]? _entries;

    private Bag((ItemId, uint)[] entries) => _entries = entries;

    /// <summary>The item types of which there is at least one unit, in ascending order.</summary>
    public ReadOnlySpan<(ItemId Item, uint Units)> Entries => _entries;

    /// <summary>Whether it holds nothing.</summary>
    public bool IsEmpty => Entries.IsEmpty;

    /// <summary>The encoded size in bytes.</summary>
    public int Size => 2 + EntrySize * Entries.Length;

    /// <summary>The units of an item.</summary>
    public uint this[ItemId item] => IndexOf(item) is var index && Holds(index, item) ? Entries[index].Units : 0;

    /// <summary>Whether both bags hold the same amounts.</summary>
    public static bool operator ==(Bag left, Bag right) => left.Equals(right);

    /// <summary>Whether the bags hold different amounts.</summary>
    public static bool operator !=(Bag left, Bag right) => !left.Equals(right);

    /// <summary>Returns a bag with this many units of an item.</summary>
    /// <exception cref="ArgumentOutOfRangeException">The item's number is below <see cref="ItemId.BagMin"/>.</exception>
    public Bag With(ItemId item, uint units)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(item.Number, ItemId.BagMin);
        if (this[item] == units)
            return this;

        var index = IndexOf(item);
        var rest = Entries[(Holds(index, item) ? index + 1 : index)..];
        return new Bag(units == 0 ? [.. Entries[..index], .. rest] : [.. Entries[..index], (item, units), .. rest]);
    }

    /// <summary>Writes <see cref="Size"/> bytes.</summary>
    public void Write(ref WireWriter writer)
    {
        writer.UInt16((ushort)Entries.Length);
        foreach (var (item, units) in Entries)
        {
            writer.UInt16(item.Number);
            writer.UInt32(units);
        }
    }

    /// <summary>Reads what <see cref="Write"/> wrote. Malformed data sets <see cref="WireReader.Failed"/>.</summary>
    public static Bag Read(ref WireReader reader)
    {
        var count = reader.UInt16();
        if (count * EntrySize > reader.Remaining)
            reader.Fail();
        if (count == 0 || reader.Failed)
            return default;

        var entries = new (ItemId Item, uint Units)[count];
        for (var i = 0; i < count; i++)
        {
            entries[i] = (new ItemId(reader.UInt16()), reader.UInt32());
            if (entries[i].Units == 0 || entries[i].Item.Number < (i == 0 ? ItemId.BagMin : entries[i - 1].Item.Number + 1))
                reader.Fail();
        }

        return reader.Failed ? default : new Bag(entries);
    }

    /// <summary>Whether both bags hold the same amounts.</summary>
    public bool Equals(Bag other) => Entries.SequenceEqual(other.Entries);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => obj is Bag other && Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode() => IsEmpty ? 0 : (Entries[0].Item.Number << 16) ^ (int)Entries[^1].Units;

    private bool Holds(int index, ItemId item) => index < Entries.Length && Entries[index].Item == item;

    private int IndexOf(ItemId item)
    {
        var index = 0;
        while (index < Entries.Length && Entries[index].Item.Number < item.Number)
            index++;
        return index;
    }
}
