namespace PlanetarySurvival.Contracts.Snapshots;

/// <summary>
/// What <see cref="Players.SmallestThree"/> packs as four whole numbers, so that every machine and language continues a turn to the same bits. Each is a
/// part of the quaternion in units of 1 / (1023 √2).
/// </summary>
internal readonly struct WholeRotation
{
    private const int Steps = 1023;

    // The square of the length of a unit quaternion.
    private const int Square = 2 * Steps * Steps;

    private readonly int _x;
    private readonly int _y;
    private readonly int _z;
    private readonly int _w;

    /// <summary>Unpacks any 32 bits.</summary>
    public WholeRotation(uint packed)
    {
        // Ten bits stand for the odd numbers from -1023 to 1023; the largest part is the whole part of a root.
        var (a, b, c) = (Part(packed), Part(packed >> 10), Part(packed >> 20));
        var largest = (int)Math.Sqrt(Math.Max(0, Square - a * a - b * b - c * c));
        (_x, _y, _z, _w) = (packed >> 30) switch
        {
            0 => (largest, a, b, c),
            1 => (a, largest, b, c),
            2 => (a, b, largest, c),
            _ => (a, b, c, largest),
        };
    }

    private WholeRotation(int x, int y, int z, int w) => (_x, _y, _z, _w) = (x, y, z, w);

    /// <summary>Turned on by as much as since an earlier one.</summary>
    public WholeRotation GoOn(in WholeRotation earlier)
    {
        // For unit quaternions p q* p = 2 (p·q) p - q. Of q and -q, which are one rotation, the nearer counts.
        long product = Dot(earlier), square = Dot(this);
        var sign = product < 0 ? -1 : 1;
        product *= 2 * sign;
        return new WholeRotation(
            Rounded(product * _x, square) - sign * earlier._x, Rounded(product * _y, square) - sign * earlier._y,
            Rounded(product * _z, square) - sign * earlier._z, Rounded(product * _w, square) - sign * earlier._w);
    }

    /// <summary>The three parts that are sent if the given one is the largest, each 0 to 1023.</summary>
    public (int A, int B, int C) Without(int largest) => largest switch
    {
        0 => (Step(_y, _x), Step(_z, _x), Step(_w, _x)),
        1 => (Step(_x, _y), Step(_z, _y), Step(_w, _y)),
        2 => (Step(_x, _z), Step(_y, _z), Step(_w, _z)),
        _ => (Step(_x, _w), Step(_y, _w), Step(_z, _w)),
    };

    // The largest part is positive where it is sent.
    private static int Step(int part, int largest) => Math.Clamp(((largest < 0 ? -part : part) + Steps) >> 1, 0, Steps);

    private static int Part(uint packed) => 2 * (int)(packed & Steps) - Steps;

    private long Dot(in WholeRotation other) => _x * other._x + _y * other._y + _z * other._z + _w * other._w;

    // To the nearest, halves up.
    private static int Rounded(long value, long divisor)
    {
        var doubled = 2 * value + divisor;
        var whole = doubled / (2 * divisor);
        return (int)(doubled < 0 && doubled % (2 * divisor) != 0 ? whole - 1 : whole);
    }
}
