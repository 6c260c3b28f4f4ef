using System.Numerics;
using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Client.Prediction;

/// <summary>
/// Turns the poses of the game's frames into the pose of an input: at the moment of its step, and relative to its heading. Frames come
/// at another rate than steps, and a game tracks head and hands before the SDK knows the heading.
/// </summary>
internal sealed class FramePoses
{
    private const float RadiansPerUnit = MathF.Tau / 65536;

    private QuantisedPose _former = QuantisedPose.Standing;
    private ushort? _trackedYaw;

    /// <summary>The pose in this frame.</summary>
    public QuantisedPose Current { get; private set; } = QuantisedPose.Standing;

    /// <summary>Sets a pose in body space, which turns with the body.</summary>
    public void Set(in QuantisedPose pose)
    {
        Current = pose;
        _trackedYaw = null;
    }

    /// <summary>Sets a pose from the scene, relative to a body with that heading.</summary>
    public void Track(in QuantisedPose pose, ushort yaw)
    {
        Current = pose;
        _trackedYaw = yaw;
    }

    /// <summary>The body takes the heading of a new input. What was tracked stays where it is in the scene.</summary>
    public void Turn(ushort yaw)
    {
        if (_trackedYaw is { } tracked && tracked != yaw)
        {
            var body = new Placement(Vector3.Zero, Quaternion.CreateFromAxisAngle(Vector3.UnitY, (short)(yaw - tracked) * RadiansPerUnit));
            Current = RelativeTo(body, Current);
            _former = RelativeTo(body, _former);
        }

        _trackedYaw = null;
    }

    /// <summary>Ends a frame. Returns the pose at a share of the time since the frame before.</summary>
    public QuantisedPose EndFrame(float share)
    {
        var pose = share < 1 ? _former.Towards(Current, share) : Current;
        _former = Current;
        return pose;
    }

    private static QuantisedPose RelativeTo(in Placement body, in QuantisedPose pose) =>
        AvatarView.PoseOf(body, Placement.From(pose.Head), Placement.From(pose.Left), Placement.From(pose.Right), default) with
        {
            Fingers = pose.Fingers,
        };
}
