namespace PlanetarySurvival.Storage;

/// <summary>Reads a setting under <c>ConnectionStrings</c>.</summary>
internal static class ConnectionSetting
{
    /// <summary>Throws an <see cref="InvalidOperationException"/> that names the setting if the text cannot be parsed.</summary>
    public static T Parse<T>(string name, string text, Func<string, T> parse)
    {
        try
        {
            return parse(text);
        }
        catch (FormatException problem)
        {
            throw new InvalidOperationException($"ConnectionStrings:{name} is invalid: {problem.Message}");
        }
    }
}
