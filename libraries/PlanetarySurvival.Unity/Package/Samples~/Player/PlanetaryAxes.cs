using PlanetarySurvival.Engine;
using UnityEngine;

/// <summary>Converts between the package's structs and Unity's, which have the same axes.</summary>
public static class PlanetaryAxes
{
    public static Vec3 ToPlanetary(this Vector3 vector) => new Vec3(vector.x, vector.y, vector.z);

    public static Quat ToPlanetary(this Quaternion turn) => new Quat(turn.x, turn.y, turn.z, turn.w);

    public static Vector3 ToUnity(this Vec3 vector) => new Vector3(vector.X, vector.Y, vector.Z);

    public static Quaternion ToUnity(this Quat turn) => new Quaternion(turn.X, turn.Y, turn.Z, turn.W).normalized;

    public static Matrix4x4 ToMatrix(this Placement placement) =>
        Matrix4x4.TRS(placement.Position.ToUnity(), placement.Rotation.ToUnity(), Vector3.one);
}
