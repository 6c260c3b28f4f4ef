using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Movement;

/// <summary>Everything that a player does not go through.</summary>
/// <param name="field">The ground.</param>
/// <param name="boxes">The structures around.</param>
internal readonly ref struct Solids(VoxelField field, ReadOnlySpan<SolidBox> boxes)
{
    public readonly VoxelField Field = field;
    public readonly ReadOnlySpan<SolidBox> Boxes = boxes;
}
