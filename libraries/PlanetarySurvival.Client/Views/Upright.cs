using System.Numerics;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Space;

namespace PlanetarySurvival.Client.Views;

/// <summary>How a body stands on a round planet: y away from its centre, z to where its yaw looks, x to its right.</summary>
internal static class Upright
{
    private const double RadiansPerUnit = Math.Tau / 65536;

    /// <summary>The rotation of a body at a place.</summary>
    public static Quaternion Facing(WorldPosition place, ushort yaw)
    {
        var frame = new SurfaceFrame(DoubleVector.From(place));
        var (sine, cosine) = Math.SinCos(yaw * RadiansPerUnit);
        var (right, up) = ((frame.Right * cosine - frame.Forward * sine).ToSingle(), frame.Up.ToSingle());
        var forward = (frame.Forward * cosine + frame.Right * sine).ToSingle();
        return Quaternion.CreateFromRotationMatrix(new Matrix4x4(
            right.X, right.Y, right.Z, 0, up.X, up.Y, up.Z, 0, forward.X, forward.Y, forward.Z, 0, 0, 0, 0, 1));
    }

    /// <summary>The yaw and pitch of someone who looks in a direction; straight up and down have the yaw that comes out.</summary>
    public static (ushort Yaw, short Pitch) Looking(WorldPosition place, Vector3 direction)
    {
        var frame = new SurfaceFrame(DoubleVector.From(place));
        var look = DoubleVector.From(direction).NormalizedOr(frame.Forward);
        var yaw = Math.Atan2(DoubleVector.Dot(look, frame.Right), DoubleVector.Dot(look, frame.Forward));
        var pitch = Math.Asin(Math.Clamp(DoubleVector.Dot(look, frame.Up), -1, 1));
        return ((ushort)(int)Math.Round(yaw / RadiansPerUnit), (short)Math.Round(pitch / RadiansPerUnit));
    }
}
