using System.Reflection;
using System.Runtime.InteropServices;

namespace PlanetarySurvival.AppHost.Launch;

/// <summary>Where the build put the programs and the AppHost itself; the project file records it. A test runs a copy of this assembly from elsewhere.</summary>
internal static class BuiltPrograms
{
    /// <summary>The folder of the .NET installation that runs this process.</summary>
    public static string DotnetRoot { get; } = Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));

    public static string Dotnet { get; } = Path.Combine(DotnetRoot, OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet");

    public static string AppHost => AssemblyOf(typeof(BuiltPrograms).Assembly.GetName().Name!);

    public static string AssemblyOf(string project) =>
        typeof(BuiltPrograms).Assembly.GetCustomAttributes<AssemblyMetadataAttribute>().Single(one => one.Key == $"program:{project}").Value!;
}
