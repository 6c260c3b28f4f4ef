using System.Numerics;
using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// Bounds the steps of a tape in one box, or in each of 4³ boxes side by side, by interval arithmetic. A set of boxes is a bit mask.
/// Scratch of one thread.
/// </summary>
internal sealed class BoxBounds
{
    /// <summary>Boxes along an edge. Box (i, j, k) has the number i + 4 j + 16 k.</summary>
    public const int Across = 4;

    private const int BoxesMax = Across * Across * Across;

    // Floats in a row of corners.
    private const int Row = 8;

    private readonly NoiseBlock _noise = new();
    private readonly float[] _corners = new float[(Across + 1) * (Across + 1) * Row];
    private float[] _bounds = [];
    private (int X, int Y, int Z) _origin;
    private int _edge;
    private int _across;
    private int _count;
    private int _found;

    /// <summary>All of the boxes.</summary>
    public ulong All => ulong.MaxValue >> BoxesMax - _count;

    /// <summary>Bounds the steps that an output and those before it need.</summary>
    /// <param name="tape">The planet's.</param>
    /// <param name="origin">The first box's lowest voxel.</param>
    /// <param name="edge">The distance in voxels to the next box's. A box includes that voxel.</param>
    /// <param name="across">1 or <see cref="Across"/>.</param>
    /// <param name="last">The output.</param>
    public void Find(Tape tape, (int X, int Y, int Z) origin, int edge, int across, Output last)
    {
        if (_bounds.Length < 2 * BoxesMax * tape.Steps.Length)
            _bounds = new float[2 * BoxesMax * tape.Steps.Length];
        _origin = origin;
        _edge = edge;
        _across = across;
        _count = across * across * across;
        _found = 0;
        Extend(tape, last);
    }

    /// <summary>Goes on to a later output, in the same boxes.</summary>
    public void Extend(Tape tape, Output last)
    {
        for (var end = tape.EndOf(last); _found < end; _found++)
        {
            if (LaneWidth.Best > 4)
                Bound<Lanes8>(tape, _found);
            else
                Bound<Lanes4>(tape, _found);
        }
    }

    public ref float Low(int step, int box = 0) => ref _bounds[2 * BoxesMax * step + box];

    public ref float High(int step, int box = 0) => ref _bounds[2 * BoxesMax * step + BoxesMax + box];

    /// <summary>The lowest voxel of a box.</summary>
    public (int X, int Y, int Z) OriginOf(int box) =>
        (_origin.X + (box & 3) * _edge, _origin.Y + (box >> 2 & 3) * _edge, _origin.Z + (box >> 4) * _edge);

    /// <summary>The boxes in which a step is never less than a value.</summary>
    public ulong AtLeast(int step, float value) => Within(step, value, float.PositiveInfinity);

    /// <summary>The boxes in which a step is never more than a value.</summary>
    public ulong AtMost(int step, float value) => Within(step, float.NegativeInfinity, value);

    /// <summary>Whether a step has this value throughout some boxes.</summary>
    public bool Is(int step, float value, ulong boxes)
    {
        for (; boxes != 0; boxes &= boxes - 1)
        {
            var box = BitOperations.TrailingZeroCount(boxes);
            if (Low(step, box) != value || High(step, box) != value)
                return false;
        }

        return true;
    }

    /// <summary>Whether one step never exceeds another in some boxes.</summary>
    public bool IsBelow(int step, int other, ulong boxes)
    {
        for (; boxes != 0; boxes &= boxes - 1)
        {
            var box = BitOperations.TrailingZeroCount(boxes);
            if (High(step, box) > Low(other, box))
                return false;
        }

        return true;
    }

    private ulong Within(int step, float least, float most)
    {
        var beyond = 0UL;
        for (var i = 0; i < _count; i += Lanes4.Count)
        {
            var values = Load<Lanes4>(step, i);
            beyond |= (ulong)(Lanes4.Greater(Lanes4.Of(least), values.Low) | Lanes4.Greater(values.High, Lanes4.Of(most))) << i;
        }

        return All & ~beyond;
    }

