using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>Computes <see cref="Formula.AwayFromPoles"/>, in double precision.</summary>
internal readonly record struct PolarRamp(double FromMetres, double PerMetre)
{
    /// <summary>The value at a voxel. It never falls as a coordinate moves away from 0.</summary>
    public float At(double x, double z)
    {
        var t = (Math.Sqrt(x * x + z * z) * ChunkId.VoxelMetres - FromMetres) * PerMetre;
        return t <= 0 ? 0 : t >= 1 ? 1 : (float)(t * t * (3 - 2 * t));
    }
}
