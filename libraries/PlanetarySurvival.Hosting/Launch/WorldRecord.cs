using System.Text.Json;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Hosting.Launch;

/// <summary>The file <c>world/world.json</c>: which world a data folder holds, and where its database is.</summary>
/// <param name="Id">The world's random id.</param>
/// <param name="Folder">Where the folder <c>world</c> was at the last start, which tells a copy from a move.</param>
/// <param name="Volume">The volume of its CockroachDB; null if it is in the folder's own PostgreSQL.</param>
internal sealed record WorldRecord(string Id, string Folder, WorldVolume? Volume)
{
    private const string FileName = "world.json";

    private static readonly JsonSerializerOptions Format = new(JsonSerializerDefaults.Web)
    {
        WriteIndented = true,
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    /// <summary>Null if the folder has none.</summary>
    /// <exception cref="DistributedApplicationException">It cannot be read.</exception>
    public static WorldRecord? Read(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            return File.Exists(path) ? JsonSerializer.Deserialize<WorldRecord>(File.ReadAllText(path), Format) ?? throw new JsonException("It is null.") : null;
        }
        catch (Exception problem) when (problem is JsonException or IOException or UnauthorizedAccessException)
        {
            throw new DistributedApplicationException(
                $"'{path}' names the world's database, but cannot be read: {problem.Message} Repair it, or delete it and start with --fresh.");
        }
    }

    public void Write()
    {
        DurableFolder.Create(Folder);
        DurableFile.Write(Path.Combine(Folder, FileName), JsonSerializer.SerializeToUtf8Bytes(this, Format));
    }
}

/// <summary>A volume of "docker" or "podman".</summary>
internal sealed record WorldVolume(string Engine, string Name)
{
    public override string ToString() => $"the {Engine} volume {Name}";
}
