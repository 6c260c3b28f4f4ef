namespace PlanetarySurvival.World.Bodies;

/// <summary>Makes ids of bodies that no other server makes.</summary>
internal static class BodyIds
{
    /// <summary>Mixes what names the maker and the count into 64 bits, never 0.</summary>
    public static BodyId Mix(ulong maker, ulong epoch, ulong count) => new(Math.Max(1, Mix(Mix(Mix(maker) + epoch) + count)));

    // The finisher of SplitMix64.
    private static ulong Mix(ulong value)
    {
        value += 0x9E3779B97F4A7C15;
        value = (value ^ (value >> 30)) * 0xBF58476D1CE4E5B9;
        value = (value ^ (value >> 27)) * 0x94D049BB133111EB;
        return value ^ (value >> 31);
    }
}
