using System.Numerics;

namespace PlanetarySurvival.Contracts.Players;

/// <summary>
/// The pose of a player's head and hands in body space: x right, y up, z forward (the yaw direction), in metres from the point between the feet.
/// </summary>
/// <param name="Head">The point between the eyes.</param>
/// <param name="Left">The left controller.</param>
/// <param name="Right">The right controller.</param>
public readonly record struct AvatarPose(TrackedPose Head, TrackedPose Left, TrackedPose Right)
{
    /// <summary>Returns the pose of the given hand.</summary>
    public TrackedPose Of(Hand hand) => hand == Hand.Left ? Left : Right;
}

/// <summary>The pose of one tracked device: the headset or a controller.</summary>
/// <param name="Position">The position in body space, in metres.</param>
/// <param name="Rotation">The rotation in body space.</param>
public readonly record struct TrackedPose(Vector3 Position, Rotation Rotation);

/// <summary>The left or the right hand.</summary>
public enum Hand : byte
{
    /// <summary>The left hand.</summary>
    Left = 0,

    /// <summary>The right hand.</summary>
    Right = 1,
}
