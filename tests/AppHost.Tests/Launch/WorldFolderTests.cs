using System.Security.Cryptography;
using System.Text;
using PlanetarySurvival.Hosting.Launch;

namespace PlanetarySurvival.AppHost.Tests.Launch;

public sealed class WorldFolderTests : IDisposable
{
    private readonly FakeEngine _docker = new();
    private readonly List<string> _remarks = [];

    private string ReleasedVolume => $"planetary-survival-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(At("data"))))[..10]}-cockroachdb";

    public void Dispose() => _docker.Dispose();

    [Theory]
    [InlineData("version", "Docker version 20.10.24+dfsg1, build 297e128", "20.10.24+dfsg1, build 297e128', but Aspire needs Docker 25")]
    [InlineData("system", "windows", "Windows containers")]
    [InlineData("system", "", "Cannot connect to the Docker daemon")]
    public void With_an_unusable_Docker_a_new_world_takes_PostgreSQL_and_one_in_a_volume_is_refused(string file, string text, string reason)
    {
        var world = Run("data");
        _docker.Write(file, text);

        AssertRefused("data", world.Id, world.Volume!.Name, reason);
        Assert.Equal(world, WorldRecord.Read(At("data/world")));
        Assert.Null(Run("new").Volume);
        Assert.Contains(reason, Assert.Single(_remarks));
    }

    [Fact]
    public void A_world_in_PostgreSQL_stays_there_and_refuses_a_missing_or_foreign_database()
    {
        _docker.Write("system");
        var world = Run("data");
        var other = Run("other");
        _docker.Write("system", "linux");
        Assert.Equal(world, Run("data"));

        Directory.Delete(At("data/world/postgres"), recursive: true);
        AssertRefused("data", world.Id, "is missing");
        Directory.Move(At("other/world/postgres"), At("data/world/postgres"));
        AssertRefused("data", world.Id, $"holds world {other.Id}");
    }

    [Fact]
    public void After_a_start_that_found_no_database_the_world_takes_a_volume()
    {
        _docker.Write("system");
        Assert.Null(Folder("data").Open().Volume);

        _docker.Write("system", "linux");
        _docker.Write($"volumes/{ReleasedVolume}");
        var world = Run("data");

        Assert.Equal($"planetary-survival-{world.Id}-cockroachdb", world.Volume?.Name);
    }

    [Fact]
    public void A_fresh_start_removes_the_volume_or_says_how_to()
    {
        var first = Run("data");
        Folder("data").Discard();
        Assert.Empty(_docker.Volumes);

        var second = Run("data");
        _docker.Write("system");
        Folder("data").Discard();
        Assert.NotEqual(first.Volume, second.Volume);
        Assert.EndsWith($"docker volume rm {second.Volume!.Name}", Assert.Single(_remarks));
    }

    [Fact]
    public void A_moved_or_linked_folder_keeps_its_volume_and_a_copy_can_neither_use_nor_remove_it()
    {
        var volume = Run("data").Volume!;
        Directory.Move(At("data"), At("moved"));
        Directory.CreateSymbolicLink(At("link"), At("moved"));
        Assert.Equal(volume, Run("moved").Volume);
        Assert.Equal(volume, Run("link").Volume);

        Write("copy/world/world.json", File.ReadAllText(At("moved/world/world.json")));
        AssertRefused("copy", "is a copy of");
        Folder("copy").Discard();
        Assert.Equal([volume.Name], _docker.Volumes);
    }

    [Fact]
    public void The_folder_of_an_earlier_release_waits_for_its_volume_and_adopts_it()
    {
        Write("data/world/mesh-coordinator-0/log");
        AssertRefused("data", ReleasedVolume, "no such volume");
        _docker.Write($"volumes/{ReleasedVolume}");
        _docker.Write("system");
        AssertRefused("data", ReleasedVolume, "Start Docker");

        _docker.Write("system", "linux");
        Assert.Equal(ReleasedVolume, Run("data").Volume!.Name);
    }

    [Fact]
    public void A_volume_that_an_earlier_release_has_hidden_is_named_and_comes_back_with_an_empty_world_folder()
    {
        Write("data/world/postgres/PG_VERSION", "15");
        _docker.Write($"volumes/{ReleasedVolume}");

        Assert.Null(Run("data").Volume);
        Assert.Contains(ReleasedVolume, Assert.Single(_remarks));

        Directory.Move(At("data/world"), At("data/former"));
        Directory.CreateDirectory(At("data/world"));
        Assert.Equal(ReleasedVolume, Run("data").Volume!.Name);
    }

    [Theory]
    [InlineData("")]
    [InlineData("{}")]
    [InlineData("null")]
    public void An_unreadable_record_is_refused_and_kept(string text)
    {
        Write("data/world/world.json", text);

        AssertRefused("data", "world.json", "cannot be read");
        Assert.Equal(text, File.ReadAllText(At("data/world/world.json")));
    }

    // Leaves what a start of the AppHost leaves.
    private WorldRecord Run(string data)
    {
        var world = Folder(data).Open();
        Write($"{data}/world/mesh-coordinator-0/log");
        Write(world.Volume is null ? $"{data}/world/postgres/PG_VERSION" : $"volumes/{world.Volume.Name}");
        if (world.Volume is null)
            WorldFolder.Stamp(At($"{data}/world/postgres"), world.Id);
        return world;
    }

    private void AssertRefused(string data, params string[] parts)
    {
        var refusal = Assert.Throws<DistributedApplicationException>(() => Folder(data).Open());
        Assert.All(parts, part => Assert.Contains(part, refusal.Message));
    }

    private WorldFolder Folder(string data) => new(At(data), _docker.Find, _remarks);

    private string At(string path) => Path.Combine(_docker.Folder, path);

    private void Write(string path, string text = "")
    {
        Directory.CreateDirectory(Path.GetDirectoryName(At(path))!);
        File.WriteAllText(At(path), text);
    }
}
