using System.Numerics;
using PlanetarySurvival.Client;
using PlanetarySurvival.Engine;
using Hand = PlanetarySurvival.Contracts.Players.Hand;
using Placement = PlanetarySurvival.Client.Placement;

namespace PlanetarySurvival.Native;

/// <summary>Converts between the SDK's axes and metres, which are also Unity's, and the host's. What comes in must be finite.</summary>
internal readonly struct HostAxes(Axes axes)
{
    /// <summary>The host's units in a metre.</summary>
    public float Scale => axes == Axes.Unreal ? 100 : 1;

    public Vec3 Direction(Vector3 v) => axes switch
    {
        Axes.OpenXr => new(v.X, v.Y, -v.Z),
        Axes.Unreal => new(v.Z, v.X, v.Y),
        _ => new(v.X, v.Y, v.Z),
    };

    public Vec3 Position(Vector3 metres) => Direction(metres * Scale);

    public Vec3 Size(Vector3 metres) => Position(axes == Axes.OpenXr ? metres with { Z = -metres.Z } : metres);

    public Engine.Placement Out(in Placement placement)
    {
        var axis = Direction(new Vector3(placement.Rotation.X, placement.Rotation.Y, placement.Rotation.Z) * Handedness);
        return new() { Position = Position(placement.Position), Rotation = new(axis.X, axis.Y, axis.Z, placement.Rotation.W) };
    }

    public PlayerAvatar Out(in AvatarView view) => new()
    {
        Id = view.Id.Value,
        Body = Out(view.Body),
        Poses = new() { Head = Out(view.Head), Left = Out(view, Hand.Left), Right = Out(view, Hand.Right) },
    };

    public Vector3 Direction(Vec3 v, string name) => !float.IsFinite(v.X + v.Y + v.Z)
        ? throw new ArgumentException($"{name} must be finite, but is ({v.X}, {v.Y}, {v.Z}).")
        : axes switch
        {
            Axes.OpenXr => new(v.X, v.Y, -v.Z),
            Axes.Unreal => new(v.Y, v.Z, v.X),
            _ => new(v.X, v.Y, v.Z),
        };

    /// <summary>No planet is wider than the limit. Far beyond it, sums and the terrain's coordinates would overflow.</summary>
    public Vector3 Position(Vec3 v, string name) => Direction(v, name) / Scale is var metres && metres.Length() < 2.1e6f
        ? metres
        : throw new ArgumentException($"{name} is more than 2,100 km from the origin.");

    /// <summary>All zeros, as for a controller that is off, are no rotation.</summary>
    public Quaternion In(Quat q, string name)
    {
        var rotation = new Quaternion(Direction(new Vec3(q.X, q.Y, q.Z), name) * Handedness, q.W);
        return rotation.LengthSquared() switch
        {
            < 1e-12f => Quaternion.Identity,
            <= float.MaxValue => Quaternion.Normalize(rotation),
            _ => throw new ArgumentException($"{name} must have a finite rotation."),
        };
    }

    public Placement In(in Engine.Placement placement, string name) =>
        new(Position(placement.Position, name), In(placement.Rotation, name));

    // A mirror reverses the sense of a rotation.
    private float Handedness => axes == Axes.OpenXr ? -1 : 1;

    private HandPose Out(in AvatarView view, Hand hand)
    {
        var fingers = view.Fingers;
        return new()
        {
            Placement = Out(view.Of(hand)),
            Thumb = fingers[hand, 0],
            Index = fingers[hand, 1],
            Middle = fingers[hand, 2],
            Ring = fingers[hand, 3],
            Little = fingers[hand, 4],
        };
    }
}
