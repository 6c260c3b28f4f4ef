namespace PlanetarySurvival.Contracts.Players;

/// <summary>
/// Smallest-three compression of a unit quaternion into 32 bits. The largest component is derived from the other three, which are at most 1/√2 and take ten
/// bits each. The error is below a third of a degree, and usually below a sixth.
/// </summary>
public static class SmallestThree
{
    private const int Bits = 10;
    private const int Steps = (1 << Bits) - 1;
    private const double Largest = 0.70710678118654752;

    /// <summary>Normalises and packs a rotation. A non-finite or near-zero quaternion is packed as <see cref="Rotation.None"/>.</summary>
    public static uint Pack(in Rotation rotation)
    {
        var length = Math.Sqrt(rotation.LengthSquared);
        if (!double.IsFinite(length) || length < 1e-6)
            return Pack(Rotation.None);

        Span<double> parts = [rotation.X / length, rotation.Y / length, rotation.Z / length, rotation.W / length];
        var largest = 0;
        for (var i = 1; i < 4; i++)
        {
            if (Math.Abs(parts[i]) > Math.Abs(parts[largest]))
                largest = i;
        }

        // A quaternion and its negative are the same rotation: the largest part is made positive, so that its sign needs no bit.
        var sign = parts[largest] < 0 ? -1 : 1;
        var packed = (uint)largest << (3 * Bits);
        for (int i = 0, shift = 0; i < 4; i++)
        {
            if (i == largest)
                continue;

            packed |= (uint)Math.Round(Math.Clamp((sign * parts[i] / Largest + 1) / 2, 0, 1) * Steps) << shift;
            shift += Bits;
        }

        return packed;
    }

    /// <summary>Unpacks any 32 bits to a unit quaternion.</summary>
    public static Rotation Unpack(uint packed)
    {
        Span<double> parts = stackalloc double[4];
        var largest = (int)(packed >> (3 * Bits));
        var rest = 1.0;
        for (int i = 0, shift = 0; i < 4; i++)
        {
            if (i == largest)
                continue;

            parts[i] = ((packed >> shift & Steps) * 2.0 / Steps - 1) * Largest;
            rest -= parts[i] * parts[i];
            shift += Bits;
        }

        // Bits that no rotation has can add up to more than 1.
        parts[largest] = Math.Sqrt(Math.Max(0, rest));
        var length = Math.Sqrt(parts[0] * parts[0] + parts[1] * parts[1] + parts[2] * parts[2] + parts[3] * parts[3]);
        return new Rotation((float)(parts[0] / length), (float)(parts[1] / length), (float)(parts[2] / length), (float)(parts[3] / length));
    }
}
