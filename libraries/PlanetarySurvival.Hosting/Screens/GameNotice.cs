using System.Text.Json;
using System.Text.RegularExpressions;

namespace PlanetarySurvival.Hosting.Screens;

/// <summary>A game server's log entry about a mistake in the game.</summary>
/// <param name="Event">Its event id.</param>
/// <param name="Text">The message, then the exception with the game's own stack frames.</param>
internal sealed partial record GameNotice(int Event, string Text)
{
    public const int HandlerFailed = 2310;
    public const int CheckWarned = 2313;

    private const int FramesMax = 5;

    /// <summary>Null for any other line. In a container, such as a development container, servers log JSON.</summary>
    public static GameNotice? Of(string line)
    {
        var (id, text) = line.StartsWith('{') ? ReadJson(line)
            : Entry().Match(line) is { Success: true } match ? (int.Parse(match.Groups[1].ValueSpan), match.Groups[2].Value)
            : default;
        if (id is not (HandlerFailed or CheckWarned))
            return null;

        // An exception's message can quote a player, so nothing that a terminal would obey is kept.
        var parts = Frame().Split(text).Select(part => string.Concat(part.Select(one => char.IsControl(one) ? ' ' : one)).Trim()).ToArray();
        var frames = parts.Skip(1).Where(frame => !EngineFrame().IsMatch(frame)).Take(FramesMax);
        return new GameNotice(id, string.Join($"{Environment.NewLine}    at ", [parts[0], .. frames]));
    }

    private static (int Id, string Text) ReadJson(string line)
    {
        try
        {
            var entry = JsonSerializer.Deserialize<JsonEntry>(line, JsonSerializerOptions.Web)!;
            return (entry.EventId, $"{entry.Message} {entry.Exception}");
        }
        catch (JsonException)
        {
            return default;
        }
    }

    [GeneratedRegex(@"^[0-9:.]+ \w{4}: [^\s\[]+\[([0-9]{1,9})\] (.*)")]
    private static partial Regex Entry();

    [GeneratedRegex(@"\s{3,}at ")]
    private static partial Regex Frame();

    [GeneratedRegex(@"^(System|PlanetarySurvival\.(Game|Simulation|World|Contracts))\.")]
    private static partial Regex EngineFrame();

    private sealed record JsonEntry(int EventId, string? Message, string? Exception);
}
