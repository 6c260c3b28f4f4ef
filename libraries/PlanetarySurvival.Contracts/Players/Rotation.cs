namespace PlanetarySurvival.Contracts.Players;

/// <summary>
/// A rotation as a unit quaternion, as headsets report it. It is only stored and compared; <c>System.Numerics.Quaternion</c> is avoided because its products
/// are not bit-identical across machines.
/// </summary>
/// <param name="X">The x component: the axis's x times the sine of half the angle.</param>
/// <param name="Y">The y component.</param>
/// <param name="Z">The z component.</param>
/// <param name="W">The cosine of half the angle.</param>
public readonly record struct Rotation(float X, float Y, float Z, float W)
{
    /// <summary>The identity rotation.</summary>
    public static Rotation None => new(0, 0, 0, 1);

    /// <summary>Whether all four components are finite.</summary>
    public bool IsFinite => float.IsFinite(X) && float.IsFinite(Y) && float.IsFinite(Z) && float.IsFinite(W);

    /// <summary>The squared length; 1 for a valid rotation.</summary>
    public double LengthSquared => (double)X * X + (double)Y * Y + (double)Z * Z + (double)W * W;

    /// <summary>Returns the absolute cosine of half the angle between two rotations. The sign is dropped because q and -q are the same rotation.</summary>
    public static double HalfAngleCosine(in Rotation a, in Rotation b) =>
        Math.Abs((double)a.X * b.X + (double)a.Y * b.Y + (double)a.Z * b.Z + (double)a.W * b.W);
}
