using System.Buffers.Binary;

namespace PlanetarySurvival.Contracts.Transport;

/// <summary>
/// Several labelled datagrams in one, between a relay and a server's game port. Sending a datagram costs far more than its bytes do. Each
/// entry keeps its <see cref="RelayLabel"/>, which the receiver verifies as that of a single datagram.
/// </summary>
/// <remarks><code>
/// offset  size  field
///      0     1  Kind      11
///      1     2  Length    of the entry that follows
///      3     n  Entry     a relay header and its datagram
///    3+n        further lengths and entries, to the end
/// </code></remarks>
internal static class RelayBundle
{
    /// <summary>That of the longest single datagram with its label, so bundles need no larger MTU.</summary>
    public const int BytesMax = RelayLabel.Size + TransportLimits.DatagramBytesMax;

    /// <summary>Where the first entry begins.</summary>
    public const int FirstEntryOffset = 1 + LengthSize;

    public const int LengthSize = 2;

    /// <summary>Appends an entry to a bundle of this length, which is 0 for a new one. Returns the new length.</summary>
    public static int Write(Span<byte> bundle, int length, ReadOnlySpan<byte> labelled)
    {
        bundle[0] = (byte)DatagramKind.Bundle;
        var start = Math.Max(length, 1);
        BinaryPrimitives.WriteUInt16LittleEndian(bundle[start..], (ushort)labelled.Length);
        labelled.CopyTo(bundle[(start + LengthSize)..]);
        return start + LengthSize + labelled.Length;
    }

    /// <summary>
    /// Gets the entries for <see cref="Take"/>. Returns false if the datagram is of another kind, too long or empty, or if its entries are
    /// not labelled datagrams that fill it exactly. The labels are not verified here.
    /// </summary>
    public static bool TryRead(ReadOnlySpan<byte> datagram, out ReadOnlySpan<byte> entries)
    {
        entries = default;
        if (datagram is not [(byte)DatagramKind.Bundle, _, ..] || datagram.Length > BytesMax)
            return false;

        for (var rest = datagram[1..]; !rest.IsEmpty;)
        {
            if (rest.Length < LengthSize || BinaryPrimitives.ReadUInt16LittleEndian(rest) > rest.Length - LengthSize ||
                !RelayLabel.IsOn(Take(ref rest)))
                return false;
        }

        entries = datagram[1..];
        return true;
    }

    /// <summary>Takes the first of the entries that <see cref="TryRead"/> has given.</summary>
    public static ReadOnlySpan<byte> Take(scoped ref ReadOnlySpan<byte> entries)
    {
        var entry = entries.Slice(LengthSize, BinaryPrimitives.ReadUInt16LittleEndian(entries));
        entries = entries[(LengthSize + entry.Length)..];
        return entry;
    }
}
