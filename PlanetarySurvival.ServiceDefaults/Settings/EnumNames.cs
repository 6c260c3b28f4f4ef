namespace PlanetarySurvival.ServiceDefaults;

/// <summary>Parses enum values by name only. <see cref="Enum.TryParse{T}(string, out T)"/> also takes numbers and combines comma-separated names.</summary>
public static class EnumNames
{
    /// <summary>The value with this name, in any case; null if there is none.</summary>
    public static T? Parse<T>(string? name) where T : struct, Enum =>
        Enum.GetValues<T>().Cast<T?>().FirstOrDefault(value => $"{value}".Equals(name?.Trim(), StringComparison.OrdinalIgnoreCase));

    /// <summary>The accepted names, for error messages.</summary>
    public static string Forms<T>() where T : struct, Enum
    {
        var names = Enum.GetNames<T>();
        return $"{string.Join(", ", names[..^1])} or {names[^1]}".ToLowerInvariant();
    }
}
