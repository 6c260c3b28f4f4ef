using System.Numerics;
using PlanetarySurvival.Client.Snapshots;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Reach;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Client.Views;

/// <summary>
/// A player of the far tier, who is heard of about once a second. Waiting for the next state would show it metres behind, so it follows a
/// <see cref="FarCourse"/> instead.
/// </summary>
internal sealed class FarTrail
{
    private FarCourse _course;

    /// <summary>Of its newest state, on the clock's line.</summary>
    public double Time => _course.Time;

    /// <summary>Its newest heading and pose, with the feet at the origin.</summary>
    public AvatarView Standing { get; private set; }

    /// <param name="place">Where the player was last heard of.</param>
    /// <param name="time">When that was.</param>
    /// <param name="velocity">Metres a tick.</param>
    public void Begin(WorldPosition place, double time, Vector3 velocity) =>
        _course = new FarCourse(DoubleVector.From(place), time, DoubleVector.From(velocity));

    public void Add(in AvatarState avatar, double time, double shown, Obstacles? obstacles)
    {
        _course.Add(DoubleVector.From(avatar.Place), time, shown, obstacles);
        Standing = AvatarView.Of(avatar.Id, new Placement(Vector3.Zero, Upright.Facing(avatar.Place, avatar.Yaw)), avatar.Pose);
    }

    public AvatarView Show(double moment, WorldPosition origin, Obstacles? obstacles) =>
        Standing.MovedBy((_course.At(moment, obstacles) - DoubleVector.From(origin)).ToSingle());
}
