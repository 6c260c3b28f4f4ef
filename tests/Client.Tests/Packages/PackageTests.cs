using System.IO.Compression;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Client.Tests.Packages;

/// <summary>What a game's programmer gets: packages whose READMEs are enough to use them, outside the checkout.</summary>
[Trait("Tier", "2")]
public sealed class PackageTests : IDisposable
{
    private const string Client = "PlanetarySurvival.Client";
    private const string Game = "PlanetarySurvival.Game";
    private const string World = "PlanetarySurvival.World";
    private const string Contracts = "PlanetarySurvival.Contracts";

    private static readonly string[] Sdk = [Client, Game, World, Contracts];

    private readonly string _folder = Directory.CreateTempSubdirectory("sdk-package-").FullName;
    private readonly PackageFeed _feed;

    public PackageTests() => _feed = new(Path.Combine(Godot, "packages"));

    private string Godot => Path.Combine(_folder, "Godot");

    [Fact]
    public async Task A_game_a_bare_client_and_the_Godot_sample_build_from_the_packages_and_their_READMEs()
    {
        await _feed.FillAsync();

        var (client, contracts) = (Check(Client, [Game, World, "LiteNetLib", "StbImageSharp"]), Check(Contracts, []));
        Check(Game, [World, "StbImageSharp"]);
        Check(World, [Contracts]);
        WriteProject("Game", "net8.0;net11.0", client, FirstBlock(client, "csharp"));
        WriteProject("Bare", "net8.0", contracts, $"Console.WriteLine(new {Contracts}.Players.PlayerId(1));");
        foreach (var file in Directory.GetFiles(SourceRoot.Find("samples", "Godot")))
            File.Copy(file, Path.Combine(Godot, Path.GetFileName(file)));
        await File.WriteAllTextAsync(Path.Combine(_folder, "All.slnx"), """
            <Solution><Project Path="Game/Game.csproj" /><Project Path="Bare/Bare.csproj" /><Project Path="Godot/GodotPlayer.csproj" /></Solution>
            """);

        await Dotnet.RunAsync(_folder, "build", $"-p:SdkVersion={_feed.Version}", "-warnaserror");

        Assert.All(["Game/bin/Debug/net8.0", "Game/bin/Debug/net11.0", "Godot/.godot/mono/temp/bin/Debug"], output =>
            Assert.Equal(Sdk.Order(), SdkAssemblies(output)));
        Assert.Equal([Contracts], SdkAssemblies("Bare/bin/Debug/net8.0"));
    }

    public void Dispose()
    {
        Directory.Delete(_folder, recursive: true);
        _feed.Dispose();
    }

    /// <summary>Checks a package and returns its README.</summary>
    private string Check(string package, string[] dependencies)
    {
        using var archive = ZipFile.OpenRead(Path.Combine(_feed.Folder, $"{package}.{_feed.Version}.nupkg"));
        Assert.All(["net8.0", "net11.0"], framework => Assert.NotNull(archive.GetEntry($"lib/{framework}/{package}.xml")));

        var specification = XDocument.Parse(Read($"{package}.nuspec")).Descendants().ToLookup(element => element.Name.LocalName);
        var versions = specification["dependency"].ToLookup(element => element.Attribute("id")!.Value, element => element.Attribute("version")!.Value);
        Assert.Contains("Planetary Survival", specification["description"].Single().Value, StringComparison.Ordinal);
        Assert.Equal(dependencies.Order(), versions.Select(dependency => dependency.Key).Order());
        Assert.All(Sdk.SelectMany(name => versions[name]), version => Assert.Equal($"[{_feed.Version}]", version));

        // The project has no public address, so any link to another file would be dead.
        var readme = Read("README.md");
        Assert.DoesNotMatch(@"\]\((?!#|https://)", readme);
        return readme;

        string Read(string name)
        {
            using var reader = new StreamReader(archive.GetEntry(name)!.Open());
            return reader.ReadToEnd();
        }
    }

    private void WriteProject(string name, string frameworks, string readme, string program)
    {
        var folder = Directory.CreateDirectory(Path.Combine(_folder, name)).FullName;
        var install = FirstBlock(readme, "xml").Replace("FOLDER", _feed.Folder, StringComparison.Ordinal)
            .Replace("VERSION", _feed.Version, StringComparison.Ordinal);
        File.WriteAllText(Path.Combine(folder, "Program.cs"), program);
        File.WriteAllText(Path.Combine(folder, $"{name}.csproj"), $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <OutputType>Exe</OutputType>
                <TargetFrameworks>{frameworks}</TargetFrameworks>
                <Nullable>enable</Nullable>
                <ImplicitUsings>enable</ImplicitUsings>
              </PropertyGroup>
              {install}
            </Project>
            """);
    }

    private IEnumerable<string?> SdkAssemblies(string output) =>
        Directory.GetFiles(Path.Combine(_folder, output), "PlanetarySurvival.*.dll").Select(Path.GetFileNameWithoutExtension).Order();

    private static string FirstBlock(string readme, string language) =>
        Regex.Match(readme, $"```{language}\n(.*?)```", RegexOptions.Singleline).Groups[1].Value;
}
