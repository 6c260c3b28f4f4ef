using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Players;

/// <summary>The terrain materials, which are the first <see cref="Item"/> numbers. A game's own have the values 8 to 15.</summary>
public enum Material : byte
{
    /// <summary>Loose stone, found everywhere.</summary>
    Stone = 0,

    /// <summary>Sand, found at low altitudes.</summary>
    Sand = 1,

    /// <summary>Soil, found on plains.</summary>
    Soil = 2,

    /// <summary>Iron ore, found in veins.</summary>
    Iron = 3,

    /// <summary>Coal, in seams not far below the ground.</summary>
    Coal = 4,

    /// <summary>Copper ore, in veins at medium depth.</summary>
    Copper = 5,

    /// <summary>Ice, at high altitudes and in cold areas.</summary>
    Ice = 6,

    /// <summary>Titanium ore, rare and deep.</summary>
    Titanium = 7,
}

/// <summary>
/// The number of units of each <see cref="Item"/> that a player carries, indexed by item number. An inline array, so that a player's state is one block of
/// memory.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     4  Which   bit i is set if item i has a non-zero count
///      4   4*n  Units   the non-zero counts, in ascending item order
/// </code></remarks>
[InlineArray(ItemCount)]
public struct Inventory : IEquatable<Inventory>
{
    /// <summary>The number of standard terrain materials. They are the first items, and a game's own follow them.</summary>
    public const int MaterialCount = 8;

    /// <summary>The maximum number of item types.</summary>
    public const int ItemCount = 32;

    /// <summary>The minimum encoded size in bytes.</summary>
    public const int SizeMin = 4;

    /// <summary>The maximum encoded size in bytes.</summary>
    public const int SizeMax = SizeMin + 4 * ItemCount;

    private uint _first;

    /// <summary>The total units of all items.</summary>
    public readonly ulong Total
    {
        get
        {
            ulong total = 0;
            for (var i = 0; i < ItemCount; i++)
                total += this[i];
            return total;
        }
    }

    /// <summary>Writes the inventory, omitting items with a count of 0.</summary>
    public readonly void Write(ref WireWriter writer)
    {
        var which = 0u;
        for (var i = 0; i < ItemCount; i++)
            which |= this[i] > 0 ? 1u << i : 0;
        writer.UInt32(which);
        for (var i = 0; i < ItemCount; i++)
        {
            if (this[i] > 0)
                writer.UInt32(this[i]);
        }
    }

    /// <summary>Reads what <see cref="Write"/> wrote. Malformed data sets <see cref="WireReader.Failed"/>.</summary>
    public static Inventory Read(ref WireReader reader)
    {
        var inventory = new Inventory();
        var which = reader.UInt32();
        for (var i = 0; i < ItemCount; i++)
        {
            if ((which >> i & 1) != 0 && (inventory[i] = reader.UInt32()) == 0)
                reader.Fail();
        }

        return inventory;
    }

    /// <summary>Whether both inventories hold the same amounts.</summary>
    public readonly bool Equals(Inventory other)
    {
        ReadOnlySpan<uint> ours = this, theirs = other;
        return ours.SequenceEqual(theirs);
    }

    /// <inheritdoc/>
    public override readonly bool Equals(object? obj) => obj is Inventory other && Equals(other);

#pragma warning disable RS0030 // A hash code for collections.
    /// <inheritdoc/>
    public override readonly int GetHashCode() => HashCode.Combine(this[0], this[1], this[2], this[3], this[4], this[5], this[6], Total);
#pragma warning restore RS0030

    /// <summary>Whether both inventories hold the same amounts.</summary>
    public static bool operator ==(Inventory left, Inventory right) => left.Equals(right);

    /// <summary>Whether the inventories hold different amounts.</summary>
    public static bool operator !=(Inventory left, Inventory right) => !left.Equals(right);
}
