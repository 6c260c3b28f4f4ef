using System.Reflection;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>
/// Where the build put the programs and the AppHost itself; the targets file records it in the AppHost's assembly. A test runs a copy of that from elsewhere.
/// </summary>
internal static class BuiltPrograms
{
    /// <summary>The folder of the .NET installation that runs this process.</summary>
    public static string DotnetRoot { get; } = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));

    public static string Dotnet { get; } = Path.Combine(DotnetRoot, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet");

    public static string AppHost(Assembly? appHost) => Recorded(appHost, "mesh:apphost");

    public static string DeployFolder(Assembly? appHost) => Recorded(appHost, "mesh:deploy");

    public static string AssemblyOf(Assembly? appHost, string project) => Recorded(
        appHost, $"program:{Path.GetFileName(project)}", $", and have <ProjectReference Include=\"{project}\" ReferenceOutputAssembly=\"false\" />");

    private static string Recorded(Assembly? appHost, string key, string remedy = "") =>
        appHost?.GetCustomAttributes<AssemblyMetadataAttribute>().FirstOrDefault(one => one.Key == key)?.Value ?? throw new DistributedApplicationException(
            $"The AppHost's build did not record '{key}'. Its project must reference the package PlanetarySurvival.Hosting directly{remedy}.");
}
