namespace PlanetarySurvival.Testing;

/// <summary>Long tests have two sizes: a short one by default, and the full one in a soak run.</summary>
public static class Soak
{
    /// <summary>Whether this is a soak run: the environment variable <c>PLANETARY_SOAK</c> is 1.</summary>
    public static bool IsOn { get; } = Environment.GetEnvironmentVariable("PLANETARY_SOAK") == "1";

    /// <summary>Returns <paramref name="soak"/> in a soak run, else <paramref name="usual"/>.</summary>
    public static T Or<T>(T usual, T soak) => IsOn ? soak : usual;
}
