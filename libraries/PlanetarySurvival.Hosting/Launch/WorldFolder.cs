using System.Security.Cryptography;
using System.Text;
using PlanetarySurvival.Hosting.Engines;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>Keeps a data folder's journals and Raft logs together with their database. On any other, the mesh would start and hide the world.</summary>
/// <param name="dataFolder">The data folder, which the caller has claimed.</param>
/// <param name="findEngine">See <see cref="ContainerEngine.Find"/>.</param>
/// <param name="remarks">Receives what the user should know.</param>
internal sealed class WorldFolder(string dataFolder, Func<string?, (ContainerEngine? Engine, string Reason)> findEngine, List<string> remarks)
{
    private const string StampFile = "world-id";
    private const string Cockroach = "cockroachdb";
    private const string Ways = "use another folder with --data FOLDER, or discard this world with --fresh.";

    private readonly string _folder = Path.Combine(dataFolder, "world");

    private string Postgres => Path.Combine(_folder, "postgres");

    private bool HasPostgres => File.Exists(Path.Combine(Postgres, "PG_VERSION"));

    // Services start only after their database, so it must exist if they have stored something.
    private bool HasRun => Directory.Exists(_folder) && Directory.EnumerateDirectories(_folder).Select(Path.GetFileName)
        .Any(name => name!.StartsWith("mesh-coordinator-", StringComparison.Ordinal) || name.StartsWith("game-server-", StringComparison.Ordinal));

    // Releases up to 1.0 kept no record, and named the volume after the folder's path.
    private string ReleasedVolume => VolumeName(Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(dataFolder)))[..10]);

    /// <summary>Returns the folder's world, which may be new.</summary>
    /// <exception cref="DistributedApplicationException">The world's database is not available. Nothing was changed.</exception>
    public WorldRecord Open()
    {
        var known = WorldRecord.Read(_folder);
        var (engine, reason) = findEngine(known?.Volume?.Engine);
        var world = known ?? Adopt(engine, reason);

        // A new world takes a volume. It is still new after a start that found no database at all.
        if (world.Volume is null && engine is not null && !HasPostgres && !HasRun)
            world = world with { Volume = new WorldVolume(engine.Name, VolumeName(world.Id)) };

        if (world.Volume is null)
            CheckPostgres(world);
        else
            CheckVolume(world, engine, reason);

        if (engine is null)
            remarks.Add($"Containers are not used: {reason}.");

        world = world with { Folder = _folder };
        if (world != known)
            world.Write();
        if (world.Volume is null && HasPostgres && ReadStamp() is null)
            Stamp(Postgres, world.Id);
        return world;
    }

    /// <summary>Deletes the world, with its volume.</summary>
    public void Discard()
    {
        if (!Directory.Exists(_folder))
            return;

        var known = WorldRecord.Read(_folder);
        if (known is null ? !HasPostgres : known.Volume is not null && !IsCopy(known))
        {
            var volume = known?.Volume?.Name ?? ReleasedVolume;
            if (findEngine(known?.Volume?.Engine).Engine is { } engine && engine.HasVolume(volume))
                engine.RemoveVolume(volume, Cockroach);
            else if (HasRun)
                remarks.Add($"The discarded world's volume was out of reach. If it still exists: {known?.Volume?.Engine ?? "docker"} volume rm {volume}");
        }

        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>Writes the world's id into PostgreSQL's folder. Inside the database, a restore would replace it.</summary>
    public static void Stamp(string postgres, string world) => DurableFile.Write(Path.Combine(postgres, StampFile), Encoding.UTF8.GetBytes(world));

    private WorldRecord Adopt(ContainerEngine? engine, string reason)
    {
        var id = ReadStamp() ?? RandomNumberGenerator.GetHexString(12, lowercase: true);
        var released = engine?.HasVolume(ReleasedVolume) is true ? new WorldVolume(engine.Name, ReleasedVolume) : null;
        if (released is not null && Directory.Exists(_folder) && !HasPostgres)
            return new WorldRecord(id, _folder, released);

        if (HasRun && !HasPostgres)
        {
            throw new DistributedApplicationException($"The database of the world in '{dataFolder}' should be in the volume {ReleasedVolume}, but " + (
                engine is null ? $"{reason}. Start Docker or Podman, {Ways}"
                    : $"{engine.Name} has no such volume. If the folder was moved, start it once at its former path. Otherwise {Ways}"));
        }

        if (released is not null)
            remarks.Add($"Another world from this path is in {released}: see docs/upgrading.md.");
        return new WorldRecord(id, _folder, Volume: null);
    }

    private void CheckPostgres(WorldRecord world)
    {
        if (HasRun && !HasPostgres)
            throw Refusal(world, "that folder is missing. Restore it");
        if (ReadStamp() is { } stamp && stamp != world.Id)
            throw Refusal(world, $"that folder now holds world {stamp}. Put the right one back");
    }

    private void CheckVolume(WorldRecord world, ContainerEngine? engine, string reason)
    {
        var volume = world.Volume!;
        if (engine?.Name != volume.Engine)
            throw Refusal(world, engine is null ? $"{reason}. Start {volume.Engine}" : $"{engine.Name} was chosen. Choose {volume.Engine}");
        if (HasRun && !engine.HasVolume(volume.Name))
            throw Refusal(world, $"{engine.Name} has no such volume. Switch to the context that has it");
        if (IsCopy(world))
            throw Refusal(world, $"this is a copy of '{world.Folder}', which uses that volume. Start the original");
    }

    private bool IsCopy(WorldRecord world)
    {
        if (world.Folder == _folder || WorldRecord.Read(world.Folder)?.Id != world.Id)
            return false;

        // A link, a mapped drive or another letter case gives one folder two paths.
        var probe = Path.GetRandomFileName();
        using (File.Create(Path.Combine(_folder, probe), bufferSize: 0, FileOptions.DeleteOnClose))
            return !File.Exists(Path.Combine(world.Folder, probe));
    }

    private string? ReadStamp() => Path.Combine(Postgres, StampFile) is var path && File.Exists(path) ? File.ReadAllText(path).Trim() : null;

    private DistributedApplicationException Refusal(WorldRecord world, string causeAndRemedy) =>
        new($"The database of world {world.Id} ('{dataFolder}') is in {world.Volume?.ToString() ?? $"'{Postgres}'"}, but {causeAndRemedy}, {Ways}");

    private static string VolumeName(string id) => $"planetary-survival-{id}-{Cockroach}";
}
