using System.IO;
using UnrealBuildTool;

/// <summary>Links and packages the C library. Its files are outside Source, because that folder is not part of a packaged game.</summary>
public class Planetary : ModuleRules
{
    public Planetary(ReadOnlyTargetRules Target) : base(Target)
    {
        Type = ModuleType.External;
        PublicSystemIncludePaths.Add(Path.Combine(PluginDirectory, "ThirdParty", "include"));

        var runtime = RuntimeOf(Target);
        var folder = Path.Combine(PluginDirectory, "ThirdParty", "lib", runtime);
        if (!Directory.Exists(folder))
            throw new BuildException("The plugin PlanetaryClient has no library for {0}. './build native {0}' adds it.", runtime);

        if (Target.Platform == UnrealTargetPlatform.Win64)
        {
            // Windows searches beside the executable, and the editor also in the project's Binaries folder.
            PublicAdditionalLibraries.Add(Path.Combine(folder, "planetary.lib"));
            RuntimeDependencies.Add("$(TargetOutputDir)/planetary.dll", Path.Combine(folder, "planetary.dll"));
        }
        else if (Target.Platform == UnrealTargetPlatform.Android)
        {
            PublicAdditionalLibraries.Add(Path.Combine(folder, "libplanetary.so"));
            AdditionalPropertiesForReceipt.Add("AndroidPlugin", Path.Combine(ModuleDirectory, "Planetary_UPL.xml"));
        }
        else
        {
            // The build tool adds this folder to the RPATH. On Linux, the library finds libsodium.so beside itself.
            var library = Target.Platform == UnrealTargetPlatform.Mac ? "libplanetary.dylib" : "libplanetary.so";
            PublicAdditionalLibraries.Add(Path.Combine(folder, library));
            foreach (var file in Directory.GetFiles(folder))
                RuntimeDependencies.Add(file);
        }
    }

    private static string RuntimeOf(ReadOnlyTargetRules Target)
    {
        if (Target.Platform == UnrealTargetPlatform.Android)
            return "linux-bionic-arm64";

        var processor = Target.Architecture == UnrealArch.Arm64 ? "arm64" : "x64";
        if (Target.Platform == UnrealTargetPlatform.Win64)
            return "win-" + processor;
        if (Target.Platform == UnrealTargetPlatform.Mac)
            return "osx-" + processor;
        if (Target.Platform == UnrealTargetPlatform.Linux || Target.Platform == UnrealTargetPlatform.LinuxArm64)
            return "linux-" + processor;

        throw new BuildException("The plugin PlanetaryClient does not support {0}.", Target.Platform);
    }
}
