namespace PlanetarySurvival.World.Bodies;

/// <summary>The type of a body's collision shape.</summary>
public enum BodyShapeKind : byte
{
    /// <summary>No shape; invalid for a body.</summary>
    None = 0,

    /// <summary>A sphere.</summary>
    Sphere = 1,

    /// <summary>A box aligned with the body's local axes.</summary>
    Box = 2,
}

/// <summary>A body's collision shape, with half extents in metres. For a sphere all three equal the radius.</summary>
public readonly record struct BodyShape(BodyShapeKind Kind, float HalfX, float HalfY, float HalfZ)
{
    /// <summary>The minimum radius or half extent in metres.</summary>
    public const float HalfMetresMin = 0.05f;

    /// <summary>The maximum sphere radius in metres. It is limited because voxel densities encode distances only up to two metres.</summary>
    public const float SphereRadiusMetresMax = 1;

    /// <summary>The maximum half extent of a box in metres.</summary>
    public const float BoxHalfMetresMax = 2;

    /// <summary>Creates a sphere from its radius in metres.</summary>
    public static BodyShape Sphere(float radius) => new(BodyShapeKind.Sphere, radius, radius, radius);

    /// <summary>Creates a box from its half extents in metres.</summary>
    public static BodyShape Box(float halfX, float halfY, float halfZ) => new(BodyShapeKind.Box, halfX, halfY, halfZ);

    /// <summary>Whether the kind is known, the sizes are within the limits, and a sphere's three extents are equal.</summary>
    public bool IsValid => Kind switch
    {
        BodyShapeKind.Sphere => HalfX is >= HalfMetresMin and <= SphereRadiusMetresMax && HalfY == HalfX && HalfZ == HalfX,
        BodyShapeKind.Box => Within(HalfX) && Within(HalfY) && Within(HalfZ),
        _ => false,
    };

    internal FloatVector Half => new(HalfX, HalfY, HalfZ);

    /// <summary>The radius of the largest ball about the centre that lies inside.</summary>
    internal float CoreMetres => Math.Min(HalfX, Math.Min(HalfY, HalfZ));

    /// <summary>The radius of the smallest ball about the centre that holds it.</summary>
    internal float ReachMetres => Kind == BodyShapeKind.Sphere ? HalfX : Half.Length;

    private static bool Within(float half) => half is >= HalfMetresMin and <= BoxHalfMetresMax;
}
