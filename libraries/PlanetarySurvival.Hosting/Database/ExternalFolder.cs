using System.Net.Sockets;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Hosting.Database;

/// <summary>
/// Pairs a database that the mesh did not create with its journals and Raft logs, in <c>DATA/external/ID</c>. The id is in the table
/// <c>apphost_world</c>, because an address says nothing about what is behind it. Nothing in the database is ever deleted.
/// </summary>
/// <param name="dataFolder">The data folder, which the caller has claimed.</param>
/// <param name="name">The database's resource, for messages.</param>
internal sealed class ExternalFolder(string dataFolder, string name)
{
    private const string TemporaryMark = "temporary";

    private readonly string _root = Path.Combine(dataFolder, "external");

    /// <summary>Whether a new world was asked for.</summary>
    public bool IsFresh { get; init; }

    /// <summary>Whether to take over a world whose journals are elsewhere.</summary>
    public bool MayAdopt { get; init; }

    /// <summary>Whether the database ends with its container. Its successor then deletes the folder.</summary>
    public bool IsTemporary { get; init; }

    /// <summary>See <see cref="Launch.LaunchSettings.Spell"/>.</summary>
    public Func<string, string> Spell { get; init; } = message => message;

    /// <summary>Returns the folder of the database's world, which may be new.</summary>
    /// <exception cref="DistributedApplicationException">The mesh must not start on this database.</exception>
    public async Task<string> OpenAsync(string? connectionString, CancellationToken cancellation)
    {
        try
        {
            await using var database = NpgsqlDataSource.Create(DatabaseAddress.Parse(connectionString));
            return await OpenAsync(async sql =>
            {
                await using var command = database.CreateCommand(sql);
                return await command.ExecuteScalarAsync(cancellation);
            });
        }
        catch (Exception problem) when (problem is FormatException or NpgsqlException or SocketException or TimeoutException)
        {
            throw Refusal($"cannot be used: {problem.Message}");
        }
    }

    private async Task<string> OpenAsync(Func<string, Task<object?>> run)
    {
        var id = await HasTableAsync("apphost_world") ? await run("SELECT world FROM apphost_world") as Guid? : null;
        if (await HasTableAsync("region_fences"))
        {
            if (IsFresh)
                throw Refusal("holds a world, and --fresh never deletes a database that the mesh did not create. Empty it yourself.");
            if (id is { } known && Directory.Exists(FolderOf(known)))
                return FolderOf(known);
            if (!MayAdopt)
            {
                throw Refusal(
                    $"holds a world whose journals are not in '{dataFolder}'. Use its own folder with --data FOLDER, or an empty database. "
                    + $"To take the world over, stop its mesh, put its account keys into '{Path.Combine("secrets", "account-keys")}' in "
                    + "this folder, and start once with --MeshHost:Adopt=true.");
            }
        }

        // An adopted world gets a new id too, so that its former folder is refused from now on.
        var fresh = Guid.NewGuid();
        await run("CREATE TABLE IF NOT EXISTS apphost_world (id INT4 PRIMARY KEY, world UUID NOT NULL)");
        await run($"INSERT INTO apphost_world (id, world) VALUES (1, '{fresh}') ON CONFLICT (id) DO UPDATE SET world = excluded.world");
        DurableFolder.Create(FolderOf(fresh));
        if (IsTemporary)
        {
            foreach (var ended in Directory.GetDirectories(_root).Where(folder => File.Exists(Path.Combine(folder, TemporaryMark))))
                Directory.Delete(ended, recursive: true);
            await File.WriteAllTextAsync(Path.Combine(FolderOf(fresh), TemporaryMark), "");
        }

        return FolderOf(fresh);

        async Task<bool> HasTableAsync(string table) =>
            await run($"SELECT 1 FROM pg_catalog.pg_tables WHERE schemaname = current_schema AND tablename = '{table}'") is not null;
    }

    private string FolderOf(Guid id) => Path.Combine(_root, $"{id}");

    private DistributedApplicationException Refusal(string reason) => new(Spell($"The database '{name}' {reason}"));
}
