using System.Buffers;
using System.Runtime.CompilerServices;
using System.Text;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Game;

/// <summary>
/// One line of text in a component, action or message: up to 60 bytes of UTF-8 that <see cref="PlayerText"/> allows. The server refuses
/// an action with any other text, and one with text from a muted player. It may contain markup, so show it as plain text.
/// </summary>
public readonly struct ShortText : IEquatable<ShortText>
{
    /// <summary>The most bytes of UTF-8, and the size of such a field.</summary>
    public const int BytesMax = 60;

    private readonly Buffer _bytes;

    /// <summary>Takes a text as it is.</summary>
    /// <exception cref="ArgumentException">It is too long, or has a control character.</exception>
    public ShortText(string text)
    {
        ArgumentNullException.ThrowIfNull(text);
        if (!Encoding.UTF8.TryGetBytes(text, _bytes, out _))
            throw new ArgumentException($"The text has {Encoding.UTF8.GetByteCount(text)} bytes of UTF-8: the limit is {BytesMax}.");
        if (!PlayerText.IsAllowed(text))
            throw new ArgumentException("The text must be one line without control characters.");
    }

    /// <summary>Whether it has no characters.</summary>
    public bool IsEmpty => _bytes[0] == 0;

    /// <summary>Whether both have the same bytes.</summary>
    public static bool operator ==(ShortText left, ShortText right) => left.Equals(right);

    /// <summary>Whether their bytes differ.</summary>
    public static bool operator !=(ShortText left, ShortText right) => !left.Equals(right);

    /// <inheritdoc/>
    public bool Equals(ShortText other) => ((ReadOnlySpan<byte>)_bytes).SequenceEqual(other._bytes);

    /// <inheritdoc/>
    public override bool Equals(object? obj) => obj is ShortText other && Equals(other);

    /// <inheritdoc/>
    public override int GetHashCode()
    {
        var hash = 0;
        foreach (var part in _bytes)
            hash = 31 * hash + part;
        return hash;
    }

    /// <summary>Returns the text.</summary>
    public override string ToString() => Encoding.UTF8.GetString(((ReadOnlySpan<byte>)_bytes).TrimEnd((byte)0));

    internal static bool IsValid(ReadOnlySpan<byte> bytes)
    {
        for (var rest = bytes.TrimEnd((byte)0); !rest.IsEmpty;)
        {
            if (Rune.DecodeFromUtf8(rest, out var character, out var length) != OperationStatus.Done || IsControl(character))
                return false;
            rest = rest[length..];
        }

        return true;
    }

    internal static bool IsControl(Rune character) => PlayerText.IsForbidden(character.Value);

    [InlineArray(BytesMax)]
    private struct Buffer
    {
        private byte _first;
    }
}
