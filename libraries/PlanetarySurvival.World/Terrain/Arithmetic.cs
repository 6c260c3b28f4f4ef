using System.Runtime.CompilerServices;

namespace PlanetarySurvival.World.Terrain;

/// <summary>What each <see cref="Operation"/> with operands computes, written once for every width.</summary>
internal static class Arithmetic<T>
    where T : struct, ILanes<T>
{
    private const MethodImplOptions Inline = MethodImplOptions.AggressiveInlining;

    // Adding this to a number below 2²² and subtracting it again rounds that to a whole number.
    private const float Whole = 12_582_912;
    private const float WrappedMax = 4_000_000;

    private interface IKernel
    {
        static abstract T Of(T a, T b, T c);
    }

    /// <summary>Runs an instruction on registers that are a pitch apart. They need room for whole vectors.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public static void Apply(in Instruction pass, ref float registers, int pitch, int count)
    {
        switch (pass.Operation)
        {
            case Operation.Copy: Run<Plain>(pass, ref registers, pitch, count); break;
            case Operation.Add: Run<Sums>(pass, ref registers, pitch, count); break;
            case Operation.Subtract: Run<Differences>(pass, ref registers, pitch, count); break;
            case Operation.Multiply: Run<Products>(pass, ref registers, pitch, count); break;
            case Operation.Divide: Run<Quotients>(pass, ref registers, pitch, count); break;
            case Operation.Min: Run<Minima>(pass, ref registers, pitch, count); break;
            case Operation.Max: Run<Maxima>(pass, ref registers, pitch, count); break;
            case Operation.Clamp: Run<Clamps>(pass, ref registers, pitch, count); break;
            case Operation.Where: Run<Choices>(pass, ref registers, pitch, count); break;
            case Operation.Mix: Run<Mixes>(pass, ref registers, pitch, count); break;
            case Operation.Abs: Run<Magnitudes>(pass, ref registers, pitch, count); break;
            case Operation.Square: Run<Squares>(pass, ref registers, pitch, count); break;
            case Operation.Sqrt: Run<Roots>(pass, ref registers, pitch, count); break;
            case Operation.Smoothstep: Run<Smoothsteps>(pass, ref registers, pitch, count); break;
            case Operation.Wrap: Run<Wraps>(pass, ref registers, pitch, count); break;
            case Operation.Zigzag: Run<Zigzags>(pass, ref registers, pitch, count); break;
            case Operation.Depth: Run<Depths>(pass, ref registers, pitch, count); break;
            case Operation.Altitude: Run<Altitudes>(pass, ref registers, pitch, count); break;
            default: throw new ArgumentOutOfRangeException(nameof(pass));
        }
    }

    [MethodImpl(Inline)]
    public static T Read(in Operand operand, ref float registers, int pitch, int index = 0) =>
        T.Load(ref registers, operand.Register * pitch + index) * T.Of(operand.Scale) + T.Of(operand.Offset);

    [MethodImpl(Inline)]
    public static T Where(T excess, T then, T otherwise) => T.WhereGreater(excess, T.Of(0), then, otherwise);

    [MethodImpl(Inline)]
    public static T Share(T value) => T.Min(T.Max(value, T.Of(0)), T.Of(1));

    [MethodImpl(Inline)]
    public static T Mix(T first, T second, T share) => first * (T.Of(1) - share) + second * share;

    [MethodImpl(Inline)]
    public static T Sqrt(T value) => T.Sqrt(T.Max(value, T.Of(0)));

    [MethodImpl(Inline)]
    public static T Smoothstep(T value)
    {
        var t = Share(value);
        return t * t * (T.Of(3) - t * T.Of(2));
    }

    [MethodImpl(Inline)]
    public static T Round(T value) => Limited(value) + T.Of(Whole) - T.Of(Whole);

    [MethodImpl(Inline)]
    public static T Wrap(T value) => Limited(value) - Round(value);

    [MethodImpl(Inline)]
    private static T Limited(T value) => T.Min(T.Max(value, T.Of(-WrappedMax)), T.Of(WrappedMax));

    [MethodImpl(Inline)]
    private static void Run<TKernel>(in Instruction pass, ref float registers, int pitch, int count)
        where TKernel : struct, IKernel
    {
        if (T.Count == 1 && count == 1)
        {
            var (a, b, c) = (Read(pass.A, ref registers, pitch), Read(pass.B, ref registers, pitch), Read(pass.C, ref registers, pitch));
            T.Store(TKernel.Of(a, b, c), ref registers, pass.Result * pitch);
        }
        else if (pass.IsPlain)
        {
            Loop<TKernel, Plain>(pass, ref registers, pitch, count);
        }
        else
        {
            Loop<TKernel, Scaled>(pass, ref registers, pitch, count);
        }
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Loop<TKernel, TReading>(in Instruction pass, ref float registers, int pitch, int count)
        where TKernel : struct, IKernel
        where TReading : struct, IKernel
    {
        ref var a = ref Unsafe.Add(ref registers, pass.A.Register * pitch);
        ref var b = ref Unsafe.Add(ref registers, pass.B.Register * pitch);
        ref var c = ref Unsafe.Add(ref registers, pass.C.Register * pitch);
        ref var result = ref Unsafe.Add(ref registers, pass.Result * pitch);
        var (scaleA, scaleB, scaleC) = (T.Of(pass.A.Scale), T.Of(pass.B.Scale), T.Of(pass.C.Scale));
        var (offsetA, offsetB, offsetC) = (T.Of(pass.A.Offset), T.Of(pass.B.Offset), T.Of(pass.C.Offset));
        for (nint i = 0; i < count; i += T.Count)
        {
            var value = TKernel.Of(
                TReading.Of(T.Load(ref Unsafe.Add(ref a, i), 0), scaleA, offsetA),
                TReading.Of(T.Load(ref Unsafe.Add(ref b, i), 0), scaleB, offsetB),
                TReading.Of(T.Load(ref Unsafe.Add(ref c, i), 0), scaleC, offsetC));
            T.Store(value, ref Unsafe.Add(ref result, i), 0);
        }
    }

    private struct Plain : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => a; }

    private struct Scaled : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => a * b + c; }

    private struct Sums : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => a + b; }

    private struct Differences : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => a - b; }

    private struct Products : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => a * b; }

    private struct Quotients : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => a / b; }

    private struct Minima : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => T.Min(a, b); }

    private struct Maxima : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => T.Max(a, b); }

    private struct Clamps : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => T.Min(T.Max(a, b), c); }

    private struct Choices : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => Where(a, b, c); }

    private struct Mixes : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => Mix(a, b, Share(c)); }

    private struct Magnitudes : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => T.Abs(a); }

    private struct Squares : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => a * a; }

    private struct Roots : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => Sqrt(a); }

    private struct Smoothsteps : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => Smoothstep(a); }

    private struct Wraps : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => Wrap(a); }

    private struct Zigzags : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => T.Abs(Wrap(a)); }

    private struct Depths : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => a - b - c; }

    private struct Altitudes : IKernel { [MethodImpl(Inline)] public static T Of(T a, T b, T c) => a - (a - b - c); }
}
