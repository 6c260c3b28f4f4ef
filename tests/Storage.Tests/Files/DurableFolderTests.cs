namespace PlanetarySurvival.Storage.Tests.Files;

public sealed class DurableFolderTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("planetary-folder-").FullName;

    [Fact]
    public void Folders_are_created_and_files_replaced()
    {
        var folder = Path.Combine(_root, "a", "ö");
        DurableFolder.Create(folder + Path.DirectorySeparatorChar);
        File.WriteAllText(Path.Combine(folder, "file"), "old");
        File.WriteAllText(Path.Combine(folder, "draft"), "new");

        DurableFolder.Replace(Path.Combine(folder, "draft"), Path.Combine(folder, "file"));

        Assert.Equal("new", File.ReadAllText(Assert.Single(Directory.GetFiles(folder))));
    }

    [Fact]
    public void A_folder_that_cannot_be_flushed_is_named()
    {
        Assert.SkipUnless(ServiceDefaults.HostPlatform.IsPosix, "Windows does not flush folders.");
        var missing = Path.Combine(_root, "missing");

        Assert.Contains(missing, Assert.Throws<IOException>(() => DurableFolder.Flush(missing)).Message);
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);
}
