using System.Numerics;
using PlanetarySurvival.Contracts.Protocol;

namespace PlanetarySurvival.Contracts.Players;

/// <summary>
/// The pose of a player's head, hands and fingers, quantised for the wire. Integers give every server and client the same values and avoid rounding twice.
/// </summary>
/// <param name="Head">The point between the eyes.</param>
/// <param name="Left">The left controller.</param>
/// <param name="Right">The right controller.</param>
/// <param name="Fingers">The bend of each finger, 4 bits each from thumb to little finger, left hand first. 0 is straight, 15 fully bent.</param>
/// <remarks><code>
/// offset  size  field
///      0    10  Head     see QuantisedPart
///     10    10  Left
///     20    10  Right
///     30     5  Fingers  4 bits each, 0 straight to 15 bent: the left thumb in the lowest, the right little finger in the highest
/// </code></remarks>
public readonly record struct QuantisedPose(QuantisedPart Head, QuantisedPart Left, QuantisedPart Right, ulong Fingers)
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Size = 3 * QuantisedPart.Size + 5;

    /// <summary>The mask of the 40 bits that hold the ten fingers.</summary>
    public const ulong FingersMask = (1UL << 40) - 1;

    /// <summary>Standing upright with the arms hanging down: the default until a client has sent a pose.</summary>
    public static QuantisedPose Standing { get; } = Of(
        new AvatarPose(
            new TrackedPose(new Vector3(0, 1.62f, 0.08f), Rotation.None),
            new TrackedPose(new Vector3(-0.25f, 0.85f, 0.1f), Rotation.None),
            new TrackedPose(new Vector3(0.25f, 0.85f, 0.1f), Rotation.None)),
        0);

    /// <summary>Quantises a pose. Coordinates out of range are clamped, NaN becomes 0, and an invalid rotation becomes the identity.</summary>
    public static QuantisedPose Of(in AvatarPose pose, ulong fingers) =>
        new(QuantisedPart.Of(pose.Head), QuantisedPart.Of(pose.Left), QuantisedPart.Of(pose.Right), fingers & FingersMask);

    /// <summary>Converts the pose to metres and quaternions.</summary>
    public AvatarPose ToPose() => new(Head.ToPose(), Left.ToPose(), Right.ToPose());

    /// <summary>The pose at a share of the way from this one to another. The fingers are those of the nearer one.</summary>
    internal QuantisedPose Towards(in QuantisedPose other, float share) => new(
        Head.Towards(other.Head, share), Left.Towards(other.Left, share), Right.Towards(other.Right, share),
        share < 0.5f ? Fingers : other.Fingers);

    /// <summary>The same pose with head and hands moved by some metres.</summary>
    internal QuantisedPose MovedBy(Vector3 metres) => new(Head.MovedBy(metres), Left.MovedBy(metres), Right.MovedBy(metres), Fingers);

    /// <summary>Writes <see cref="Size"/> bytes.</summary>
    public void Write(ref WireWriter writer)
    {
        Head.Write(ref writer);
        Left.Write(ref writer);
        Right.Write(ref writer);
        writer.UInt32((uint)Fingers);
        writer.Byte((byte)(Fingers >> 32));
    }

    /// <summary>Reads <see cref="Size"/> bytes. Malformed data sets <see cref="WireReader.Failed"/>.</summary>
    public static QuantisedPose Read(ref WireReader reader) => new(
        QuantisedPart.Read(ref reader), QuantisedPart.Read(ref reader), QuantisedPart.Read(ref reader), reader.UInt32() | ((ulong)reader.Byte() << 32));
}

/// <summary>The quantised pose of one tracked device in a <see cref="QuantisedPose"/>.</summary>
/// <param name="X">The offset to the body's right, in units of 2 mm.</param>
/// <param name="Y">The offset upwards, in units of 2 mm.</param>
/// <param name="Z">The offset forwards, in units of 2 mm.</param>
/// <param name="Rotation">The unit quaternion in smallest-three encoding; see <see cref="SmallestThree"/>.</param>
/// <remarks><code>
/// offset  size  field
///      0     6  X, Y, Z   units of 2 mm in body space: right, up, forward
///      6     4  Rotation  bits 30 and 31: index of the largest of x, y, z, w; the other three follow in that order from bit 0, ten bits each
/// </code></remarks>
public readonly record struct QuantisedPart(short X, short Y, short Z, uint Rotation)
{
    /// <summary>The encoded size in bytes.</summary>
    public const int Size = 10;

    /// <summary>Position units per metre.</summary>
    public const int UnitsPerMetre = 500;

    /// <summary>Quantises a tracked pose.</summary>
    public static QuantisedPart Of(in TrackedPose pose) =>
        new(Units(pose.Position.X), Units(pose.Position.Y), Units(pose.Position.Z), SmallestThree.Pack(pose.Rotation));

    /// <summary>Converts the pose to metres and a quaternion.</summary>
    public TrackedPose ToPose() =>
        new(new Vector3(X, Y, Z) / UnitsPerMetre, SmallestThree.Unpack(Rotation));

    /// <summary>Writes <see cref="Size"/> bytes.</summary>
    public void Write(ref WireWriter writer)
    {
        writer.Int16(X);
        writer.Int16(Y);
        writer.Int16(Z);
        writer.UInt32(Rotation);
    }

    /// <summary>Reads <see cref="Size"/> bytes. Malformed data sets <see cref="WireReader.Failed"/>.</summary>
    public static QuantisedPart Read(ref WireReader reader) => new(reader.Int16(), reader.Int16(), reader.Int16(), reader.UInt32());

    internal QuantisedPart Towards(in QuantisedPart other, float share)
    {
        if (this == other)
            return this;

        var (from, to) = (ToPose(), other.ToPose());
        var turn = Quaternion.Lerp(QuaternionOf(from.Rotation), QuaternionOf(to.Rotation), share);
        return Of(new TrackedPose(Vector3.Lerp(from.Position, to.Position, share), new Rotation(turn.X, turn.Y, turn.Z, turn.W)));

        static Quaternion QuaternionOf(in Rotation rotation) => new(rotation.X, rotation.Y, rotation.Z, rotation.W);
    }

    internal QuantisedPart MovedBy(Vector3 metres)
    {
        var moved = new Vector3(X, Y, Z) / UnitsPerMetre + metres;
        return new(Units(moved.X), Units(moved.Y), Units(moved.Z), Rotation);
    }

    private static short Units(float metres) =>
        float.IsNaN(metres) ? (short)0 : (short)Math.Round(Math.Clamp((double)metres * UnitsPerMetre, short.MinValue, short.MaxValue));
}
