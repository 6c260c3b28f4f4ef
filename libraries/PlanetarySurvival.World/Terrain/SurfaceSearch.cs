using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>Finds the highest ground on a line through the planet's centre: by bounds, then in short steps, and then by halves.</summary>
internal static class SurfaceSearch
{
    // An overhang that is thinner may be missed.
    private const double StepMetres = 0.2;
    private const int Steps = 16;
    private const double StretchMetresMin = 4;
    private const int Halvings = 24;
    private const int StepsRoughly = 6;
    private const double RoughMetres = 0.3;

    /// <summary>
    /// Metres from the centre to the highest ground in a direction of length 1; half the radius if there is none above that.
    /// </summary>
    public static double Metres(VoxelSource voxels, DoubleVector direction)
    {
        var cell = new BaseCell(voxels);
        var lowest = voxels.Tape.RadiusMetres / 2.0;
        var metres = voxels.SkyMetres;
        var stretch = metres - lowest;
        while (metres > lowest)
        {
            var clear = ClearMetres(voxels.Tape, direction, metres, stretch);
            metres -= clear;
            if (clear == stretch)
            {
                stretch *= 2;
            }
            else if (stretch > StretchMetresMin)
            {
                stretch = Math.Max(StretchMetresMin, Math.Min(stretch / 3, voxels.Tape.RadiusMetres / 64));
            }
            else
            {
                for (var i = 0; i < Steps; i++, metres -= StepMetres)
                {
                    if (cell.DepthMetres(direction * (metres - StepMetres)) > 0)
                        return Between(ref cell, direction, metres - StepMetres, metres);
                }
            }
        }

        return lowest;
    }

    /// <summary>
    /// About as many metres, without caves and below overhangs. Each step goes as far up or down as there is rock or air.
    /// </summary>
    public static double MetresRoughly(VoxelSource voxels, DoubleVector direction)
    {
        double radius = voxels.Tape.RadiusMetres;
        var metres = radius;
        for (var i = 0; i < StepsRoughly; i++)
        {
            var depth = voxels.ValueAt(Output.Depth, direction * metres);
            metres = Math.Clamp(metres + depth, radius / 2, voxels.SkyMetres);
            if (Math.Abs(depth) < RoughMetres)
                break;
        }

        return metres;
    }

    // How much of a stretch, from its top down, certainly has no rock in the voxels around it.
    private static double ClearMetres(Tape tape, DoubleVector direction, double top, double stretch)
    {
        const double cellDiagonalMetres = 1.36;
        var upper = direction * (top / ChunkId.VoxelMetres);
        var lower = direction * ((top - stretch) / ChunkId.VoxelMetres);
        var longest = Math.Max(Math.Abs(direction.X), Math.Max(Math.Abs(direction.Y), Math.Abs(direction.Z)));
        var bounds = VoxelProbe.Mine.Bounds;
        var origin = (First(upper.X, lower.X), First(upper.Y, lower.Y), First(upper.Z, lower.Z));
        bounds.Find(tape, origin, (int)(longest * stretch / ChunkId.VoxelMetres) + 3, across: 1, Output.Height);
        return Math.Clamp(top - tape.RadiusMetres - bounds.High(tape[Output.Height]) - cellDiagonalMetres, 0, stretch);

        static int First(double one, double other) => (int)Math.Floor(Math.Min(one, other));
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
}
