using System.Numerics;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>
/// A player or walker as the rules judge it: a capsule from its feet to its head, and two hands. Head and hands stop before whatever is
/// solid. In the standing pose it is the capsule that moves, and no pose makes it smaller than a ball of that radius at the feet.
/// </summary>
/// <remarks>Its points are metres from the planet's centre.</remarks>
internal readonly struct Figure
{
    /// <summary>No part is farther from the feet.</summary>
    public const double ReachMetres = 3.2;

    /// <summary>Shares of the spine, at 1 m and 1.2 m when it stands.</summary>
    private const float MiddleShare = 0.6f, ChestShare = 0.8f;

    private const double HandRadiusMetres = 0.1;

    private static readonly Vector3 Foot = new(0, (float)PlayerSize.FootMetres, 0);
    private static readonly Vector3 Neck = new(0, (float)PlayerSize.HeadMetres, 0);
    private static readonly Vector3 EyesToNeck = Neck - QuantisedPose.Standing.Head.ToPose().Position;

    private readonly Appearance _appearance;
    private readonly Obstacles _obstacles;
    private readonly BodyFrame _frame;
    private readonly Vector3 _head;

    public Figure(in Appearance appearance, Obstacles obstacles)
    {
        _appearance = appearance;
        _obstacles = obstacles;
        _frame = new BodyFrame(default, appearance.Yaw, appearance.Place);
        _head = new FreePose(_frame, obstacles).Head(appearance.Pose.Head.ToPose().Position);
    }

    public TrackedPose Head => _appearance.Pose.Head.ToPose() with { Position = _head };

    public DoubleVector Middle => _frame.Place(Spine(MiddleShare));

    public DoubleVector Chest => _frame.Place(Spine(ChestShare));

    /// <summary>Null without tracking: it then sees and is seen at its chest, and is reached at its middle.</summary>
    public DoubleVector? Eyes => _appearance.IsTracked ? _frame.Place(_head) : null;

    public TrackedPose HandOf(Hand hand)
    {
        var tracked = (hand == Hand.Left ? _appearance.Pose.Left : _appearance.Pose.Right).ToPose();
        return tracked with { Position = new FreePose(_frame, _obstacles).Hand(tracked.Position, _head) };
    }

    /// <summary>Whether a ray meets it within some metres, which then become the distance.</summary>
    public bool Meets(in Beam ray, ref double metres)
    {
        // A capsule is five overlapping spheres.
        var meets = false;
        for (var i = 0; i < 5; i++)
            meets |= Meets(ray, Spine(i / 4f), PlayerSize.RadiusMetres, ref metres);
        meets |= Meets(ray, HandOf(Hand.Left).Position, HandRadiusMetres, ref metres);
        return meets | Meets(ray, HandOf(Hand.Right).Position, HandRadiusMetres, ref metres);
    }

    // A sphere that has left the body's core can reach through a thin wall. That part of it does not count.
    private bool Meets(in Beam ray, Vector3 centre, double radius, ref double metres)
    {
        if (ray.EntryOf(_frame.Place(centre), radius) is not { } entry || entry >= metres)
            return false;

        var (core, place) = (FreePose.CoreNear(centre), ray.At(entry));
        if (Vector3.Distance(core, centre) > 0.01f && _obstacles.AreBetween(_frame.Place(_head), place) &&
            _obstacles.AreBetween(_frame.Place(core), place))
            return false;

        metres = entry;
        return true;
    }

    private Vector3 Spine(float share)
    {
        var neck = _appearance.IsTracked ? _head + EyesToNeck : Neck;
        return Vector3.Lerp(Foot, neck with { Y = Math.Max(neck.Y, Foot.Y) }, share);
    }
}
