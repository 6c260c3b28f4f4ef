using System.Globalization;

namespace PlanetarySurvival.World.Bodies;

/// <summary>Identifies a rigid body for its whole lifetime, across regions. 0 means no body. Contacts are solved in id order.</summary>
public readonly record struct BodyId(ulong Value) : IComparable<BodyId>
{
    /// <summary>Whether this id is 0, which means no body.</summary>
    public bool IsNone => Value == 0;

    /// <summary>Orders by value.</summary>
    public int CompareTo(BodyId other) => Value.CompareTo(other.Value);

    /// <summary>Formats the id as a decimal number.</summary>
    public override string ToString() => Value.ToString(CultureInfo.InvariantCulture);
}
