using System.Runtime.InteropServices;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Clients;

/// <summary>Builds the C library of this checkout and of the release, and programs that use one of them.</summary>
internal static class NativeLibraries
{
    public const string Release = "3d4dd7ab";

    /// <summary>Returns the folder of the CMake package.</summary>
    public static async Task<string> BuildCurrentAsync()
    {
        await ChildProcess.RunAsync(SourceRoot.Find(), ["./build", "native"]);
        return SourceRoot.Find("artifacts", "engines", "c");
    }

    /// <summary>The same from the git history, once for each checkout.</summary>
    public static async Task<string> BuildReleasedAsync()
    {
        var package = SourceRoot.Find("artifacts", $"native-{Release}");
        if (Directory.Exists(package))
            return package;

        var source = Directory.CreateTempSubdirectory("planetary-release-").FullName;
        try
        {
            await ChildProcess.RunAsync(SourceRoot.Find(), ["git", "archive", "--output", Path.Combine(source, "source.tar"), Release]);

            // Its global.json asks for an SDK that may not be installed.
            await ChildProcess.RunAsync(source, ["tar", "-xf", "source.tar", "--exclude=global.json"]);
            await ChildProcess.RunAsync(source, [Path.Combine(source, "build"), "native"]);
            await ChildProcess.RunAsync(source, ["mv", "artifacts/engines/c", package]);
            return package;
        }
        finally
        {
            Directory.Delete(source, recursive: true);
        }
    }

    /// <summary>Compiles a C++ file of this project with a package's header and library, and returns the program's path.</summary>
    public static async Task<string> CompileAsync(string name, string package)
    {
        var library = Path.Combine(package, "lib", RuntimeInformation.RuntimeIdentifier);
        var program = SourceRoot.Find("artifacts", "native", $"benchmark-{Path.GetFileName(name)}-{Path.GetFileName(package)}");
        await ChildProcess.RunAsync(SourceRoot.Find(), [
            "c++", "-O2", "-std=c++17", $"tests/Benchmarks/{name}.cpp", $"-I{package}/include", $"-L{library}",
            "-lplanetary", $"-Wl,-rpath,{library}", "-o", program]);
        return program;
    }
}
