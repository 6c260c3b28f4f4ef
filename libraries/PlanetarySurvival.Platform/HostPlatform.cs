using System.Runtime.Versioning;

namespace PlanetarySurvival.ServiceDefaults;

/// <summary>
/// What the operating system offers. With the variable <c>PLANETARY_PLATFORM=portable</c> it offers none of this, so that tests on Linux take the branches of
/// Windows and macOS.
/// </summary>
public static class HostPlatform
{
    private static readonly bool IsPortable = Environment.GetEnvironmentVariable("PLANETARY_PLATFORM") == "portable";

    /// <summary>Whether it has <c>/proc</c> and Linux's own system calls.</summary>
    [SupportedOSPlatformGuard("linux")]
    public static bool IsLinux { get; } = !IsPortable && OperatingSystem.IsLinux();

    /// <summary>Whether it has libc and signals.</summary>
    public static bool IsPosix { get; } = !IsPortable && !OperatingSystem.IsWindows();

    /// <summary>Whether .NET can serve TLS 1.3. It cannot on macOS, or before Windows 11 and Windows Server 2022.</summary>
    public static bool HasTls13 { get; } =
        !IsPortable && (OperatingSystem.IsWindows() ? OperatingSystem.IsWindowsVersionAtLeast(10, 0, 20348) : !OperatingSystem.IsMacOS());
}
