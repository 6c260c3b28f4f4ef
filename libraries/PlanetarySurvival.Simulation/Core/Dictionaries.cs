using System.Runtime.InteropServices;

namespace PlanetarySurvival.Simulation.Core;

internal static class Dictionaries
{
    public static TValue GetOrAdd<TKey, TValue>(this Dictionary<TKey, TValue> values, TKey key)
        where TKey : notnull
        where TValue : class, new() => CollectionsMarshal.GetValueRefOrAddDefault(values, key, out _) ??= new();

    /// <summary>Changes a key's count. A key that reaches zero is removed.</summary>
    public static void Tally<TKey>(this Dictionary<TKey, int> counts, TKey key, int change)
        where TKey : notnull
    {
        if ((CollectionsMarshal.GetValueRefOrAddDefault(counts, key, out _) += change) == 0)
            counts.Remove(key);
    }
}
