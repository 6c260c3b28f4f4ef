using System.Runtime.InteropServices;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Benchmarks.Clients;

/// <summary>A C++ program of this project that uses the C library.</summary>
internal static class NativeHost
{
    /// <summary>Builds the library and the program, and returns the program's path.</summary>
    public static async Task<string> CompileAsync(string name)
    {
        await ChildProcess.RunAsync(SourceRoot.Find(), ["./build", "native"]);
        var package = SourceRoot.Find("artifacts", "engines", "c");
        var library = Path.Combine(package, "lib", RuntimeInformation.RuntimeIdentifier);
        var program = SourceRoot.Find("artifacts", "native", $"benchmark-{Path.GetFileName(name)}");
        await ChildProcess.RunAsync(SourceRoot.Find(), [
            "c++", "-O2", "-std=c++17", $"tests/Benchmarks/{name}.cpp", $"-I{package}/include", $"-L{library}",
            "-lplanetary", $"-Wl,-rpath,{library}", "-o", program]);
        return program;
    }
}
