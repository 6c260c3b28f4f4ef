using Godot;
using PlanetarySurvival.Client;

/// <summary>Converts between the SDK's coordinates, in which forward is +z, and Godot's, in which it is -z.</summary>
internal static class Axes
{
    public static Vector3 ToGodot(this System.Numerics.Vector3 vector) => new(vector.X, vector.Y, -vector.Z);

    public static System.Numerics.Vector3 ToSdk(this Vector3 vector) => new(vector.X, vector.Y, -vector.Z);

    public static Transform3D ToGodot(this Placement placement)
    {
        var turn = placement.Rotation;
        return new Transform3D(new Basis(new Quaternion(-turn.X, -turn.Y, turn.Z, turn.W).Normalized()), placement.Position.ToGodot());
    }

    public static System.Numerics.Quaternion ToSdk(this Quaternion turn) => new(-turn.X, -turn.Y, turn.Z, turn.W);

    /// <summary>The placement relative to the node's parent.</summary>
    public static Placement ToSdk(this Node3D node) => new(node.Position.ToSdk(), node.Quaternion.ToSdk());
}
