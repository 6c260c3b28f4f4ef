namespace PlanetarySurvival.Game;

/// <summary>
/// The encoded components of one player or entity: for each its number (1), length (1) and bytes, in ascending order. Trailing zeros are left out, so a
/// component that was never changed takes no room. Components and fields that this build does not know stay as they are.
/// </summary>
internal static class ComponentBlock
{
    public const int PlayerBytesMax = 1024;
    public const int EntityBytesMax = 256;
    public const int HeaderSize = 2;

    /// <summary>A component's bytes; empty if it has none.</summary>
    public static ReadOnlySpan<byte> Find(ReadOnlySpan<byte> block, byte number)
    {
        var (start, end) = Locate(block, number);
        return end == start ? default : block[(start + HeaderSize)..end];
    }

    /// <summary>Replaces the first bytes of a component. False if the block would not fit into the buffer; nothing has changed then.</summary>
    public static bool TrySet(Span<byte> buffer, ref int length, byte number, scoped ReadOnlySpan<byte> value)
    {
        var (start, end) = Locate(buffer[..length], number);
        if (end - start > HeaderSize + value.Length)
        {
            value.CopyTo(buffer[(start + HeaderSize)..]);
            return true;
        }

        value = value.TrimEnd((byte)0);
        var size = value.IsEmpty ? 0 : HeaderSize + value.Length;
        if (length - (end - start) + size > buffer.Length)
            return false;

        buffer[end..length].CopyTo(buffer[(start + size)..]);
        length += size - (end - start);
        if (size == 0)
            return true;

        buffer[start] = number;
        buffer[start + 1] = (byte)value.Length;
        value.CopyTo(buffer[(start + HeaderSize)..]);
        return true;
    }

    public static void Remove(Span<byte> buffer, ref int length, byte number)
    {
        var (start, end) = Locate(buffer[..length], number);
        buffer[end..length].CopyTo(buffer[start..]);
        length -= end - start;
    }

    /// <summary>Splits off the first component, with its header. False at the end of the block, or where it is malformed.</summary>
    public static bool TryNext(scoped ref ReadOnlySpan<byte> rest, out ReadOnlySpan<byte> entry)
    {
        entry = rest.Length >= HeaderSize && rest.Length >= HeaderSize + rest[1] ? rest[..(HeaderSize + rest[1])] : default;
        rest = rest[entry.Length..];
        return !entry.IsEmpty;
    }

    public static bool IsValid(ReadOnlySpan<byte> block)
    {
        for (var last = -1; TryNext(ref block, out var entry); last = entry[0])
        {
            if (entry[0] <= last)
                return false;
        }

        return block.IsEmpty;
    }

    // Where a component is, or would be inserted.
    private static (int Start, int End) Locate(ReadOnlySpan<byte> block, byte number)
    {
        var start = 0;
        while (TryNext(ref block, out var entry) && entry[0] <= number)
        {
            if (entry[0] == number)
                return (start, start + entry.Length);

            start += entry.Length;
        }

        return (start, start);
    }
}
