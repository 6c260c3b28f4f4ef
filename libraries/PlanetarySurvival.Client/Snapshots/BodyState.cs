using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Client.Snapshots;

/// <summary>A ball or a box as it was in one tick of the server.</summary>
/// <param name="Id">Which.</param>
/// <param name="Tick">Of the server, when it was so.</param>
/// <param name="Place">Its centre, to 2 mm.</param>
/// <param name="Rotation">From its own axes to the world's.</param>
/// <param name="Shape">Its form and size.</param>
/// <param name="Item">What there is of it to pick up, or the kind of structure that it is.</param>
/// <param name="Owner">Who built a structure.</param>
internal readonly record struct BodyState(BodyId Id, uint Tick, WorldPosition Place, Rotation Rotation, BodyShape Shape, Item Item, PlayerId Owner)
{
    /// <summary>The item, of any type.</summary>
    public ItemId ItemId { get; init; }

    /// <summary>The number of the game's entity type; 0 for item drops and structures.</summary>
    public ushort Type { get; init; }

    public static BodyState Of(in EntityTraits traits, uint tick, in EntityFrame frame) => new(
        new BodyId(traits.Id), tick, frame.Place.ToWorld(), SmallestThree.Unpack(frame.Turn), ShapeOf(traits), traits.Item, traits.Owner)
    {
        ItemId = traits.Kind switch { EntityKind.BagDrop => new ItemId(traits.Number), EntityKind.GameEntity => default, _ => traits.Item },
        Type = traits.Kind == EntityKind.GameEntity ? traits.Number : default,
    };

    private static BodyShape ShapeOf(in EntityTraits traits) => new(
        traits.Kind == EntityKind.Ball ? BodyShapeKind.Sphere : BodyShapeKind.Box, Metres(traits.HalfX), Metres(traits.HalfY), Metres(traits.HalfZ));

    private static float Metres(byte half) => (float)half / EntityTraits.HalfStepsPerMetre;
}
