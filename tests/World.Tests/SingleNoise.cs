using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World.Tests;

internal static class SingleNoise
{
    [ThreadStatic]
    private static VoxelList? t_voxel;

    /// <summary>The value at one voxel.</summary>
    public static float At(this NoiseLayer noise, int x, int y, int z)
    {
        var value = 0f;
        t_voxel ??= new VoxelList();
        t_voxel.Begin((x, y, z));
        t_voxel.Add(0, 0, 0, tag: 0);
        noise.At<Lanes1>(t_voxel, ref value);
        return value;
    }
}
