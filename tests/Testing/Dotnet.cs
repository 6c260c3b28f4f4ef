namespace PlanetarySurvival.Testing;

/// <summary>The .NET SDK, for tests that pack or build.</summary>
public static class Dotnet
{
    /// <summary>Runs an MSBuild command in one process that does not recompile its own code, and throws if it fails.</summary>
    public static Task RunAsync(string folder, params string[] arguments) => ChildProcess.RunAsync(
        folder, ["env", "DOTNET_TieredPGO=0", "DOTNET_TC_CallCountThreshold=0x2000", "dotnet", .. arguments, "-m:1", "-v", "quiet"]);
}
