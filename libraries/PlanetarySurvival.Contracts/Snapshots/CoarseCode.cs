using PlanetarySurvival.Contracts.Players;

namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>
/// An avatar of the far tier in 64 bits. They are the same for every receiver, which completes the position from its own.
/// </summary>
/// <remarks>
/// From the lowest bit: the feet's x, y and z in steps of 5 cm and modulo 8192, the yaw, the height of the eyes, and each hand's offset
/// outwards, up from the eyes and forward.
/// </remarks>
internal static class CoarseCode
{
    public const int Bits = 64;

    private const int PlaceBits = 13;
    private const int YawBits = 7;

    // In the 2 mm of positions and poses.
    private const int PlaceStep = 25;
    private const int YawStep = EntityFrame.YawSteps >> YawBits;

    private static readonly Scale Eyes = new(First: 200, Step: 60, Bits: 4);
    private static readonly Scale Outwards = new(First: 0, Step: 125, Bits: 2);
    private static readonly Scale Up = new(First: -485, Step: 100, Bits: 3);
    private static readonly Scale Forward = new(First: -50, Step: 125, Bits: 2);

    public static ulong Pack(in EntityFrame frame)
    {
        var (head, left, right) = (frame.Pose.Head, frame.Pose.Left, frame.Pose.Right);
        var code = PackHand(right.X, right.Y - head.Y, right.Z) << 7 | PackHand(-left.X, left.Y - head.Y, left.Z);
        code = code << Eyes.Bits | Eyes.Pack(head.Y);
        code = code << YawBits | (frame.Turn + YawStep / 2) / YawStep % (1 << YawBits);
        code = code << PlaceBits | PackPlace(frame.Place.Z);
        code = code << PlaceBits | PackPlace(frame.Place.Y);
        return code << PlaceBits | PackPlace(frame.Place.X);
    }

    /// <summary>Head and hands face the way that the body does, and the fingers are straight.</summary>
    /// <param name="code">From <see cref="Pack"/>.</param>
    /// <param name="near">A place within 200 m of the avatar.</param>
    public static EntityFrame Unpack(ulong code, GridPlace near)
    {
        var place = PlaceOf(code, near);
        code >>= 3 * PlaceBits;
        var turn = (uint)Take(ref code, YawBits) * YawStep;
        var head = QuantisedPose.Standing.Head with { Y = Eyes.Unpack(ref code), Z = 0 };
        var left = UnpackHand(ref code, head, side: -1);
        return new EntityFrame(place, turn, IsGhost: false, new QuantisedPose(head, left, UnpackHand(ref code, head, side: 1), Fingers: 0));
    }

    /// <summary>Only the place of <see cref="Unpack"/>.</summary>
    public static GridPlace PlaceOf(ulong code, GridPlace near) =>
        new(UnpackPlace(ref code, near.X), UnpackPlace(ref code, near.Y), UnpackPlace(ref code, near.Z));

    private static ulong PackPlace(int steps) => (ulong)(long)Math.Round((double)steps / PlaceStep) % (1 << PlaceBits);

    private static int UnpackPlace(ref ulong code, int near)
    {
        const int unused = 32 - PlaceBits;
        var offset = (Take(ref code, PlaceBits) - near / PlaceStep) << unused >> unused;
        return (near / PlaceStep + offset) * PlaceStep;
    }

    private static ulong PackHand(int outwards, int up, int forward) =>
        (Forward.Pack(forward) << Up.Bits | Up.Pack(up)) << Outwards.Bits | Outwards.Pack(outwards);

    private static QuantisedPart UnpackHand(ref ulong code, in QuantisedPart head, int side) =>
        new((short)(side * Outwards.Unpack(ref code)), (short)(head.Y + Up.Unpack(ref code)), Forward.Unpack(ref code), head.Rotation);

    private static int Take(ref ulong code, int bits)
    {
        var value = (int)code & ((1 << bits) - 1);
        code >>= bits;
        return value;
    }

    private readonly record struct Scale(int First, int Step, int Bits)
    {
        public ulong Pack(int value) => (ulong)Math.Clamp((value - First + Step / 2) / Step, 0, (1 << Bits) - 1);

        public short Unpack(ref ulong code) => (short)(First + Step * Take(ref code, Bits));
    }
}
