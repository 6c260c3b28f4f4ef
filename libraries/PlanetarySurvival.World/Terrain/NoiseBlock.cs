using System.Runtime.CompilerServices;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// One layer of noise on a grid: a chunk's voxels, or the corners of boxes. <see cref="Prepare"/> does what is done once for a line of
/// the lattice, and <see cref="Fill"/> what is left for each point. Scratch of one thread.
/// </summary>
internal sealed class NoiseBlock
{
    private const int Edge = ChunkId.EdgeVoxels;
    private const int LinePitch = 3 * Edge;

    // Cells of 8 voxels, moved by half of one: a chunk's edge touches five, hence six lines of corners in y and in z.
    private const int LinesMax = 6;

    // The widest vector more than the edge.
    private const int CornersPitch = Edge + 16;

    private readonly AlignedFloats _lines = new(LinesMax * LinesMax * LinePitch);
    private readonly AlignedFloats _corners = new(6 * CornersPitch);
    private readonly Axis _x = new();
    private readonly Axis _y = new();
    private readonly Axis _z = new();
    private int _columns;

    /// <summary>Prepares a grid whose stride is at most a cell, and which touches at most five cells along an axis.</summary>
    /// <param name="layer">The noise.</param>
    /// <param name="origin">The first point's voxel.</param>
    /// <param name="points">Along each axis; at most 32. A row has room for whole pairs of vectors.</param>
    /// <param name="stride">Voxels from one to the next.</param>
    public void Prepare<T>(NoiseLayer layer, (int X, int Y, int Z) origin, int points, int stride)
        where T : struct, ILanes<T>
    {
        _columns = points + 2 * T.Count - 1 & -2 * T.Count;
        _x.Fill(layer, origin.X + layer.Offset.X, points, stride);
        _y.Fill(layer, origin.Y + layer.Offset.Y, points, stride);
        _z.Fill(layer, origin.Z + layer.Offset.Z, points, stride);

        ref var line = ref _lines.First;
        for (var k = 0; k < _z.Cells + 1; k++)
        {
            for (var j = 0; j < _y.Cells + 1; j++)
            {
                if (_x.Cells == 1)
                    LineOfOneCell<T>(layer, _y.FirstCell + j, _z.FirstCell + k, ref line);
                else
                    LineOfCells<T>(layer, _y.FirstCell + j, _z.FirstCell + k, ref line);
                line = ref Unsafe.Add(ref line, LinePitch);
            }
        }
    }

