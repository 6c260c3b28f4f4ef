using System.Runtime.CompilerServices;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// The least and the most of a value in each of several boxes, and the interval arithmetic of each <see cref="Operation"/>. Rounding never
/// reverses an order, so the bounds of a monotone operation are exact in floats. The others have a margin for rounding.
/// </summary>
internal readonly struct Interval<T>(T low, T high)
    where T : struct, ILanes<T>
{
    private const MethodImplOptions Inline = MethodImplOptions.AggressiveInlining;

    // A few roundings of single precision, relative to the value.
    private const float Rounding = 1e-6f;

    public T Low { get; } = low;

    public T High { get; } = high;

    private T Magnitude { [MethodImpl(Inline)] get => T.Max(T.Abs(Low), T.Abs(High)); }

    /// <summary>The bounds of an operation. For those with the altitude as operands, c must bound the whole altitude.</summary>
    public static Interval<T> Of(Operation operation, in Interval<T> a, in Interval<T> b, in Interval<T> c) => operation switch
    {
        Operation.Copy => a,
        Operation.Add => new(a.Low + b.Low, a.High + b.High),
        Operation.Subtract => new(a.Low - b.High, a.High - b.Low),
        Operation.Min => new(T.Min(a.Low, b.Low), T.Min(a.High, b.High)),
        Operation.Max => new(T.Max(a.Low, b.Low), T.Max(a.High, b.High)),
        Operation.Clamp => new(T.Min(T.Max(a.Low, b.Low), c.Low), T.Min(T.Max(a.High, b.High), c.High)),
        Operation.Multiply => Hull(a.Low * b.Low, a.Low * b.High, a.High * b.Low, a.High * b.High),
        Operation.Abs => Abs(a),
        Operation.Square => Square(Abs(a)),
        Operation.Where => Where(a, b, c),
        Operation.Depth => Depth(a, c),
        Operation.Altitude => c.Widened(a.Magnitude * T.Of(Rounding)),
        Operation.Sqrt => new(Arithmetic<T>.Sqrt(a.Low), Arithmetic<T>.Sqrt(a.High)),
        Operation.Divide => Divide(a, b),
        Operation.Smoothstep => Smoothstep(a),
        Operation.Mix => Mix(a, b, Arithmetic<T>.Share(c.Low), Arithmetic<T>.Share(c.High)),
        Operation.Wrap => Wrap(a),
        Operation.Zigzag => Zigzag(a),
        _ => throw new ArgumentOutOfRangeException(nameof(operation)),
    };

    [MethodImpl(Inline)]
    public Interval<T> Widened(T margin) => new(Low - margin, High + margin);

    [MethodImpl(Inline)]
    private static Interval<T> Hull(T a, T b, T c, T d) => new(T.Min(T.Min(a, b), T.Min(c, d)), T.Max(T.Max(a, b), T.Max(c, d)));

    [MethodImpl(Inline)]
    private static Interval<T> Abs(in Interval<T> a) => new(T.Max(T.Max(a.Low, T.Of(0) - a.High), T.Of(0)), a.Magnitude);

    [MethodImpl(Inline)]
    private static Interval<T> Square(in Interval<T> a) => new(a.Low * a.Low, a.High * a.High);

    private static Interval<T> Depth(in Interval<T> height, in Interval<T> altitude) =>
        new Interval<T>(height.Low - altitude.High, height.High - altitude.Low).Widened(height.Magnitude * T.Of(Rounding));

    private static Interval<T> Where(in Interval<T> a, in Interval<T> b, in Interval<T> c) => new(
        Arithmetic<T>.Where(a.Low, b.Low, Arithmetic<T>.Where(a.High, T.Min(b.Low, c.Low), c.Low)),
        Arithmetic<T>.Where(a.Low, b.High, Arithmetic<T>.Where(a.High, T.Max(b.High, c.High), c.High)));

    private static Interval<T> Divide(in Interval<T> a, in Interval<T> b) =>
        Hull(a.Low / b.Low, a.Low / b.High, a.High / b.Low, a.High / b.High)
            .Widened(Arithmetic<T>.Where(Abs(b).Low, T.Of(0), T.Of(float.PositiveInfinity)));

    private static Interval<T> Smoothstep(in Interval<T> a)
    {
        var margin = T.WhereGreater(Arithmetic<T>.Share(a.High), Arithmetic<T>.Share(a.Low), T.Of(Rounding), T.Of(0));
        return new(T.Max(Arithmetic<T>.Smoothstep(a.Low) - margin, T.Of(0)), Arithmetic<T>.Smoothstep(a.High) + margin);
    }

    private static Interval<T> Mix(in Interval<T> a, in Interval<T> b, T least, T most) => new Interval<T>(
            T.Min(Arithmetic<T>.Mix(a.Low, b.Low, least), Arithmetic<T>.Mix(a.Low, b.Low, most)),
            T.Max(Arithmetic<T>.Mix(a.High, b.High, least), Arithmetic<T>.Mix(a.High, b.High, most)))
        .Widened(T.WhereGreater(most, least, (a.Magnitude + b.Magnitude + T.Of(Rounding)) * T.Of(Rounding), T.Of(0)));

    private static Interval<T> Wrap(in Interval<T> a)
    {
        var jumps = Arithmetic<T>.Round(a.High) - Arithmetic<T>.Round(a.Low);
        return new(
            Arithmetic<T>.Where(jumps, T.Of(-0.5f), Arithmetic<T>.Wrap(a.Low)),
            Arithmetic<T>.Where(jumps, T.Of(0.5f), Arithmetic<T>.Wrap(a.High)));
    }

    // Across one jump from 0.5 to -0.5, the value rises from the low end and then falls to the high one.
    private static Interval<T> Zigzag(in Interval<T> a)
    {
        var jumps = Arithmetic<T>.Round(a.High) - Arithmetic<T>.Round(a.Low);
        var acrossOne = T.Max(T.Min(Arithmetic<T>.Wrap(a.Low), T.Of(0) - Arithmetic<T>.Wrap(a.High)), T.Of(0));
        var plain = Abs(Wrap(a));
        return new(Arithmetic<T>.Where(jumps - T.Of(1), T.Of(0), Arithmetic<T>.Where(jumps, acrossOne, plain.Low)), plain.High);
    }
}
