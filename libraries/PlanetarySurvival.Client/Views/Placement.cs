using System.Numerics;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client;

/// <summary>A position and a rotation, relative to <see cref="GameClient.Origin"/> and the world axes.</summary>
/// <param name="Position">The position in metres.</param>
/// <param name="Rotation">The rotation from the object's local axes (x right, y up, z forward) to the world axes.</param>
public readonly record struct Placement(Vector3 Position, Quaternion Rotation)
{
    /// <summary>The identity: at the origin and aligned with the world axes.</summary>
    public static Placement None { get; } = new(Vector3.Zero, Quaternion.Identity);

    /// <summary>Transforms a placement from this placement's local space to the outer space.</summary>
    public Placement Of(in Placement relative) =>
        new(Position + Vector3.Transform(relative.Position, Rotation), Quaternion.Normalize(Rotation * relative.Rotation));

    /// <summary>Transforms a placement into this placement's local space; the inverse of <see cref="Of"/>.</summary>
    public Placement To(in Placement other)
    {
        var back = Quaternion.Conjugate(Rotation);
        return new Placement(Vector3.Transform(other.Position - Position, back), Quaternion.Normalize(back * other.Rotation));
    }

    internal static Placement From(in QuantisedPart part)
    {
        var pose = part.ToPose();
        return new Placement(pose.Position, new Quaternion(pose.Rotation.X, pose.Rotation.Y, pose.Rotation.Z, pose.Rotation.W));
    }

    internal TrackedPose ToPose() => new(Position, new Rotation(Rotation.X, Rotation.Y, Rotation.Z, Rotation.W));
}
