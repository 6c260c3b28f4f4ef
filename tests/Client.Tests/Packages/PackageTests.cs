using System.IO.Compression;
using System.Xml.Linq;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Packages;

/// <summary>What a game's programmer gets: one file that a fresh project can use.</summary>
public sealed class PackageTests
{
    private const string Package = "PlanetarySurvival.Client";

    [Fact]
    public async Task The_sample_compiles_against_the_package_on_both_frameworks()
    {
        var root = SourceRoot.Find();
        var folder = Directory.CreateTempSubdirectory("sdk-package-");

        // One that no cache knows.
        var version = $"0.0.0-test.{DateTime.UtcNow.Ticks}";
        try
        {
            // In the configuration of this test, most of the package is compiled already.
            var configuration = Soak.Or(new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name, "Release");
            await ChildProcess.RunAsync(root,
            [
                "dotnet", "pack", $"{Package}/{Package}.csproj", "--no-restore", "-c", configuration, "-o", folder.FullName, $"-p:PackageVersion={version}",
                "-m:1", "-v", "quiet",
            ]);
            CheckContent(Path.Combine(folder.FullName, $"{Package}.{version}.nupkg"));

            File.Copy(Path.Combine(root, "samples", "Walk", "Program.cs"), Path.Combine(folder.FullName, "Program.cs"));
            await File.WriteAllTextAsync(Path.Combine(folder.FullName, "Game.csproj"), Project(folder.FullName, version));
            await ChildProcess.RunAsync(folder.FullName, ["dotnet", "build", "-m:1", "-v", "quiet"]);

            Assert.All(["net8.0", "net10.0"], framework => Assert.All(
                ["Game", Package, "PlanetarySurvival.World", "PlanetarySurvival.Contracts"],
                name => Assert.True(File.Exists(Path.Combine(folder.FullName, "bin", "Debug", framework, $"{name}.dll")), $"{name} for {framework}")));
        }
        finally
        {
            folder.Delete(recursive: true);
            var cached = new DirectoryInfo(Path.Combine(PackagesFolder(), Package.ToLowerInvariant(), version));
            if (cached.Exists)
                cached.Delete(recursive: true);
        }
    }

    private static void CheckContent(string package)
    {
        using var archive = ZipFile.OpenRead(package);
        var names = archive.Entries.Select(entry => entry.FullName).ToArray();
        Assert.Contains("README.md", names);
        foreach (var framework in new[] { "net8.0", "net10.0" })
        {
            foreach (var assembly in new[] { Package, "PlanetarySurvival.World", "PlanetarySurvival.Contracts" })
            {
                Assert.Contains($"lib/{framework}/{assembly}.dll", names);
                Assert.Contains($"lib/{framework}/{assembly}.xml", names);
            }
        }

        using var specification = archive.GetEntry($"{Package}.nuspec")!.Open();
        Assert.DoesNotContain(XDocument.Load(specification).Descendants(), element => element.Name.LocalName == "dependency");
    }

    private static string Project(string source, string version) => $"""
        <Project Sdk="Microsoft.NET.Sdk">
          <PropertyGroup>
            <OutputType>Exe</OutputType>
            <TargetFrameworks>net8.0;net10.0</TargetFrameworks>
            <Nullable>enable</Nullable>
            <ImplicitUsings>enable</ImplicitUsings>
            <TreatWarningsAsErrors>true</TreatWarningsAsErrors>
            <RestoreAdditionalProjectSources>{source}</RestoreAdditionalProjectSources>
          </PropertyGroup>
          <ItemGroup>
            <PackageReference Include="{Package}" Version="{version}" />
          </ItemGroup>
        </Project>
        """;

    private static string PackagesFolder() => Environment.GetEnvironmentVariable("NUGET_PACKAGES") is { Length: > 0 } folder
        ? folder
        : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
}
