using System.Buffers.Binary;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Game;

/// <summary>The items that an entity holds. They follow its <see cref="Expiry"/> in component 0, each as Item (2) and Units (4).</summary>
internal static class HeldItems
{
    public const int KindsMax = 32;
    public const int EntrySize = 6;

    public static Stock In(ReadOnlySpan<byte> block)
    {
        var items = new Stock();
        var stored = ComponentBlock.Find(block, 0);
        Span<byte> entry = stackalloc byte[EntrySize];
        for (var at = sizeof(uint); at < stored.Length; at += EntrySize)
        {
            entry.Clear();
            stored[at..Math.Min(at + EntrySize, stored.Length)].CopyTo(entry);
            if (new ItemId(BinaryPrimitives.ReadUInt16LittleEndian(entry)) is { Number: < Inventory.ItemCount or >= ItemId.BagMin } item)
                items[item] = BinaryPrimitives.ReadUInt32LittleEndian(entry[sizeof(ushort)..]);
        }

        return items;
    }

    public static int KindsOf(in Stock items)
    {
        var kinds = 0;
        foreach (var _ in items)
            kinds++;
        return kinds;
    }

    /// <summary>Replaces them by at most <see cref="KindsMax"/> kinds. False if they do not fit.</summary>
    public static bool TrySet(Span<byte> buffer, ref int length, in Stock items)
    {
        Span<byte> bytes = stackalloc byte[Layout.ComponentBytesMax];
        var stored = ComponentBlock.Find(buffer[..length], 0);
        stored[..Math.Min(sizeof(uint), stored.Length)].CopyTo(bytes);
        var rest = bytes[sizeof(uint)..];
        foreach (var (item, units) in items)
        {
            BinaryPrimitives.WriteUInt16LittleEndian(rest, item.Number);
            BinaryPrimitives.WriteUInt32LittleEndian(rest[sizeof(ushort)..], units);
            rest = rest[EntrySize..];
        }

        return ComponentBlock.TrySet(buffer, ref length, 0, bytes);
    }
}
