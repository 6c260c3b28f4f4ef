using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World.Tests;

internal static class Densities
{
    extension(VoxelDensity)
    {
        public static sbyte FromMetres(double metres) => (sbyte)Math.Round(
            Math.Clamp(metres * VoxelDensity.UnitsPerMetre, VoxelDensity.Min, VoxelDensity.Max), MidpointRounding.AwayFromZero);
    }
}