    private void Bound<T>(Tape tape, int index)
        where T : struct, ILanes<T>
    {
        ref readonly var step = ref tape.Steps[index];
        switch (step.Operation)
        {
            case Operation.Constant:
                Fill<T>(index, step.Offset, step.Offset);
                break;
            case Operation.Middle:
                Fill<T>(index, -float.MaxValue, float.MaxValue);
                break;
            case Operation.Noise:
                BoundNoise<T>(index, tape.Noises[step.Item]);
                break;
            case Operation.Outward or Operation.X or Operation.Y or Operation.Z or Operation.AwayFromPoles or Operation.Map:
                for (var box = 0; box < _count; box++)
                    (Low(index, box), High(index, box)) = BoundOne(tape, step, box);
                break;
            default:
                var (scale, offset) = (T.Of(step.Scale), T.Of(step.Offset));
                for (var i = 0; i < _count; i += T.Count)
                {
                    var result = Interval<T>.Of(step.Operation, Load<T>(step.A, i), Load<T>(step.B, i), Load<T>(step.C, i));
                    T.Store((step.Scale < 0 ? result.High : result.Low) * scale + offset, ref Low(index), i);
                    T.Store((step.Scale < 0 ? result.Low : result.High) * scale + offset, ref High(index), i);
                }

                break;
        }
    }

    private (float Low, float High) BoundOne(Tape tape, in Step step, int box)
    {
        var (x, y, z) = OriginOf(box);
        switch (step.Operation)
        {
            case Operation.X:
                return (x, x + _edge);
            case Operation.Y:
                return (y, y + _edge);
            case Operation.Z:
                return (z, z + _edge);
            case Operation.AwayFromPoles:
                return (tape.Ramps[step.Item].At(Nearest(x), Nearest(z)), tape.Ramps[step.Item].At(Farthest(x), Farthest(z)));
            case Operation.Map:
                var (low, high) = tape.Maps[step.Item].Within(Low(step.A, box), High(step.A, box), Low(step.B, box), High(step.B, box));
                (low, high) = (low * step.Scale + step.Offset, high * step.Scale + step.Offset);
                return (Math.Min(low, high), Math.Max(low, high));
            default:
                // Outward is only ever used together with Middle, so it stands for their sum.
                var near = Metres(Nearest(x), Nearest(y), Nearest(z));
                var far = Metres(Farthest(x), Farthest(y), Farthest(z));
                var margin = ChunkFrame.ErrorMetres(near) + 1e-6 * Math.Max(tape.RadiusMetres - near, far - tape.RadiusMetres);
                return ((float)(near - tape.RadiusMetres - margin), (float)(far - tape.RadiusMetres + margin));
        }

        int Nearest(int first) => Math.Max(0, Math.Max(first, -first - _edge));

        int Farthest(int first) => Math.Max(-first, first + _edge);

        static double Metres(double x, double y, double z) => Math.Sqrt(x * x + y * y + z * z) * ChunkId.VoxelMetres;
    }

    // A noise stays near the trilinear interpolation of a box's corners, and that stays between the corners' values.
    private void BoundNoise<T>(int index, NoiseLayer noise)
        where T : struct, ILanes<T>
    {
        var error = noise.InterpolationError(_edge);
        if (error >= noise.Magnitude)
        {
            Fill<T>(index, -noise.Magnitude, noise.Magnitude);
            return;
        }

        var points = _across + 1;
        _noise.Prepare<Lanes4>(noise, _origin, points, _edge);
        for (var plane = 0; plane < points; plane++)
            _noise.Fill<Lanes4>(plane, firstRow: 0, points, ref _corners[plane * points * Row]);

        var (margin, most) = (Lanes4.Of(error), Lanes4.Of(noise.Magnitude));
        for (var box = 0; box < _count; box += Across)
        {
            var (low, high) = (most, Lanes4.Of(0) - most);
            for (var line = 0; line < 4; line++)
            {
                ref var first = ref _corners[((box >> 2 & 3) + (line & 1) + ((box >> 4) + (line >> 1)) * points) * Row];
                low = Lanes4.Min(low, Lanes4.Min(Lanes4.Load(ref first, 0), Lanes4.Load(ref first, 1)));
                high = Lanes4.Max(high, Lanes4.Max(Lanes4.Load(ref first, 0), Lanes4.Load(ref first, 1)));
            }

            Lanes4.Store(Lanes4.Max(low - margin, Lanes4.Of(0) - most), ref Low(index), box);
            Lanes4.Store(Lanes4.Min(high + margin, most), ref High(index), box);
        }
    }

    private void Fill<T>(int step, float low, float high)
        where T : struct, ILanes<T>
    {
        for (var i = 0; i < _count; i += T.Count)
        {
            T.Store(T.Of(low), ref Low(step), i);
            T.Store(T.Of(high), ref High(step), i);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private Interval<T> Load<T>(int step, int box)
        where T : struct, ILanes<T> => step < 0 ? default : new(T.Load(ref Low(step), box), T.Load(ref Low(step), BoxesMax + box));
}
