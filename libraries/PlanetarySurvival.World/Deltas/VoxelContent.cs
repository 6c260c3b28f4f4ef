using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World.Edits;

/// <summary>
/// The amount of material in a voxel in integer units: 0 at half a metre or more outside the surface, <see cref="UnitsMax"/> at half a metre or more inside,
/// and one unit per density step in between. A voxel on the surface is half full. Edits conserve this quantity.
/// </summary>
internal static class VoxelContent
{
    /// <summary>The units in a full voxel (0.477 m³).</summary>
    public const int UnitsMax = VoxelDensity.UnitsPerMetre;

    /// <summary>Returns the units in a voxel of the given density.</summary>
    public static int Of(sbyte density) => Math.Clamp((int)density, -UnitsMax / 2, UnitsMax / 2) + UnitsMax / 2;

    /// <summary>The highest density that has no more units than these.</summary>
    internal static int DensityOf(int units) => units - UnitsMax / 2;
}
