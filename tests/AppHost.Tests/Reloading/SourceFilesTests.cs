using PlanetarySurvival.Hosting.Reloading;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Reloading;

public sealed class SourceFilesTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("sources-").FullName;
    private readonly SourceFiles _sources;

    public SourceFilesTests()
    {
        Write("Server/Server.csproj", """<ProjectReference Private="true" Include="..\Rules\Rules.csproj" />""");
        Write("Rules/Rules.csproj", """<ProjectReference Include='../Server/Server.csproj' /><ProjectReference Include="$(Other)" />""");
        Write("Rules/Sheep.cs", "");
        Write("Maths/Maths.csproj", "");
        _sources = new SourceFiles(Path.Combine(_folder, "Server", "Server.csproj"), Path.Combine(_folder, "Server", "data"));
    }

    [Fact]
    public async Task Changed_added_and_deleted_files_are_reported_once()
    {
        Write("Rules/Sheep.cs", "changed");
        Write("Rules/Weather/items.json", "");
        Assert.Equal(["Sheep.cs", "items.json"], await ChangesAsync());
        Assert.False(_sources.HaveChanged);

        File.Delete(Path.Combine(_folder, "Rules", "Sheep.cs"));
        Assert.Equal(["Sheep.cs"], await ChangesAsync());
    }

    /// <summary>MSBuild compiles only if a source is newer than the output.</summary>
    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public async Task A_save_during_a_build_or_an_old_backup_becomes_newer_than_that_build(bool isBackup)
    {
        var source = Path.Combine(_folder, "Rules", "Sheep.cs");
        Write("Rules/Sheep.cs", "changed");
        if (isBackup)
            File.SetLastWriteTimeUtc(source, DateTime.UtcNow.AddDays(-1));
        var buildEnded = DateTime.UtcNow;

        Assert.Equal(["Sheep.cs"], await ChangesAsync());

        Assert.True(File.GetLastWriteTimeUtc(source) > buildEnded);
        Assert.False(_sources.HaveChanged);
    }

    [Fact]
    public void A_second_save_with_the_same_length_and_time_is_a_change()
    {
        var source = Path.Combine(_folder, "Rules", "Sheep.cs");
        var time = DateTime.UtcNow.AddHours(1);
        Write("Rules/Sheep.cs", "5");
        File.SetLastWriteTimeUtc(source, time);
        var sources = new SourceFiles(Path.Combine(_folder, "Rules", "Rules.csproj"), Path.Combine(_folder, "data"));

        Write("Rules/Sheep.cs", "6");
        File.SetLastWriteTimeUtc(source, time);

        Assert.True(sources.HaveChanged);
    }

    [Theory]
    [InlineData("Rules/obj/Debug/Rules.dll")]
    [InlineData("Server/bin/Server.dll")]
    [InlineData("Server/data/world/journal")]
    [InlineData("Rules/.Sheep.cs.swp")]
    [InlineData("Rules/Sheep.cs~")]
    [InlineData("Rules/Sheep.cs~RF1a.TMP")]
    [InlineData("Maths/Sums.cs")]
    public void Output_and_the_files_of_editors_and_other_projects_are_no_change(string file)
    {
        Write(file, "text");

        Assert.False(_sources.HaveChanged);
    }

    [Fact]
    public async Task A_new_reference_is_watched_from_then_on()
    {
        Write("Rules/Rules.csproj", """<ProjectReference Include="$(MSBuildThisFileDirectory)../Maths/Maths.csproj" />""");
        Assert.Contains("Rules.csproj", await ChangesAsync());
        Assert.False(_sources.HaveChanged);

        Write("Maths/Sums.cs", "");
        Assert.Equal(["Sums.cs"], await ChangesAsync());
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private async Task<string[]> ChangesAsync() =>
        [.. (await _sources.WaitForChangesAsync(default).WaitAsync(Wait.Limit)).Select(file => Path.GetFileName(file))];

    private void Write(string name, string text)
    {
        var file = new FileInfo(Path.Combine(_folder, name));
        file.Directory!.Create();
        File.WriteAllText(file.FullName, text);
    }
}
