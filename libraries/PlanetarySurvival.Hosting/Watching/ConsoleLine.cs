using System.Globalization;

namespace PlanetarySurvival.Hosting.Watching;

/// <summary>A line of a resource's console output.</summary>
/// <param name="Time">When it was written, in UTC.</param>
/// <param name="Text">The line.</param>
internal readonly record struct ConsoleLine(DateTime Time, string Text)
{
    /// <summary>Aspire puts a timestamp before each line.</summary>
    public static ConsoleLine Of(LogLine line) =>
        line.Content.Split(' ', 2) is [var stamp, var text] && DateTimeOffset.TryParse(stamp, CultureInfo.InvariantCulture, out var time)
            ? new(time.UtcDateTime, text)
            : new(DateTime.UtcNow, line.Content);

    public static bool IsStackFrame(string text) =>
        text.Contains("   at ", StringComparison.Ordinal) || text.Contains("--- End of ", StringComparison.Ordinal);
}
