using System.Numerics;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.World.Structures;

/// <summary>One collision box of a structure.</summary>
/// <param name="Shape">The box, aligned with the structure's local axes.</param>
/// <param name="Middle">The offset of its centre from the structure's centre along those axes, in metres.</param>
public readonly record struct SolidPart(BodyShape Shape, Vector3 Middle)
{
    /// <summary>The width of the doorway, which is in the side that faced the builder.</summary>
    public const float DoorWidthMetres = 1.4f;

    /// <summary>The height of the doorway. Part of it may be below the ground.</summary>
    public const float DoorHeightMetres = 2.4f;

    /// <summary>Returns a structure's collision boxes: a single box, or a roof and walls with a doorway. The terrain is the floor.</summary>
    /// <param name="shape">The structure's outer box.</param>
    /// <param name="wallMetres">The wall thickness; 0 if the structure is not hollow.</param>
    public static IReadOnlyList<SolidPart> Of(in BodyShape shape, float wallMetres)
    {
        if (wallMetres == 0)
            return [new SolidPart(shape, default)];

        var (x, y, z, wall) = (shape.HalfX, shape.HalfY, shape.HalfZ, wallMetres / 2);
        var (beside, above) = ((x - DoorWidthMetres / 2) / 2, y - DoorHeightMetres / 2);
        return
        [
            Part(x, wall, z, 0, y - wall, 0),
            Part(x, y, wall, 0, 0, z - wall),
            Part(wall, y, z, wall - x, 0, 0),
            Part(wall, y, z, x - wall, 0, 0),
            Part(beside, y, wall, beside - x, 0, wall - z),
            Part(beside, y, wall, x - beside, 0, wall - z),
            Part(DoorWidthMetres / 2, above, wall, 0, y - above, wall - z),
        ];
    }

    private static SolidPart Part(float halfX, float halfY, float halfZ, float x, float y, float z) =>
        new(BodyShape.Box(halfX, halfY, halfZ), new Vector3(x, y, z));
}
