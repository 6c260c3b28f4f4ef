using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Structures;

namespace PlanetarySurvival.World.Content;

/// <summary>The definition of a structure type.</summary>
/// <param name="Item">The type's number, which the structure's body carries as its item.</param>
/// <param name="Name">The display name.</param>
/// <param name="Takes">The building cost. All of it is returned when the structure is dismantled or destroyed.</param>
/// <param name="Shape">A box: x is its width, y its height, and z its depth.</param>
/// <param name="Stacks">The storage capacity in stacks.</param>
/// <param name="Machine">The machine definition; null for a passive structure.</param>
/// <param name="ReachMetres">For a power pole, its range from its centre to the centres of machines and other poles; otherwise 0.</param>
/// <param name="WallMetres">The wall thickness of a hollow structure that players can enter; otherwise 0.</param>
/// <param name="Strength">The damage points at which it is destroyed; 0 if it is indestructible.</param>
public sealed record StructureKind(
    Item Item, string Name, Inventory Takes, BodyShape Shape, uint Stacks, MachineKind? Machine = null, uint ReachMetres = 0, float WallMetres = 0,
    uint Strength = 0)
{
    /// <summary>The structure's collision boxes.</summary>
    public IReadOnlyList<SolidPart> Solid { get; } = SolidPart.Of(Shape, WallMetres);

    /// <summary><see cref="Takes"/> and the building cost in items from 256 on.</summary>
    public Stock Cost => new(Takes, TakesBag);

    internal Bag TakesBag { get; init; }
}
