using System.Globalization;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Parses durations in settings and on command lines.</summary>
public static partial class Durations
{
    /// <summary>The accepted forms, for error messages.</summary>
    public const string Forms = "a duration with a unit (ms, s, m, h, d or w), such as 90s, 1h30m or 7d, or [days.]hh:mm:ss";

    private static readonly (string Names, TimeSpan Length)[] Units =
    [
        ("ms", TimeSpan.FromMilliseconds(1)),
        ("s sec secs second seconds", TimeSpan.FromSeconds(1)),
        ("m min mins minute minutes", TimeSpan.FromMinutes(1)),
        ("h hr hrs hour hours", TimeSpan.FromHours(1)),
        ("d day days", TimeSpan.FromDays(1)),
        ("w week weeks", TimeSpan.FromDays(7)),
    ];

    /// <summary>Null unless the text has one of the <see cref="Forms"/>. .NET itself would read <c>30</c> as days and <c>05:00</c> as hours.</summary>
    public static TimeSpan? Parse(string text)
    {
        text = text.Trim();
        if (text == "0")
            return TimeSpan.Zero;
        if (Clock().Match(text) is { Success: true } clock)
        {
            // Summed here, because TimeSpan.Parse reads 24:00:00 as 24 days.
            double Part(int group) => clock.Groups[group].Success ? Number(clock.Groups[group].Value) : 0;
            return TimeSpan.FromDays(Part(1)) + TimeSpan.FromHours(Part(2)) + TimeSpan.FromMinutes(Part(3)) + TimeSpan.FromSeconds(Part(4));
        }

        if (WithUnits().Match(text) is not { Success: true } parts)
            return null;

        var sum = TimeSpan.Zero;
        foreach (var (number, name) in parts.Groups[1].Captures.Zip(parts.Groups[2].Captures))
        {
            // A capital M often means months.
            var unit = Array.Find(Units, unit => unit.Names.Split(' ').Contains(name.Value, StringComparer.OrdinalIgnoreCase));
            if (unit.Names is null || name.Value == "M")
                return null;
            sum += unit.Length * Number(number.Value);
        }

        return sum;
    }

    private static double Number(string text) => double.Parse(text, CultureInfo.InvariantCulture);

    [GeneratedRegex(@"\A(?:([0-9]{1,6})[.:])?([0-9]{1,4}):([0-5]?[0-9]):([0-5]?[0-9](?:\.[0-9]{1,7})?)\z")]
    private static partial Regex Clock();

    [GeneratedRegex(@"\A(?:([0-9]{1,5}(?:\.[0-9]{1,7})?) *([A-Za-z]+) *){1,4}\z")]
    private static partial Regex WithUnits();
}
