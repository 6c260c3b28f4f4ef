using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// The planet's ground between eight voxels, before any edit: interpolated as <see cref="Voxels.VoxelField.Sample"/> does. Remembers the last cell,
/// so that a walk of short steps asks for each only once.
/// </summary>
internal struct BaseCell(VoxelSource voxels)
{
    private const double VoxelsPerMetre = 1 / ChunkId.VoxelMetres;
    private const double VoxelsMax = 1 << 25;

    private (int X, int Y, int Z)? _voxel;
    private ulong _corners;

    /// <summary>Metres of rock (positive) or height over it (negative), at most about two. What lies beyond all chunks is air.</summary>
    /// <param name="place">Metres from the planet's centre.</param>
    public double DepthMetres(DoubleVector place)
    {
        var (vx, vy, vz) = (place.X * VoxelsPerMetre, place.Y * VoxelsPerMetre, place.Z * VoxelsPerMetre);
        if (!(Math.Abs(vx) < VoxelsMax && Math.Abs(vy) < VoxelsMax && Math.Abs(vz) < VoxelsMax))
            return VoxelDensity.Min * (1.0 / VoxelDensity.UnitsPerMetre);

        var (fx, fy, fz) = (Math.Floor(vx), Math.Floor(vy), Math.Floor(vz));
        if (_voxel != ((int)fx, (int)fy, (int)fz))
            (_voxel, _corners) = (((int)fx, (int)fy, (int)fz), voxels.CellOf((int)fx, (int)fy, (int)fz));

        var (tx, ty, tz) = (vx - fx, vy - fy, vz - fz);
        var near = Blend(Blend(Corner(0), Corner(1), tx), Blend(Corner(2), Corner(3), tx), ty);
        var far = Blend(Blend(Corner(4), Corner(5), tx), Blend(Corner(6), Corner(7), tx), ty);
        return Blend(near, far, tz) * (1.0 / VoxelDensity.UnitsPerMetre);
    }

    private readonly sbyte Corner(int index) => (sbyte)(_corners >> 8 * index);

    private static double Blend(double from, double to, double t) => from + (to - from) * t;
}
