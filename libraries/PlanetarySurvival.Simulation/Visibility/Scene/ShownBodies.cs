using System.Runtime.InteropServices;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.Simulation.Visibility;

/// <summary>
/// The free or the frozen bodies of a region that a client may see, by their index among those. The <see cref="Scene"/> keeps the ones at
/// rest without their being read again.
/// </summary>
internal sealed class ShownBodies
{
    public List<(int Index, SceneRow Resting)> Bodies { get; } = [];

    /// <summary>The number of bodies at the start of <see cref="Bodies"/> that the scene keeps.</summary>
    public int KeptCount { get; set; }

    /// <summary>What the list was made for.</summary>
    public (uint Arrangement, uint Vicinity)? Versions { get; set; }

    /// <summary>Whether the scene may keep a body that has changed. The reader resets it.</summary>
    public bool IsOutdated { get; set; }

    /// <summary>Moves a body to the end of those that are kept.</summary>
    public void NoteKept(int position) => Swap(position, KeptCount++);

    /// <summary>Takes the free bodies that are awake out of those that are kept.</summary>
    public void FindWoken(RegionEntities own)
    {
        for (var position = KeptCount - 1; position >= 0; position--)
        {
            if (own.IsMoving(Bodies[position].Index))
                Swap(position, --KeptCount);
        }
    }

    /// <summary>Makes the next tick read a body again, because its components may have changed.</summary>
    public void Refresh(int index)
    {
        foreach (ref var body in CollectionsMarshal.AsSpan(Bodies))
        {
            if (body.Index != index)
                continue;

            body.Resting = default;
            IsOutdated = true;
        }
    }

    private void Swap(int one, int other) => (Bodies[one], Bodies[other]) = (Bodies[other], Bodies[one]);
}

/// <summary>An entity's row in the <see cref="Scene"/>, and its <see cref="SceneEntity.Serial"/>. The default matches nothing.</summary>
internal readonly record struct SceneRow(int Row, uint Serial);

/// <summary>The bodies of one region that clients may see.</summary>
internal sealed class ShownRegion
{
    public ShownRegion(RegionEntities entities) => entities.FrozenChanged += Frozen.Refresh;

    public ShownBodies Free { get; } = new();

    public ShownBodies Frozen { get; } = new();
}

internal static class ShownRegionPart
{
    private static readonly Part<OwnedRegion, ShownRegion> Part = new(region => new(region.Entities));

    extension(OwnedRegion region)
    {
        public ShownRegion Shown => Part.Of(region);
    }
}
