using System.Numerics;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Space;
using PlanetarySurvival.World.Structures;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.World.Movement;

/// <summary>Moves a game's walking entities by the rules of a player's body. The position of a walker's record is its feet.</summary>
internal static class Walking
{
    /// <summary>Advances a walker by one tick. It is asleep afterwards if it stood still and was not told to move.</summary>
    public static void Step(ref BodyRecord record, ref Gait gait, VoxelField field, SolidStructures structures)
    {
        // The frame is at the feet, where floats are exact enough.
        var origin = record.Place;
        var centre = DoubleVector.From(origin);
        var before = (new DoubleVector(record.X, record.Y, record.Z) - centre).ToSingle();
        var body = new PlayerBody(before, record.Velocity, gait.Flags, 0);
        var input = new PlayerInput(0, gait.Forward, gait.Yaw, 0, PlayerButtons.Run | (gait.Jumps ? PlayerButtons.Jump : PlayerButtons.None));
        BodyMovement.Move(ref body, input, field, structures, origin);

        var isAtRest = gait is { Forward: 0, Jumps: false } && body.Position == before && body.Velocity == Vector3.Zero;
        var feet = centre + DoubleVector.From(body.Position);
        record = isAtRest
            ? record with { Velocity = default, IsAsleep = true }
            : record with { X = feet.X, Y = feet.Y, Z = feet.Z, Velocity = body.Velocity, IsAsleep = false };
        gait = gait with { Flags = body.Flags, Jumps = false };
    }

    /// <summary>The rotation of something that stands upright at a place and faces a yaw.</summary>
    public static Vector4 Upright(WorldPosition place, ushort yaw)
    {
        var rotation = BodyRotation.Of(BodyAxes.Upright(DoubleVector.From(place), yaw));
        return new Vector4(rotation.X, rotation.Y, rotation.Z, rotation.W);
    }
}

/// <summary>What a walker has been told to do, and what its last step found.</summary>
/// <param name="Yaw">Its heading in 1/65536 turn.</param>
/// <param name="Forward">Its speed; 127 is that of a running player.</param>
/// <param name="Jumps">Whether it jumps in its next step.</param>
/// <param name="Flags">Whether it is on the ground or in water.</param>
internal readonly record struct Gait(ushort Yaw, sbyte Forward, bool Jumps, BodyFlags Flags);
