using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Client;

/// <summary>The pieces or plants of one kind in a cube of about 50 m, for one instanced draw call. Immutable.</summary>
/// <param name="Key">A batch replaces the earlier one with the same key.</param>
/// <param name="Piece">Their kind, if they are pieces.</param>
/// <param name="Plant">Their kind, if they are plants.</param>
/// <param name="Origin">The instances are relative to this place, along the world axes.</param>
/// <param name="Instances">Empty if the batch is to be removed.</param>
public sealed record SceneryBatch(ulong Key, PieceKind? Piece, PlantKind? Plant, WorldPosition Origin, ReadOnlyMemory<SceneryInstance> Instances)
{
    /// <summary>The shape of their kind.</summary>
    public IReadOnlyList<ShapeBox> Boxes => Piece?.Boxes ?? Plant!.Boxes;
}

/// <summary>One piece or plant of a <see cref="SceneryBatch"/>.</summary>
/// <param name="Id">Its id.</param>
/// <param name="Placement">Of its foot, relative to the batch's origin.</param>
/// <param name="Damage">A piece's damage points.</param>
public readonly record struct SceneryInstance(ulong Id, Placement Placement, uint Damage);