    /// <summary>Writes the values of some rows of a plane. Two vectors at a time share a row's fade, and give the CPU two chains.</summary>
    [MethodImpl(MethodImplOptions.NoInlining)]
    public void Fill<T>(int plane, int firstRow, int rows, ref float destination)
        where T : struct, ILanes<T>
    {
        var deeper = (_y.Cells + 1) * LinePitch;
        ref var lines = ref Unsafe.Add(ref _lines.First, _z.Cell[plane] * deeper);
        nint columns = _columns;
        ref var places = ref _y.Places.First;
        ref var fades = ref _y.Fades.First;
        var (f, s) = (T.Of(_z.Places.Span[plane]), T.Of(_z.Fades.Span[plane]));
        for (int start = firstRow, end; start < firstRow + rows; start = end)
        {
            var cell = _y.Cell[start];
            end = Math.Min(_y.FirstPoint[cell + 1], firstRow + rows);
            for (var column = 0; column < _columns; column += 2 * T.Count)
            {
                ref var line = ref Unsafe.Add(ref lines, cell * LinePitch + column);
                var (low0, slope0) = AlongZ(ref line, deeper, f, s);
                var (high0, highSlope0) = AlongZ(ref Unsafe.Add(ref line, LinePitch), deeper, f, s);
                var (rise0, riseSlope0) = (high0 - highSlope0 - low0, highSlope0 - slope0);
                var (low1, slope1) = AlongZ(ref Unsafe.Add(ref line, T.Count), deeper, f, s);
                var (high1, highSlope1) = AlongZ(ref Unsafe.Add(ref line, LinePitch + T.Count), deeper, f, s);
                var (rise1, riseSlope1) = (high1 - highSlope1 - low1, highSlope1 - slope1);
                ref var values = ref Unsafe.Add(ref destination, (start - firstRow) * _columns + column);
                for (nint row = start; row < end; row++)
                {
                    var (place, fade) = (T.Of(Unsafe.Add(ref places, row)), T.Of(Unsafe.Add(ref fades, row)));
                    T.Store(NoiseText.Rising(low0, slope0, rise0, riseSlope0, place, fade), ref values, 0);
                    T.Store(NoiseText.Rising(low1, slope1, rise1, riseSlope1, place, fade), ref values, T.Count);
                    values = ref Unsafe.Add(ref values, columns);
                }
            }
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static (T Value, T SlopeY) AlongZ<T>(ref float line, int deeper, T f, T s)
        where T : struct, ILanes<T> => NoiseText.AlongZ(Three<T>(ref line), Three<T>(ref Unsafe.Add(ref line, deeper)), f, s);

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static NoiseText.Three<T> Three<T>(ref float line)
        where T : struct, ILanes<T> => new(T.Load(ref line, 0), T.Load(ref line, Edge), T.Load(ref line, 2 * Edge));

    private void LineOfOneCell<T>(NoiseLayer layer, int cellY, int cellZ, ref float line)
        where T : struct, ILanes<T>
    {
        var (leftX, leftY, leftZ) = layer.Gradient(_x.FirstCell, cellY, cellZ);
        var (rightX, rightY, rightZ) = layer.Gradient(_x.FirstCell + 1, cellY, cellZ);
        var left = new NoiseText.Three<T>(T.Of(leftX), T.Of(leftY), T.Of(leftZ));
        var right = new NoiseText.Three<T>(T.Of(rightX), T.Of(rightY), T.Of(rightZ));
        for (var column = 0; column < _columns; column += T.Count)
            StoreLine(NoiseText.AlongX(left, right, T.Load(ref _x.Places.First, column), T.Load(ref _x.Fades.First, column)), ref line, column);
    }

    private void LineOfCells<T>(NoiseLayer layer, int cellY, int cellZ, ref float line)
        where T : struct, ILanes<T>
    {
        // Whole vectors from left to right: what one writes beyond its cell, the next cell's overwrite, and the last one's lands in the margin.
        ref var corners = ref _corners.First;
        var right = layer.Gradient(_x.FirstCell, cellY, cellZ);
        for (var cell = 0; cell < _x.Cells; cell++)
        {
            var left = right;
            right = layer.Gradient(_x.FirstCell + cell + 1, cellY, cellZ);
            for (int column = _x.FirstPoint[cell], end = _x.FirstPoint[cell + 1]; column < end; column += T.Count)
            {
                T.Store(T.Of(left.X), ref corners, column);
                T.Store(T.Of(left.Y), ref corners, column + CornersPitch);
                T.Store(T.Of(left.Z), ref corners, column + 2 * CornersPitch);
                T.Store(T.Of(right.X), ref corners, column + 3 * CornersPitch);
                T.Store(T.Of(right.Y), ref corners, column + 4 * CornersPitch);
                T.Store(T.Of(right.Z), ref corners, column + 5 * CornersPitch);
            }
        }

        for (var column = 0; column < _columns; column += T.Count)
        {
            var left = new NoiseText.Three<T>(
                T.Load(ref corners, column), T.Load(ref corners, column + CornersPitch), T.Load(ref corners, column + 2 * CornersPitch));
            var end = new NoiseText.Three<T>(
                T.Load(ref corners, column + 3 * CornersPitch), T.Load(ref corners, column + 4 * CornersPitch),
                T.Load(ref corners, column + 5 * CornersPitch));
            StoreLine(NoiseText.AlongX(left, end, T.Load(ref _x.Places.First, column), T.Load(ref _x.Fades.First, column)), ref line, column);
        }
    }

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static void StoreLine<T>(NoiseText.Three<T> value, ref float line, int column)
        where T : struct, ILanes<T>
    {
        T.Store(value.X, ref line, column);
        T.Store(value.Y, ref line, column + Edge);
        T.Store(value.Z, ref line, column + 2 * Edge);
    }

    /// <summary>Where the grid's points lie along one axis: in which cell, where in it, and that faded.</summary>
    private sealed class Axis
    {
        public readonly AlignedFloats Places = new(Edge);
        public readonly AlignedFloats Fades = new(Edge);
        public readonly int[] Cell = new int[Edge];

        /// <summary>The number of each cell's first point, and after the last cell's the count of all.</summary>
        public readonly int[] FirstPoint = new int[LinesMax];

        public int FirstCell { get; private set; }

        /// <summary>How many cells the points lie in.</summary>
        public int Cells { get; private set; }

        public void Fill(NoiseLayer layer, int start, int points, int stride)
        {
            FirstCell = start >> layer.CellShift;
            Cells = (start + (points - 1) * stride >> layer.CellShift) - FirstCell + 1;
            FirstPoint[Cells] = points;
            var places = Places.Span;
            var fades = Fades.Span;

            // Downward, so that the first point of each cell is the last to be written.
            for (var i = points - 1; i >= 0; i--)
            {
                Cell[i] = (start + i * stride >> layer.CellShift) - FirstCell;
                FirstPoint[Cell[i]] = i;
                places[i] = (start + i * stride & (1 << layer.CellShift) - 1) * layer.InverseEdge;
                fades[i] = NoiseText.Fade(places[i]);
            }
        }
    }
}
