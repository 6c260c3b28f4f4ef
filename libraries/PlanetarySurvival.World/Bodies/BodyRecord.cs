using System.Numerics;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Bodies;

/// <summary>
/// The exact state of one rigid body, as it is transferred between regions, stored and passed to <see cref="BodyWorld.Add"/>. It omits the contact impulses
/// (warm-start data), which the solver recovers within a few ticks.
/// </summary>
/// <param name="Id">The body's id.</param>
/// <param name="Shape">Its shape and size.</param>
/// <param name="MassKilograms">Its mass, distributed uniformly.</param>
/// <param name="Friction">The Coulomb friction coefficient. A contact uses the geometric mean of both surfaces.</param>
/// <param name="Restitution">The coefficient of restitution, 0 to 1. A contact uses the larger of both surfaces.</param>
/// <param name="X">The centre's x in metres from the planet's centre.</param>
/// <param name="Y">The centre's y in metres from the planet's centre.</param>
/// <param name="Z">The centre's z in metres from the planet's centre.</param>
/// <param name="Rotation">A unit quaternion (x, y, z, w).</param>
/// <param name="Velocity">The linear velocity in m/s.</param>
/// <param name="Spin">The angular velocity in rad/s about the world axes.</param>
/// <param name="Island">The lowest body id in its contact island at the end of the last tick; 0 or its own id for a new body.</param>
/// <param name="RestTicks">The number of ticks for which it has been at rest.</param>
/// <param name="IsAsleep">Whether it is asleep, together with the rest of its island.</param>
public readonly record struct BodyRecord(
    BodyId Id,
    BodyShape Shape,
    float MassKilograms,
    float Friction,
    float Restitution,
    double X,
    double Y,
    double Z,
    Vector4 Rotation,
    Vector3 Velocity,
    Vector3 Spin,
    BodyId Island,
    ushort RestTicks,
    bool IsAsleep)
{
    /// <summary>Creates an awake body with zero velocity and the identity rotation.</summary>
    public static BodyRecord AtRest(BodyId id, BodyShape shape, float massKilograms, double x, double y, double z) =>
        new(id, shape, massKilograms, 0.6f, 0, x, y, z, new Vector4(0, 0, 0, 1), default, default, id, 0, false);

    /// <summary>Whether the position is finite, so that the body can be shown. <see cref="BodyWorld.Add"/> validates the other fields.</summary>
    public bool IsFinite => double.IsFinite(X) && double.IsFinite(Y) && double.IsFinite(Z);

    /// <summary>The centre, rounded to a <see cref="WorldPosition"/> unit.</summary>
    public WorldPosition Place => WorldPosition.FromMetres(X, Y, Z);
}
