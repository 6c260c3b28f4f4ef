using System.IO.Compression;
using Npgsql;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>What a world has recorded of its planet. Its edits are deltas against that terrain, so it never changes.</summary>
/// <param name="Seed">An unsigned 64-bit number.</param>
/// <param name="RadiusMetres">The radius.</param>
/// <param name="Generator">See <see cref="GeneratorOf"/>.</param>
/// <param name="Fingerprint">Of a game's own planet; null for the standard one.</param>
internal sealed record StoredPlanet(decimal Seed, int RadiusMetres, int Generator, long? Fingerprint)
{
    public const string NewWorld =
        "To begin a new world, start the AppHost with --fresh, which discards this one, or with --data FOLDER; in a cluster, use an " +
        "empty database and new volumes.";

    /// <summary>A client on a link of 150 kbit/s gets a part within its time limit.</summary>
    private const int PartBytes = 256 * 1024;

    /// <summary>1 is the standard planet, and 2 a design. Other voxels from the same design and seed would need a new number.</summary>
    public static int GeneratorOf(Planet planet) => planet.IsStandard ? 1 : 2;

    /// <summary>Stores a game's own planet in a new world, whose settings have just been written.</summary>
    public static async Task RecordAsync(NpgsqlConnection connection, Planet planet, CancellationToken cancellation)
    {
        using var compressed = new MemoryStream();
        await using (var brotli = new BrotliStream(compressed, CompressionLevel.Optimal))
            brotli.Write(DesignFormat.Write(planet.Design));

        foreach (var (number, part) in compressed.ToArray().Chunk(PartBytes).Index())
        {
            await using var add = connection.Command(WorldSettingsSql.AddPlanetPart, number, part);
            await add.ExecuteNonQueryAsync(cancellation);
        }

        await using var set = connection.Command(WorldSettingsSql.SetPlanet, (long)planet.Fingerprint);
        await set.ExecuteNonQueryAsync(cancellation);
    }

    /// <summary>Why a server with this planet cannot run the world.</summary>
    public IEnumerable<string> Conflicts(Planet planet)
    {
        if (Seed != planet.Seed)
            yield return $"Planet:Seed is {planet.Seed}, but the world was created with {Seed}.";
        if (RadiusMetres != planet.RadiusMetres)
            yield return $"Planet:RadiusMetres is {planet.RadiusMetres}, but the world was created with {RadiusMetres}.";
        else if (Fingerprint != (planet.IsStandard ? null : (long)planet.Fingerprint))
            yield return $"{Difference(planet)} A world keeps its planet: undo the change. {NewWorld}";
        else if (Generator != GeneratorOf(planet))
            yield return $"The terrain generator version is {GeneratorOf(planet)}, but the world was created with {Generator}.";
    }

    private string Difference(Planet planet) =>
        Fingerprint is null ? "The game declares a planet, but the world was created with the standard one."
        : planet.IsStandard ? "The world was created with a game's own planet, but this build declares none."
        : "The game's planet differs from the one that the world was created with.";
}
