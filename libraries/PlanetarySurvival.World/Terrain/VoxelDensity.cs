namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// The density of a voxel: an 8-bit signed distance to the surface in 1/64 m, positive in rock and clamped to about two metres. It is interpolated trilinearly
/// between voxels, and the surface is at 0.
/// </summary>
internal static class VoxelDensity
{
    /// <summary>Density units per metre.</summary>
    public const int UnitsPerMetre = 64;

    /// <summary>A voxel this far from the surface has the least or the greatest density.</summary>
    public const float SaturatedMetres = 2;

    /// <summary>Air, 1.98 m or more from rock.</summary>
    public const sbyte Min = -127;

    /// <summary>Rock, 1.98 m or more from air.</summary>
    public const sbyte Max = 127;
}
