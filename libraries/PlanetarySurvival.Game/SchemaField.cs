using System.Globalization;
using System.Numerics;
using System.Text;

namespace PlanetarySurvival.Game;

/// <summary>A field of a <see cref="GameSchema"/>, which converts between its bytes and text.</summary>
/// <param name="Name">Its path in the struct.</param>
/// <param name="Type">The name of a <see cref="TypeCode"/>, "Text" or "EntityId".</param>
/// <param name="Members">The members of an enum; otherwise empty.</param>
internal sealed record SchemaField(string Name, string Type, IReadOnlyList<(int Value, string Name)> Members)
{
    private const int TextBytes = ShortText.BytesMax;

    private static readonly CultureInfo Invariant = CultureInfo.InvariantCulture;

    /// <summary>The encoded size in bytes; 0 for a type of a later release.</summary>
    public int Size => Type switch
    {
        "Boolean" or "Byte" or "SByte" => 1,
        "Char" or "Int16" or "UInt16" => 2,
        "Int32" or "UInt32" or "Single" => 4,
        "Int64" or "UInt64" or "Double" => 8,
        nameof(EntityId) => 9,
        "Text" => TextBytes,
        _ => 0,
    };

    private bool IsSigned => Type is "SByte" or "Int16" or "Int32" or "Int64";

    private string MemberNames => string.Join(" or ", Members.Select(member => member.Name));

    /// <summary>Missing bytes read as zero.</summary>
    public string Read(ReadOnlySpan<byte> stored)
    {
        Span<byte> bytes = stackalloc byte[Size];
        stored.CopyTo(bytes);
        return Type switch
        {
            "Boolean" => bytes[0] == 0 ? "false" : "true",
            "Single" => BitConverter.ToSingle(bytes).ToString(Invariant),
            "Double" => BitConverter.ToDouble(bytes).ToString(Invariant),
            "Text" => Encoding.UTF8.GetString(bytes.TrimEnd((byte)0)),
            nameof(EntityId) => new EntityId(BitConverter.ToUInt64(bytes), bytes[8] != 0) is { IsNone: false } id ? id.ToString() : "none",
            _ => NameOf(new BigInteger(bytes, isUnsigned: !IsSigned)),
        };
    }

    /// <summary>Takes what <see cref="Read"/> returns. An empty text is zero.</summary>
    /// <exception cref="ArgumentException">The text is no such value. The message is for the user.</exception>
    public byte[] Write(string text)
    {
        var word = text.Trim();
        var value = Type switch
        {
            "Text" => Encoding.UTF8.GetBytes(text) is { Length: <= TextBytes } utf8 ? utf8 : throw Expected($"at most {TextBytes} bytes"),
            _ when word.Length == 0 => [],
            "Boolean" => bool.TryParse(word, out var truth) ? BitConverter.GetBytes(truth) : throw Expected("true or false"),
            "Single" => BitConverter.GetBytes((float)Real(word, float.MaxValue)),
            "Double" => BitConverter.GetBytes(Real(word, double.MaxValue)),
            nameof(EntityId) => Id(word),
            _ => Whole(word),
        };
        Array.Resize(ref value, Size);
        return value;
    }

    // The schema keeps the low 32 bits of a member's value.
    private string NameOf(BigInteger value) =>
        Members.FirstOrDefault(member => ValueOf(member.Value) == value).Name ?? value.ToString(Invariant);

    private BigInteger ValueOf(int member) => IsSigned ? member : unchecked((uint)member);

    private byte[] Whole(string word)
    {
        var count = BigInteger.One << (8 * Size);
        var least = IsSigned ? -count / 2 : 0;
        var most = least + count - 1;
        BigInteger value;
        if (Members.FirstOrDefault(member => member.Name == word) is { Name: not null } named)
            value = ValueOf(named.Value);
        else if (!BigInteger.TryParse(word, NumberStyles.AllowLeadingSign, Invariant, out value) || value < least || value > most)
            throw Expected(Members.Count > 0 ? MemberNames : $"a whole number from {least} to {most}");

        return ((value + count) % count).ToByteArray(isUnsigned: true);
    }

    private double Real(string word, double max) =>
        double.TryParse(word, NumberStyles.Float, Invariant, out var value) && Math.Abs(value) <= max
            ? value
            : throw Expected("a number such as -1.5");

    private byte[] Id(string word) => word.Split(' ') switch
    {
        ["none"] => [],
        ["player", var digits] when ulong.TryParse(digits, Invariant, out var id) => [.. BitConverter.GetBytes(id), 1],
        ["entity", var digits] when ulong.TryParse(digits, NumberStyles.HexNumber, Invariant, out var id) => BitConverter.GetBytes(id),
        _ => throw Expected("'none', 'player 7' or 'entity 00000000000000a7'"),
    };

    private ArgumentException Expected(string what) => new($"{Name} must be {what}.");
}
