namespace PlanetarySurvival.Testing;

/// <summary>An assembly fixture. Tests stop and kill the database and the cache, so those are processes even where Docker runs.</summary>
public sealed class NoContainers
{
    /// <summary>Names a container engine that never answers.</summary>
    public NoContainers() => Environment.SetEnvironmentVariable("ASPIRE_CONTAINER_RUNTIME", "false");
}
