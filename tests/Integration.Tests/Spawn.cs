using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>Where a new player starts, instead of a random place up to 42 m from the pole.</summary>
internal sealed record Spawn(WorldPosition Place, RegionId Region)
{
    public static Planet DefaultPlanet { get; } = new(20261123, 8000);

    public Inventory Carried { get; init; }

    /// <summary>One bit for each known technology.</summary>
    public long Technologies { get; init; }

    /// <summary>One metre before the first border on the way of <see cref="Walker.AroundThePole"/>.</summary>
    public static Spawn BesideBorder => At(-1, 6);

    /// <summary>On the ground, in metres from the pole.</summary>
    public static Spawn At(double x, double z) => Below(x, DefaultPlanet.RadiusMetres, z);

    /// <summary>On the ground in a direction from the planet's centre.</summary>
    public static Spawn Below(double x, double y, double z)
    {
        var place = DefaultPlanet.Surface(WorldPosition.FromMetres(x, y, z));
        return new Spawn(place, RegionId.At(place, 0));
    }

    /// <summary>An inventory as the database has it.</summary>
    public static byte[] Stored(Inventory inventory) =>
        [.. Enumerable.Range(0, Inventory.ItemCount).SelectMany(item => BitConverter.GetBytes(inventory[item]))];

    /// <summary>Writes the player's row for an account that has not played yet. A second call only moves the player.</summary>
    public async Task SaveAsync(ITestMesh mesh, string name)
    {
        await using var database = await mesh.OpenDatabaseAsync();
        await using var insert = database.CreateCommand("""
            INSERT INTO players (player, epoch, session, x, y, z, region, inventory, technologies, updated_at)
            SELECT player, 1, 0, $1, $2, $3, $4, $5, $6, now() FROM accounts WHERE name = $7
            ON CONFLICT (player) DO UPDATE SET x = $1, y = $2, z = $3, region = $4
            """);
        foreach (var value in (object[])[Place.X, Place.Y, Place.Z, (long)Region.Packed, Stored(Carried), Technologies, name])
            insert.Parameters.AddWithValue(value);
        Assert.Equal(1, await insert.ExecuteNonQueryAsync());
    }
}
