using System.Numerics;
using PlanetarySurvival.World.Movement;
using PlanetarySurvival.World.Reach;

namespace PlanetarySurvival.Simulation.Players;

/// <summary>Turns a head or hand from body space into the world.</summary>
internal static class Poses
{
    public static GameRay InWorld(in TrackedPose pose, WorldPosition feet, ushort yaw)
    {
        var frame = new BodyFrame(default, yaw, feet);
        var place = frame.Place(pose.Position);
        var ahead = frame.Place(pose.Position + Vector3.Transform(Vector3.UnitZ, TurnOf(pose)));
        return new GameRay(WorldPosition.FromMetres(place.X, place.Y, place.Z), (ahead - place).ToSingle());
    }

    public static Vector4 RotationOf(in TrackedPose pose, WorldPosition feet, ushort yaw)
    {
        var body = Walking.Upright(feet, yaw);
        var turn = new Quaternion(body.X, body.Y, body.Z, body.W) * TurnOf(pose);
        return new Vector4(turn.X, turn.Y, turn.Z, turn.W);
    }

    private static Quaternion TurnOf(in TrackedPose pose) => new(pose.Rotation.X, pose.Rotation.Y, pose.Rotation.Z, pose.Rotation.W);
}
