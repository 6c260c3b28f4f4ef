using Npgsql;
using PlanetarySurvival.Hosting.Database;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.AppHost.Tests.Composing;

public sealed class ExternalFolderTests : IDisposable
{
    private readonly string _data = Directory.CreateTempSubdirectory("apphost-tests-").FullName;

    private ExternalFolder Folder => new(_data, "world");

    public void Dispose() => Directory.Delete(_data, recursive: true);

    [Fact]
    public async Task Each_database_keeps_its_own_journals_and_fresh_deletes_nothing()
    {
        var (one, other) = (await SharedPostgres.CreateDatabaseAsync(), await SharedPostgres.CreateDatabaseAsync());
        var fresh = new ExternalFolder(_data, "world") { IsFresh = true };
        var journals = await RunAsync(Folder, one);

        Assert.NotEqual(journals, await RunAsync(fresh, other));
        await AssertRefusedAsync(fresh, one, "never deletes a database");
        Assert.Equal(journals, await RunAsync(Folder, one));
    }

    [Fact]
    [Trait("Tier", "2")]
    public async Task The_world_of_another_mesh_is_refused_until_it_is_adopted() =>
        await AssertAdoptionAsync(await SharedPostgres.CreateDatabaseAsync());

    [Fact]
    [Trait("Tier", "2")]
    public async Task The_same_holds_on_CockroachDB()
    {
        await using var server = await CockroachServer.StartAsync();
        await DatabaseHealthCheck.CreateDatabaseFirst(new(server.ConnectionString), default);
        await AssertAdoptionAsync(server.ConnectionString);
    }

    [Fact]
    public async Task A_container_without_a_volume_leaves_only_its_last_folder()
    {
        var temporary = new ExternalFolder(_data, "world") { IsTemporary = true };
        var folders = new List<string>();
        foreach (var folder in (ExternalFolder[])[Folder, temporary, temporary])
            folders.Add(await RunAsync(folder, await SharedPostgres.CreateDatabaseAsync()));

        Assert.Equal([true, false, true], folders.Select(Directory.Exists));
    }

    private async Task AssertAdoptionAsync(string database)
    {
        var former = new ExternalFolder(Path.Combine(_data, "former"), "world");
        await RunAsync(former, database);

        await AssertRefusedAsync(Folder, database, "--MeshHost:Adopt=true");
        Assert.Equal(await RunAsync(new(_data, "world") { MayAdopt = true }, database), await RunAsync(Folder, database));
        await AssertRefusedAsync(former, database, "whose journals are not in");
    }

    private static async Task AssertRefusedAsync(ExternalFolder folder, string database, string text) =>
        Assert.Contains(text, (await Assert.ThrowsAsync<DistributedApplicationException>(() => RunAsync(folder, database))).Message);

    // Leaves what a start of the coordinators leaves.
    private static async Task<string> RunAsync(ExternalFolder folder, string database)
    {
        var path = await folder.OpenAsync(database, default);
        await using var source = NpgsqlDataSource.Create(database);
        await using var migration = source.CreateCommand(
            await File.ReadAllTextAsync(SourceRoot.Find("MeshCoordinator", "Storage", "Migrations", "0001-region-fences.sql")));
        await migration.ExecuteNonQueryAsync();
        return path;
    }
}
