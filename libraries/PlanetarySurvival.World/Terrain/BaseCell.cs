using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// The planet's ground between eight voxels, before any edit: interpolated as <see cref="VoxelField.Sample"/> does. Remembers the last cell,
/// so that a walk of short steps asks for each only once.
/// </summary>
internal struct BaseCell(VoxelSource voxels)
{
    private const double VoxelsPerMetre = 1 / ChunkId.VoxelMetres;
    private const double VoxelsMax = 1 << 25;

    private (int X, int Y, int Z)? _voxel;
    private CellCorners _cell;

    /// <summary>Metres of rock (positive) or height over it (negative), at most about two. What lies beyond all chunks is air.</summary>
    /// <param name="place">Metres from the planet's centre.</param>
    public double DepthMetres(DoubleVector place)
    {
        var (vx, vy, vz) = (place.X * VoxelsPerMetre, place.Y * VoxelsPerMetre, place.Z * VoxelsPerMetre);
        if (!(Math.Abs(vx) < VoxelsMax && Math.Abs(vy) < VoxelsMax && Math.Abs(vz) < VoxelsMax))
            return VoxelDensity.Min * (1.0 / VoxelDensity.UnitsPerMetre);

        var (fx, fy, fz) = (Math.Floor(vx), Math.Floor(vy), Math.Floor(vz));
        if (_voxel != ((int)fx, (int)fy, (int)fz))
            (_voxel, _cell) = (((int)fx, (int)fy, (int)fz), voxels.CellOf((int)fx, (int)fy, (int)fz));

        var (tx, ty, tz) = (vx - fx, vy - fy, vz - fz);
        var near = Blend(Blend(_cell.D000, _cell.D100, tx), Blend(_cell.D010, _cell.D110, tx), ty);
        var far = Blend(Blend(_cell.D001, _cell.D101, tx), Blend(_cell.D011, _cell.D111, tx), ty);
        return Blend(near, far, tz) * (1.0 / VoxelDensity.UnitsPerMetre);
    }

    private static double Blend(double from, double to, double t) => from + (to - from) * t;
}
