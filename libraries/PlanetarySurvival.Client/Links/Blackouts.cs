using System.Globalization;

namespace PlanetarySurvival.Client.Links;

/// <summary>
/// Times in which nothing gets through: one in each stretch of <paramref name="Every"/>, at a moment that only the seed and the stretch decide.
/// </summary>
/// <param name="Length">Of each; zero for none.</param>
/// <param name="Every">One in so long.</param>
/// <param name="ForAll">All players at the same time, as when a data centre's line is cut; else each on its own.</param>
internal readonly record struct Blackouts(TimeSpan Length, TimeSpan Every, bool ForAll)
{
    /// <summary>Reads <c>2/60</c>: two seconds in each minute; or <c>2/60/all</c>. Fails with <see cref="FormatException"/>, for people.</summary>
    public static Blackouts Parse(string text)
    {
        var parts = text.Split('/');
        return parts is [_, _] or [_, _, "all"] && Seconds(parts[0]) is { } dark && Seconds(parts[1]) is { } all && dark < all
            ? new Blackouts(dark, all, ForAll: parts.Length == 3)
            : throw new FormatException($"'{text}' is not a valid blackout; expected LENGTH/PERIOD in seconds, such as 2/60, or 2/60/all for all bots.");

        static TimeSpan? Seconds(string text) =>
            double.TryParse(text, NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var seconds) && seconds is >= 0.001 and < 1e6
                ? TimeSpan.FromSeconds(seconds)
                : null;
    }

    /// <summary>Whether nothing gets through at that moment.</summary>
    public bool IsDark(TimeSpan now, int seed) => EndAfter(now, seed) > now;

    /// <summary>The end of the blackout that a moment is in; otherwise that moment.</summary>
    public TimeSpan EndAfter(TimeSpan now, int seed)
    {
        if (Length <= TimeSpan.Zero)
            return now;

        var stretch = now.Ticks / Every.Ticks;
        var begin = Every * stretch + (Every - Length) * Share(ForAll ? 0 : seed, stretch);
        return now >= begin && now < begin + Length ? begin + Length : now;
    }

    /// <summary>One line for people.</summary>
    public override string ToString() =>
        string.Create(CultureInfo.InvariantCulture, $"{Length.TotalSeconds} s outage every {Every.TotalSeconds} s{(ForAll ? " for all" : "")}");

    /// <summary>From 0 to 1, by the last step of SplitMix64: neighbours have nothing in common.</summary>
    public static double Share(int seed, long stretch)
    {
        var bits = ((ulong)(uint)seed << 32) + (ulong)(stretch + 1) * 0x9E3779B97F4A7C15;
        bits = (bits ^ (bits >> 30)) * 0xBF58476D1CE4E5B9;
        bits = (bits ^ (bits >> 27)) * 0x94D049BB133111EB;
        return (bits ^ (bits >> 31)) / (double)ulong.MaxValue;
    }
}
