using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Game;

namespace PlanetarySurvival.Samples.Cookbook;

/// <summary>
/// Voice, and full-body tracking as a second stream. Snapshots carry head and hands; this adds what a player's trackers give. No rule sees
/// it, so it only decides how an avatar looks.
/// </summary>
/// <remarks>
/// A client calls <c>SendStreamFrame(BodyTracking.Stream, BodyTracking.Encode(joints))</c> 15 times a second. It passes each frame of
/// <c>TryTakeStreamFrame</c> with this number to <see cref="TryDecode"/>, and blends the speaker's joints towards the result.
/// </remarks>
public static class BodyTracking
{
    public const int Voice = 1, Stream = 2, FramesPerSecond = 15;

    /// <summary>Hips, chest, elbows, knees and feet.</summary>
    public const int Joints = 8;

    private const int NumbersPerJoint = 7;
    private const int FrameBytes = Joints * NumbersPerJoint * sizeof(short);

    /// <summary>No joint is farther from the feet along any axis, whatever another client sends.</summary>
    private const float MetresMax = 2;

    public static void Define(GameBuilder game) => game
        .Stream(Voice, bytesPerSecond: 2000, metres: 30, nearest: 4)
        .Stream(Stream, FrameBytes * FramesPerSecond, metres: 15, nearest: 6, StreamKind.Tracking, FramesPerSecond);

    /// <param name="joints">Relative to the avatar's body, so that they move with it between two frames.</param>
    public static byte[] Encode(ReadOnlySpan<(Vector3 Position, Quaternion Rotation)> joints)
    {
        ArgumentOutOfRangeException.ThrowIfNotEqual(joints.Length, Joints, nameof(joints));
        var frame = new byte[FrameBytes];
        var numbers = MemoryMarshal.Cast<byte, short>(frame.AsSpan());
        var at = 0;
        foreach (var (position, turn) in joints)
        {
            var place = position / MetresMax;
            foreach (var share in (ReadOnlySpan<float>)[place.X, place.Y, place.Z, turn.X, turn.Y, turn.Z, turn.W])
                numbers[at++] = (short)MathF.Round(Math.Clamp(share, -1, 1) * short.MaxValue);
        }

        return frame;
    }

    /// <summary>False for a gap, and for bytes that are no pose: they come from another player, and no server has checked them.</summary>
    public static bool TryDecode(ReadOnlySpan<byte> frame, Span<(Vector3 Position, Quaternion Rotation)> joints)
    {
        if (frame.Length != FrameBytes)
            return false;

        for (var i = 0; i < Joints; i++)
        {
            var numbers = MemoryMarshal.Cast<byte, short>(frame)[(i * NumbersPerJoint)..];
            var turn = new Quaternion(numbers[3], numbers[4], numbers[5], numbers[6]);
            joints[i].Position = new Vector3(numbers[0], numbers[1], numbers[2]) * (MetresMax / short.MaxValue);
            joints[i].Rotation = turn.Length() > 0 ? Quaternion.Normalize(turn) : Quaternion.Identity;
        }

        return true;
    }
}
