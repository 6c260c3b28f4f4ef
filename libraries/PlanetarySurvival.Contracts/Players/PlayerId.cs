using System.Globalization;

namespace PlanetarySurvival.Contracts.Players;

/// <summary>A player id: 63 random bits that the gateway generates when the account is created. 0 means no player. Formatted as 16 hex digits.</summary>
public readonly record struct PlayerId(ulong Value) : IComparable<PlayerId>
{
    /// <summary>Whether this id is 0, which means no player.</summary>
    public bool IsNone => Value == 0;

    /// <summary>Orders by value.</summary>
    public int CompareTo(PlayerId other) => Value.CompareTo(other.Value);

    /// <summary>Formats the id as 16 hex digits.</summary>
    public override string ToString() => Value.ToString("x16", CultureInfo.InvariantCulture);

    /// <summary>Parses exactly 16 hex digits. Returns false for any other text.</summary>
    public static bool TryParse(string? text, out PlayerId player)
    {
        player = default;
        if (text is not { Length: 16 } || !ulong.TryParse(text, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var value))
            return false;

        player = new PlayerId(value);
        return true;
    }
}
