namespace PlanetarySurvival.Game;

/// <summary>Moves the values of a former component into the one that replaces it.</summary>
public delegate void Conversion<in TOld, TNew>(TOld old, ref TNew component);

/// <summary>See <see cref="GameBuilder.Replaces"/>.</summary>
/// <param name="Name">How failures are reported.</param>
/// <param name="Old">The former component.</param>
/// <param name="New">The one that replaces it.</param>
/// <param name="Convert">Calls the game's code.</param>
internal sealed record Replacement(string Name, Layout Old, Layout New, Replacement.Converter Convert)
{
    public delegate void Converter(ReadOnlySpan<byte> old, Span<byte> memory);

    /// <summary>As they were declared, except that each comes after all that write the component which it reads.</summary>
    /// <exception cref="InvalidOperationException">They form a circle.</exception>
    public static Replacement[] InOrder(IEnumerable<Replacement> declared)
    {
        var left = declared.ToList();
        var ordered = new Replacement[left.Count];
        for (var i = 0; i < ordered.Length; i++)
        {
            ordered[i] = left.Find(one => !left.Exists(other => other.New == one.Old)) ??
                throw new InvalidOperationException($"{string.Join(" and ", left.Select(one => one.Name))} replace in a circle.");
            left.Remove(ordered[i]);
        }

        return ordered;
    }
}
