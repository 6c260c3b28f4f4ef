using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests;

[Trait("Tier", "2")]
public sealed class PrecompileTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-precompile-").FullName;

    [Fact]
    public async Task The_compiler_is_found_in_a_fallback_folder()
    {
        var tool = Path.Combine(_folder, "fallback", "microsoft.netcore.app.crossgen2.linux-x64", "1.0", "tools", "crossgen2");
        Directory.CreateDirectory(Path.GetDirectoryName(tool)!);
        await File.WriteAllTextAsync(tool, "");
        await File.WriteAllTextAsync(Path.Combine(_folder, "program.proj"), $"""
            <Project>
              <PropertyGroup>
                <NuGetPackageRoot>{_folder}/global/</NuGetPackageRoot>
                <NuGetPackageFolders>{_folder}/global/;{_folder}/fallback</NuGetPackageFolders>
                <NETCoreSdkPortableRuntimeIdentifier>linux-x64</NETCoreSdkPortableRuntimeIdentifier>
                <BundledNETCoreAppPackageVersion>1.0</BundledNETCoreAppPackageVersion>
                <IntermediateOutputPath>obj</IntermediateOutputPath>
                <TargetName>program</TargetName>
              </PropertyGroup>
              <Import Project="{SourceRoot.Find("Precompile.targets")}" />
            </Project>
            """);

        await Dotnet.RunAsync(_folder, "msbuild", "program.proj", "-t:ListPrecompiled");

        Assert.Equal(tool, File.ReadLines(Path.Combine(_folder, "program.missing-images")).First());
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);
}
