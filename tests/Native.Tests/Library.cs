using System.Reflection;
using System.Runtime.InteropServices;
using System.Text.RegularExpressions;
using PlanetarySurvival.Engine;
using PlanetarySurvival.Testing;

// The library's handles and clock belong to the process.
[assembly: Xunit.v3.Parallelization(Mode = Xunit.Sdk.ParallelMode.None)]

namespace PlanetarySurvival.Native.Tests;

/// <summary>
/// Lets the Unity package call the library without a NativeAOT build: a small C library has each function of the header, and forwards
/// it to the managed export. On Linux any of them can be called with eight integers.
/// </summary>
internal static unsafe partial class Library
{
    private static readonly Lazy<nint> Forwarder = new(Build);

    public static string Header { get; } = SourceRoot.Find("libraries", "PlanetarySurvival.Native", "planetary.h");

    /// <summary>The header's functions, with the text of their parameters.</summary>
    public static Dictionary<string, string[]> Functions { get; } = Function().Matches(File.ReadAllText(Header)).ToDictionary(
        match => match.Groups[1].Value, match => match.Groups[2].Value.Split(',', StringSplitOptions.TrimEntries));

    public static Dictionary<string, MethodInfo> Exported { get; } = typeof(Exports).GetMethods(BindingFlags.Public | BindingFlags.Static)
        .ToDictionary(method => method.GetCustomAttribute<UnmanagedCallersOnlyAttribute>()!.EntryPoint!);

    public static string LastError => new Utf8Text(Imports.ps_last_error()).ToString();

    public static void Load()
    {
        SystemPart.Require(SystemPart.Find("cc") is not null, "cc");
        _ = Forwarder.Value;
    }

    public static Status Call(string function, params nint[] arguments)
    {
        nint[] all = [.. arguments, .. new nint[8]];
        var call = (delegate* unmanaged<nint, nint, nint, nint, nint, nint, nint, nint, Status>)
            NativeLibrary.GetExport(Forwarder.Value, function);
        return call(all[0], all[1], all[2], all[3], all[4], all[5], all[6], all[7]);
    }

    /// <summary>Compiles a text of C with all warnings as errors.</summary>
    public static Task CompileAsync(string source, params string[] options)
    {
        var file = Path.Combine(AppContext.BaseDirectory, "compiled.c");
        File.WriteAllText(file, source);
        return ChildProcess.RunAsync(AppContext.BaseDirectory, ["cc", "-Wall", "-Wextra", "-pedantic", "-Werror", file, .. options]);
    }

    private static nint Build()
    {
        var parameters = string.Join(", ", "abcdefgh".Select(name => $"long {name}"));
        var source = string.Concat(Functions.Keys.Select(name =>
            $"long (*to_{name})({parameters});\nlong {name}({parameters}) {{ return to_{name}(a, b, c, d, e, f, g, h); }}\n"));
        CompileAsync(source, "-shared", "-fPIC", "-o", "forwarder.so").GetAwaiter().GetResult();

        var library = NativeLibrary.Load(Path.Combine(AppContext.BaseDirectory, "forwarder.so"));
        foreach (var name in Functions.Keys)
            *(nint*)NativeLibrary.GetExport(library, $"to_{name}") = Exported[name].MethodHandle.GetFunctionPointer();
        NativeLibrary.SetDllImportResolver(typeof(PlanetaryClient).Assembly, (_, _, _) => library);
        return library;
    }

    [GeneratedRegex(@"^(?:ps_status |const char \*)(ps_\w+)\(([^)]*)\);", RegexOptions.Multiline)]
    private static partial Regex Function();
}
