using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using static PlanetarySurvival.World.Terrain.Formula;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// Continents, mountains, bluffs, caves in storeys, and four ores. Worlds store their edits as deltas against it, so neither a number
/// nor the order of an operation may change. Lengths are in metres.
/// </summary>
internal static class StandardPlanet
{
    public const double Gravity = 9.81;

    private const float SeaLevel = -15;
    private const float KnollMetres = 4.2f;
    private const float BumpMetres = 0.9f;
    private const float PebbleMetres = 0.12f;
    private const float RoughPebbles = 4;

    // Half the height of the highest bluff.
    private const float BluffMetres = 6.5f;

    public static void Declare(PlanetBuilder planet)
    {
        var (continent, landMetres, mountainMetres) = Sizes(planet.RadiusMetres);
        var rough = AwayFromPoles(300, Math.Min(1200, 0.5 * planet.RadiusMetres));
        var pebbles = Noise(3, 6.25, PebbleMetres);
        var gentle = Noise(1, 100, KnollMetres) + Noise(2, 25, BumpMetres) + pebbles;
        var lands = Noise(4, continent, landMetres)
            + Noise(5, Math.Min(continent / 2, 3200), 0.4f * landMetres)
            + Noise(6, Math.Min(continent / 2, 400), 0.2f * landMetres);

        var mountains = Noise(7, Math.Min(continent, 1600));
        var mountainous = (mountains * 2.5f - 0.05f).Smoothstep();
        var (ranges, crags) = (1 - Noise(8, Math.Min(continent, 800)).Abs(), 1 - Noise(9, 200).Abs());
        var ridges = ranges * ranges * 0.72f + crags * crags * 0.28f;

        // A bluff stands where its noise passes 0, and overhangs where that is aslant.
        var bluffHeight = (mountains * 2.5f + 0.5f).Clamp(0, 1) * BluffMetres;
        var side = (Noise(10, 100) * 15).Clamp(-1, 1);
        var bluffs = bluffHeight * (side * (1.5f - side * side * 0.5f));
        var steep = bluffHeight * (1 - side * side);
        planet.Height = gentle + rough * (lands - 20 + mountainMetres * mountainous * ridges + bluffs + pebbles * RoughPebbles);
        planet.Caves = Tunnels() + Hindrance(Noise(14, Math.Min(continent, 400)), steep, rough);

        // The mottle makes the borders of materials ragged. Mountains and the steep middle of bluffs have less soil.
        var mottle = gentle + pebbles * 25;
        var soilMetres = 2.4f - (mountainous * 3.5f + steep * 0.6f) * rough + mottle * 0.2f;
        var isSandy = SeaLevel + 2.5f + mottle * 0.4f > GroundHeight | -mottle > 2.6f;
        DeclareOres(planet);
        planet.Material = Where(Depth < soilMetres, Where(isSandy, Material.Sand, Material.Soil), planet.Material);
        planet.AddMaterial(Material.Ice, GroundHeight > 0.45f * mountainMetres + mottle * 3.2f & Depth < 2.5f);
        planet.SeaLevel = SeaLevel;
        planet.Gravity = Gravity;
    }

    /// <summary>No ground is higher. The air of the chunks above it counts as stone, so this is part of the terrain too.</summary>
    public static float HighestMetres(int radiusMetres)
    {
        var (_, land, mountain) = Sizes(radiusMetres);
        return (KnollMetres + BumpMetres + PebbleMetres) * NoiseLayer.ValueMax + (land + 0.4f * land + 0.2f * land) * NoiseLayer.ValueMax
            + mountain + BluffMetres + RoughPebbles * PebbleMetres * NoiseLayer.ValueMax;
    }

    // Continents are about half the radius wide, and a small planet has less relief.
    private static (double Continent, float Land, float Mountain) Sizes(int radiusMetres)
    {
        var continent = (1 << BitOperations.Log2((uint)(0.5 * radiusMetres / ChunkId.VoxelMetres))) * ChunkId.VoxelMetres;
        return (continent, (float)Math.Min(72, 0.12 * continent), (float)Math.Min(140, 0.15 * continent));
    }

    // A tunnel lies where a sheet of noise meets a storey. Caverns have the storeys' floors, with pits in them.
    private static Formula Tunnels()
    {
        const float storeyMetres = 26;
        const float halfWidth = 3.2f;
        const float flatness = 1.3f;
        const float halfFloor = 1.25f;
        var sheet = Noise(11, 50);
        var storeys = ((GroundHeight - Depth + Noise(12, 50) * 15) * (1 / storeyMetres)).Wrap();
        var overStorey = storeys * storeyMetres;

        var (across, high) = (sheet.Abs() * 42, storeys.Abs() * storeyMetres * flatness);
        var tunnel = Max(Max(across, high), (across + high) * 0.62f) - halfWidth;
        var floor = Min(sheet * 20 + 1, halfFloor) - (overStorey + (halfWidth / flatness + halfFloor)).Abs();
        var cavern = Max((0.5f - Noise(13, 100)) * 60 + Max(0, 14 - Depth), floor);
        var relief = Noise(18, 6.25, 0.9f) * ((overStorey + halfWidth / flatness).Abs() * 0.5f).Clamp(0.4f, 1);
        return Min(tunnel, cavern) + relief;
    }

    // Rock that closes caves: outside the hollow lands, deep down, under a thin roof and near the poles. Roofs open in steep bluffs.
    private static Formula Hindrance(Formula hollows, Formula steep, Formula rough)
    {
        var roof = ((0.2f - hollows + (BluffMetres - steep) * 0.09f) * 40).Clamp(0, 6);
        return Max(0, (0.08f - hollows) * 300) + Max(0, (Depth - 108) * 0.5f) + Max(0, roof - Depth) + (1 - rough) * 42;
    }

    private static void DeclareOres(PlanetBuilder planet)
    {
        var (veins, lodes, places) = (Noise(15, 25), Noise(16, 25), Noise(17, 200));
        planet.Material = Material.Stone;
        planet.AddMaterial(Material.Coal, veins > 0.26f & places > 0 & Depth > 3 & Depth < 70);
        planet.AddMaterial(Material.Iron, veins < -0.32f & Depth > 2 & Depth < 130);
        planet.AddMaterial(Material.Copper, lodes > 0.35f & Depth > 15 & Depth < 160);
        planet.AddMaterial(Material.Titanium, lodes < -0.4f & places < 0 & Depth > 70 & Depth < 220);
    }
}
