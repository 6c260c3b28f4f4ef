namespace PlanetarySurvival.Testing;

/// <summary>The product's packages in a folder, with a version that NuGet's cache has only until this is disposed.</summary>
public sealed class PackageFeed(string folder) : IDisposable
{
    // tests/second-tier packs once for all tests, into a folder that is named after the version.
    private static readonly string? SharedFolder = Environment.GetEnvironmentVariable("PLANETARY_PACKAGES");

    /// <summary>Where the packages are.</summary>
    public string Folder => folder;

    /// <summary>The version of all packages.</summary>
    public string Version { get; } = Path.GetFileName(SharedFolder) ?? $"0.0.0-test.{DateTime.UtcNow.Ticks}";

    /// <summary>Fills the folder. Outside a soak run, the packages have the test's configuration, which is compiled already.</summary>
    public async Task FillAsync()
    {
        if (SharedFolder is null)
        {
            // Restored separately, so that the temporary version stays out of the projects' restore output.
            await Dotnet.RunAsync(SourceRoot.Find(), "restore", "deploy/Packages.slnf");
            await Dotnet.RunAsync(
                SourceRoot.Find(), "pack", "deploy/Packages.slnf", $"-p:PackageOutputPath={folder}", $"-p:PackageVersion={Version}",
                "-c", Soak.Or(new DirectoryInfo(AppContext.BaseDirectory).Parent!.Name, "Release"), "--no-restore");
            return;
        }

        Directory.CreateDirectory(folder);
        foreach (var package in Directory.GetFiles(SharedFolder))
            File.Copy(package, Path.Combine(folder, Path.GetFileName(package)));
    }

    /// <summary>Fills the folder, and creates a game from its template. The user's own templates stay as they are.</summary>
    public async Task CreateGameAsync(string game)
    {
        string[] hive = ["--debug:custom-hive", $"{folder} templates"];
        await FillAsync();
        await ChildProcess.RunAsync(folder, ["dotnet", "new", "install", $"./PlanetarySurvival.Templates.{Version}.nupkg", .. hive]);
        await ChildProcess.RunAsync(Directory.CreateDirectory(game).FullName, ["dotnet", "new", "planetary-game", .. hive]);
    }

    /// <summary>Removes this version from NuGet's cache.</summary>
    public void Dispose()
    {
        var cache = Environment.GetEnvironmentVariable("NUGET_PACKAGES") is { Length: > 0 } given
            ? given
            : Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".nuget", "packages");
        var copies = Directory.GetDirectories(cache, "planetarysurvival.*").Select(package => Path.Combine(package, Version));
        foreach (var copy in copies.Where(Path.Exists))
            Directory.Delete(copy, recursive: true);
    }
}
