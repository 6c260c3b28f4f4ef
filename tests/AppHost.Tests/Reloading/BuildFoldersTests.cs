using PlanetarySurvival.Hosting.Reloading;

namespace PlanetarySurvival.AppHost.Tests.Reloading;

public sealed class BuildFoldersTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("builds-").FullName;
    private int _writes;

    [Fact]
    public void No_server_runs_from_the_output_and_only_the_canary_gets_a_build_on_trial()
    {
        Write("Server.dll", "old");
        Write("runtimes/native.so", "native");
        var builds = Open();
        Write("Server.dll", "new");

        var build = builds.CopyOutput();
        builds.BeginTrial("a", build);
        Assert.Equal(("new", "old"), (Read(builds, "a"), Read(builds, "b")));
        builds.EndTrial();
        Assert.Equal("old", Read(builds, "a"));
        builds.Adopt(build);
        Assert.Equal(("new", "new"), (Read(builds, "a"), Read(builds, "b")));
        Assert.True(File.Exists(Path.Combine(build, "runtimes", "native.so")));
    }

    [Fact]
    public void The_output_is_compared_by_its_content()
    {
        Write("Server.dll", "one");
        var builds = Open();
        Assert.True(builds.IsOutputCurrent());
        Write("Server.dll", "two");
        Assert.False(builds.IsOutputCurrent());
        Write("Server.dll", "one");
        Assert.True(builds.IsOutputCurrent());
        Write("Library.dll", "");
        Assert.False(builds.IsOutputCurrent());
    }

    [Fact]
    public void A_start_removes_the_copies_of_the_previous_run()
    {
        Write("Server.dll", "one");
        Open().CopyOutput();

        var builds = Open();

        Assert.Equal(Path.GetDirectoryName(builds.AssemblyFor("a")), Assert.Single(Directory.GetDirectories(builds.Root)));
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static string Read(BuildFolders builds, string server) => File.ReadAllText(builds.AssemblyFor(server));

    private BuildFolders Open() => new(Path.Combine(_folder, "builds"), Path.Combine(_folder, "bin", "Server.dll"));

    // The file system's clock may not advance between two writes.
    private void Write(string name, string text)
    {
        var file = new FileInfo(Path.Combine(_folder, "bin", name));
        file.Directory!.Create();
        File.WriteAllText(file.FullName, text);
        file.LastWriteTimeUtc = new DateTime(2027, 1, 1, 0, ++_writes, 0, DateTimeKind.Utc);
    }
}
