using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.World.Edits;

/// <summary>
/// The units of each terrain material, indexed by <see cref="Material"/>. A unit is 1/64 of a full voxel (<see cref="VoxelContent"/>). An inline array, so that
/// amounts can live on the stack.
/// </summary>
[InlineArray(MaterialsMax)]
public struct MaterialAmounts
{
    /// <summary>The maximum number of materials, because a delta stores a material in four bits. A voxel with a higher number counts as stone.</summary>
    public const int MaterialsMax = 16;

    private long _first;

    /// <summary>The total units of all materials.</summary>
    public readonly long Total
    {
        get
        {
            long total = 0;
            foreach (var amount in this)
                total += amount;
            return total;
        }
    }

    /// <summary>Adds other amounts, such as those from another part of the same edit.</summary>
    public void Add(in MaterialAmounts other)
    {
        for (var i = 0; i < MaterialsMax; i++)
            this[i] += other[i];
    }
}
