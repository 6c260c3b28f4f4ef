using PlanetarySurvival.World.Queries;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Reach;

/// <summary>All that is solid: terrain, structures, pieces and plants. Points are metres from the planet's centre.</summary>
internal sealed class Obstacles(VoxelField terrain, SolidStructures structures)
{
    private const double BackOffMetres = 0.02;

    public VoxelField Terrain => terrain;

    public SolidStructures Structures => structures;

    public bool AreBetween(DoubleVector from, DoubleVector to) => FreeShare(from, to, marginMetres: 0) < 1;

    /// <summary>
    /// The share of a line segment that ends at least a margin before the first obstacle. It never enters or leaves a closed room, whatever
    /// gaps that has.
    /// </summary>
    public double FreeShare(DoubleVector from, DoubleVector to, double marginMetres)
    {
        var length = (to - from).Length;
        if (length == 0)
            return 1;

        var direction = (to - from) * (1 / length);
        var reach = length + marginMetres;
        var free = GroundRay.TryCast(terrain, from, direction, reach, out var ground) ? ground.DistanceMetres : reach;
        free *= structures.FirstAlong(from, from + direction * free, except: default)?.Share ?? 1;
        var metres = free < reach ? free - marginMetres : length;
        while (metres > 0 && structures.IsSealedBetween(from, from + direction * metres))
            metres -= BackOffMetres;
        return Math.Max(metres, 0) / length;
    }
}
