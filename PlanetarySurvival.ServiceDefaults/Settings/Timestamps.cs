using System.Globalization;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Parses the timestamps that operators type.</summary>
public static partial class Timestamps
{
    /// <summary>The accepted forms, for error messages.</summary>
    public const string Forms = "a timestamp such as 2027-01-31 or 2027-01-31T18:00:00Z; without an offset it is UTC";

    /// <summary>Null if the text is no timestamp, has no year, or could be read in two ways, such as 01/02/2027.</summary>
    public static DateTimeOffset? Parse(string text)
    {
        text = text.Trim();
        if (!Unambiguous().IsMatch(text))
            return null;

        text = DecodedPlus().Replace(text.Replace("UTC", "Z", StringComparison.OrdinalIgnoreCase), "+");
        return DateTimeOffset.TryParse(text, CultureInfo.InvariantCulture, DateTimeStyles.AssumeUniversal, out var time) ? time : null;
    }

    // The year comes first, or the month is a word.
    [GeneratedRegex(@"\A[0-9]{4}[-/.][0-9]{1,2}[-/.][0-9]|\A(?=.*\b[0-9]{4}\b).*\b(jan|feb|mar|apr|may|jun|jul|aug|sep|oct|nov|dec)", RegexOptions.IgnoreCase)]
    private static partial Regex Unambiguous();

    // In a query string, an unescaped + arrives as a space.
    [GeneratedRegex(@"(?<=:[0-9]{2}(\.[0-9]+)?) (?=[0-9]{2}:?[0-9]{2}\z)")]
    private static partial Regex DecodedPlus();
}
