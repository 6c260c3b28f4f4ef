using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.World.Bodies;

/// <summary>
/// A player as the rigid-body simulation sees it: an upright kinematic capsule that pushes bodies and is not pushed. A capsule that is not finite, or larger
/// than the largest box, is ignored.
/// </summary>
/// <param name="X">The x of the point between the feet, in metres from the planet's centre.</param>
/// <param name="Y">The y of that point.</param>
/// <param name="Z">The z of that point.</param>
/// <param name="Velocity">The velocity in m/s, clamped to <see cref="BodyWorld.SpeedMetresPerSecondMax"/>.</param>
/// <param name="RadiusMetres">The capsule's radius.</param>
/// <param name="HeightMetres">The total height, including both caps.</param>
public readonly record struct KinematicCapsule(double X, double Y, double Z, Vector3 Velocity, float RadiusMetres, float HeightMetres)
{
    /// <summary>Returns the collision capsule of a player.</summary>
    /// <param name="body">The player's body, relative to <paramref name="origin"/>.</param>
    /// <param name="origin">The origin of the player's region.</param>
    public static KinematicCapsule Of(in PlayerBody body, WorldPosition origin)
    {
        var feet = DoubleVector.From(origin) + DoubleVector.From(body.Position);
        return new KinematicCapsule(feet.X, feet.Y, feet.Z, body.Velocity, (float)PlayerSize.RadiusMetres, (float)PlayerSize.HeightMetres);
    }
}
