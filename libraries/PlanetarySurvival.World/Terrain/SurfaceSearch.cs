using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// Finds the highest ground along a line through the planet's centre: down from above all peaks until there is rock, then by halves.
/// </summary>
internal static class SurfaceSearch
{
    // Overhangs are thicker than this; what is thinner may be missed.
    private const double FineStepMetres = 0.2;

    // Ground comes nearer by no more than this many metres for each metre down. A bluff at its very worst exceeds it, but only within its own few metres.
    private const double SlopeMax = 4;
    private const double NearMetres = 4;
    private const int Halvings = 24;
    private const int StepsRoughly = 6;
    private const double RoughMetres = 0.3;

    /// <summary>Metres from the centre to the highest ground in a direction of length 1.</summary>
    public static double Metres(TerrainShell shell, TerrainRecipe recipe, DoubleVector direction)
    {
        var cell = new BaseCell(shell);
        double lowest = recipe.RadiusMetres + recipe.LowMetres - TerrainRecipe.CaveDepthMetresMax - 2;
        double metres = recipe.RadiusMetres + recipe.HighMetres + 2;
        while (metres > lowest)
        {
            var ground = GroundMetres(recipe, direction * metres);
            if (ground < -NearMetres)
            {
                metres -= Math.Max(FineStepMetres, (-ground - NearMetres) / SlopeMax);
                continue;
            }

            if (cell.DepthMetres(direction * metres) > 0)
                return Between(ref cell, direction, metres, metres + FineStepMetres);
            metres -= FineStepMetres;
        }

        return lowest;
    }

    /// <summary>
    /// About as many metres, without caves and below overhangs: from the mean surface each step goes as far up or down as there is rock or air. Ten times
    /// faster, for maps.
    /// </summary>
    public static double MetresRoughly(TerrainRecipe recipe, DoubleVector direction)
    {
        double metres = recipe.RadiusMetres;
        for (var i = 0; i < StepsRoughly; i++)
        {
            var ground = GroundMetres(recipe, direction * metres);
            metres += ground;
            if (Math.Abs(ground) < RoughMetres)
                break;
        }

        return metres;
    }

    private static double Between(ref BaseCell cell, DoubleVector direction, double rock, double air)
    {
        for (var i = 0; i < Halvings; i++)
        {
            var middle = 0.5 * (rock + air);
            if (cell.DepthMetres(direction * middle) > 0)
                rock = middle;
            else
                air = middle;
        }

        return rock;
    }

    /// <summary>Metres of rock at the nearest voxel, before caves are cut out.</summary>
    public static double GroundMetres(TerrainRecipe recipe, DoubleVector place)
    {
        const double voxelsPerMetre = 1 / ChunkId.VoxelMetres;
        return TerrainPoint.GroundMetres(
            recipe, (int)Math.Floor(place.X * voxelsPerMetre + 0.5), (int)Math.Floor(place.Y * voxelsPerMetre + 0.5),
            (int)Math.Floor(place.Z * voxelsPerMetre + 0.5), out _, out _, out _, out _);
    }
}
