using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Plants;

/// <summary>A tree or other plant. It follows from the planet, so nothing is stored or sent for it until it is harvested.</summary>
/// <param name="Id">Names its site, and is the same when it has grown back.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Foot">Where it meets the ground: the origin of its kind's boxes.</param>
/// <param name="Yaw">Its heading in 1/65536 turn.</param>
public sealed record Plant(ulong Id, PlantKind Kind, WorldPosition Foot, ushort Yaw)
{
    /// <summary>From the axes of its kind's boxes to those of the world.</summary>
    public Rotation Rotation => Axes.ToRotation();

    internal BodyAxes Axes => BodyAxes.Upright(DoubleVector.From(Foot), Yaw);

    /// <summary>The chunk that holds its stump.</summary>
    internal ChunkId Chunk => ChunkId.At(Foot);
}
