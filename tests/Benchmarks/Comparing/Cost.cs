using System.Globalization;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.Benchmarks.Comparing;

/// <summary>A figure that a benchmark prints in both builds, and that must not get worse.</summary>
/// <param name="Name">With its unit.</param>
/// <param name="Pattern">A regular expression for its lines. <c>#</c> stands for the value, and <c>~</c> for another number. The group
/// <c>row</c> tells the rows of a table apart. Of several lines for one row, the median counts.</param>
/// <param name="Noise">How far two runs of one build may differ.</param>
internal sealed record Cost(string Name, string Pattern, Noise Noise)
{
    private const string Number = @"\d+(?:\.\d+)?";

    /// <summary>Whether more is better, as for logins a second.</summary>
    public bool IsRate { get; init; }

    /// <summary>A line that <see cref="Figure.Print"/> writes.</summary>
    public static Cost OfFigure(string name, Noise noise) => new(name, $"^ *{Regex.Escape(name)} *#", noise);

    /// <summary>The value of each row in a benchmark's output.</summary>
    public Dictionary<string, double> In(string output) =>
        Regex.Matches(output, Pattern.Replace("#", $"(?<value>{Number})").Replace("~", Number), RegexOptions.Multiline)
            .GroupBy(match => match.Groups["row"].Value, match => double.Parse(match.Groups["value"].Value, CultureInfo.InvariantCulture))
            .ToDictionary(row => row.Key == "" ? Name : $"{Name}: {row.Key}", row => row.Order().ElementAt((row.Count() - 1) / 2));

    public bool HasGrown(double before, double now) => (IsRate ? before - now : now - before) > before * Noise.Percent / 100 + Noise.Absolute;
}

/// <summary>A share of the baseline's value, plus an amount in the cost's unit for values that are small or come in steps.</summary>
internal readonly record struct Noise(double Percent, double Absolute = 0)
{
    public override string ToString() => $"{Figure.Text(Percent)} %{(Absolute > 0 ? $" + {Figure.Text(Absolute)}" : "")}";
}
