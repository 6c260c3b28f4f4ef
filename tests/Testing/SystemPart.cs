using Xunit;

namespace PlanetarySurvival.Testing;

/// <summary>A program that a machine may lack.</summary>
public static class SystemPart
{
    /// <summary>False also with <c>PLANETARY_PLATFORM=portable</c>, under which the tests behave as on Windows and macOS.</summary>
    /// <remarks>A skip in a fixture fails its tests. So a fixture does nothing where it cannot work, and skips when a test first uses it.</remarks>
    public static bool IsLinux { get; } = OperatingSystem.IsLinux() && Environment.GetEnvironmentVariable("PLANETARY_PLATFORM") != "portable";

    /// <summary>Skips the test, or fails it where nothing may be missing (<c>CI=true</c>). Tests run such programs only on Linux.</summary>
    public static void Require(bool isInstalled, string part)
    {
        RequireLinux();
        if (isInstalled)
            return;

        var reason = $"{part} is not installed on this machine.";
        if (string.Equals(Environment.GetEnvironmentVariable("CI"), "true", StringComparison.OrdinalIgnoreCase))
            Assert.Fail(reason);
        Assert.Skip(reason);
    }

    /// <summary>For tests that need <c>/proc</c>, <c>sh</c> or signals.</summary>
    public static void RequireLinux() =>
        Assert.SkipUnless(IsLinux, "This needs Linux (/proc, sh and signals): run it in WSL, a virtual machine or the dev container.");

    /// <summary>Returns a part of a fixture that starts only on Linux, or skips the test.</summary>
    public static T OnLinux<T>(T part)
    {
        RequireLinux();
        return part;
    }

    /// <summary>The full path of a program, from these folders first and then from PATH; null if there is none.</summary>
    public static string? Find(string program, params IEnumerable<string> folders) =>
        folders.Concat((Environment.GetEnvironmentVariable("PATH") ?? "").Split(Path.PathSeparator))
            .Where(folder => folder.Length > 0)
            .Select(folder => Path.Combine(folder, program))
            .FirstOrDefault(File.Exists);
}
