using System.CommandLine.Parsing;
using System.Globalization;
using System.Text.RegularExpressions;
using PlanetarySurvival.ServiceDefaults;

namespace PlanetarySurvival.Ops;

/// <summary>Parsers for the values on a command line. Each error names the option and the accepted form.</summary>
internal static partial class Arguments
{
    public static Uri? Address(ArgumentResult result, string example) =>
        Uri.TryCreate(Text(result), UriKind.Absolute, out var address) && address.Scheme is ("http" or "https")
            ? new UriBuilder(address) { UserName = "", Password = "" }.Uri
            : Refuse<Uri>(result, $"an HTTP or HTTPS URL such as {example}");

    public static string Path(ArgumentResult result) =>
        Text(result).Length > 0 ? ExpandHome(result.Tokens[0].Value) : Refuse<string>(result, "a path, but is empty")!;

    /// <summary>A shell does not expand the tilde in <c>--to=~/backups</c> or in quotes.</summary>
    public static string ExpandHome(string path) =>
        path is "~" or ['~', '/', ..] ? Environment.GetFolderPath(Environment.SpecialFolder.UserProfile) + path[1..] : path;

    public static T Name<T>(ArgumentResult result) where T : struct, Enum => EnumNames.Parse<T>(Text(result)) ?? Refuse<T>(result, EnumNames.Forms<T>());

    public static TimeSpan? Duration(ArgumentResult result) =>
        Durations.Parse(Text(result)) is { Ticks: > 0 } duration ? duration : Refuse<TimeSpan?>(result, Durations.Forms);

    public static DateTimeOffset? Timestamp(ArgumentResult result) => Timestamps.Parse(Text(result)) ?? Refuse<DateTimeOffset?>(result, Timestamps.Forms);

    /// <summary>Digits may be grouped, since a whole number has no fraction to mistake a group for.</summary>
    public static int Whole(ArgumentResult result, int least, int most)
    {
        var text = Grouped().IsMatch(Text(result)) ? string.Concat(Text(result).Where(char.IsAsciiDigit)) : Text(result);
        return int.TryParse(text, NumberStyles.Float, CultureInfo.InvariantCulture, out var number) && number >= least && number <= most
            ? number
            : Refuse<int>(result, $"a whole number from {least} to {most}");
    }

    public static double Number(ArgumentResult result, int most) => Fraction(Text(result).TrimStart('$')) is { } number and >= 0 && number <= most
        ? number
        : Refuse<double>(result, $"a number from 0 to {most} without thousands separators, such as 0.34");

    /// <summary>Null if the text is no number. A decimal comma is accepted, except where it could separate thousands, as in 1,250.</summary>
    public static double? Fraction(string text) => double.TryParse(
        Grouped().IsMatch(text.TrimStart('-', '+')) ? text : text.Replace(',', '.'), NumberStyles.Float, CultureInfo.InvariantCulture, out var number)
        ? number
        : null;

    public static T? Refuse<T>(ArgumentResult result, string form)
    {
        result.AddError($"{(result.Parent as OptionResult)?.Option.Name ?? result.Argument.Name} must be {form}.");
        return default;
    }

    private static string Text(ArgumentResult result) => result.Tokens.Single().Value.Trim();

    [GeneratedRegex(@"\A[1-9][0-9]{0,2}([,.'_\s])[0-9]{3}(\1[0-9]{3})*\z")]
    private static partial Regex Grouped();
}
