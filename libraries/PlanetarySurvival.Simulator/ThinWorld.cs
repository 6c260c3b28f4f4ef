using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulator;

/// <summary>The planet of all simulated meshes. What was generated once is kept for all seeds, so that the ground costs next to nothing.</summary>
internal static class ThinWorld
{
    /// <summary>The pole lies in the middle of a region's height, so that four regions meet there and not eight.</summary>
    public const int RadiusMetres = 9000;

    /// <summary>Chunks at or below this height are far from every player; tests put old edits there.</summary>
    public const int OldEditsY = 330;

    private static readonly ConcurrentDictionary<(ulong Planet, ChunkId Id), ChunkVoxels> Chunks = new();

    private static readonly ConditionalWeakTable<GameDefinition, Planet> GamePlanets = [];
    private static readonly ConditionalWeakTable<Planet, EntityRecord[]> Drops = [];

    public static Planet Planet { get; } = new(7, RadiusMetres);

    /// <summary>The four regions that meet at the pole.</summary>
    public static RegionId[] Regions { get; } = [.. from x in new[] { 1, -1 } from z in new[] { 1, -1 } select RegionId.At(Beside(x, z), 0)];

    /// <summary>The item drops that a new world has.</summary>
    public static EntityRecord[] SpawnedOn(Planet planet) =>
        Drops.GetValue(planet, _ => [.. Regions.SelectMany(region => SpawnDrops.In(region, planet))]);

    public static void Generate(ChunkVoxels blank, Planet planet)
    {
        var made = Chunks.GetOrAdd((planet.Voxels.Tape.Key, blank.Id), key => ChunkVoxels.Generate(planet, key.Id));
        made.Density.CopyTo(blank.Density, 0);
        made.Material.CopyTo(blank.Material, 0);
    }

    /// <summary>The ground some metres beside the pole.</summary>
    public static WorldPosition Beside(double x, double z, GameDefinition? game = null) =>
        PlanetOf(game).Surface(WorldPosition.FromMetres(x, RadiusMetres, z));

    /// <summary>A game's planet at this size. Its players spawn at the pole, like the simulator's own.</summary>
    public static Planet PlanetOf(GameDefinition? game) => game is null ? Planet : GamePlanets.GetValue(game, Create);

    private static Planet Create(GameDefinition game)
    {
        var planet = Planet.Read(Planet.Seed, World.Terrain.DesignFormat.Write(game.CreatePlanet(Planet.Seed, RadiusMetres).Design));
        var pole = planet.Surface(default).MetresFromCentre - RadiusMetres;
        return planet.IsStandard ? Planet : Math.Abs(pole) < 500 ? planet : throw new InvalidOperationException(
            $"The simulator plays at the north pole, where the ground must be within 500 m of the altitude 0, but is at {pole:0} m.");
    }
}
