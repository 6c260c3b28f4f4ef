using System.Numerics;
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>Classifies chunks by their bounds, and generates them plane by plane. Scratch of one thread.</summary>
internal sealed class ChunkGenerator
{
    private const int Edge = ChunkId.EdgeVoxels;
    private const int BoxEdge = Edge / BoxBounds.Across;

    // Rows that are evaluated together. Their registers fit the first-level cache.
    private const int Rows = 16;

    [ThreadStatic]
    private static ChunkGenerator? t_mine;

    private readonly BoxBounds _bounds = new();
    private readonly Plan _plan = new();
    private readonly Interpreter _interpreter = new(pitch: Rows * Edge + 16);
    private readonly NoiseBlock?[] _blocks = new NoiseBlock?[PlanetDesign.NoisesMax];
    private readonly AlignedFloats _row = new(Edge);
    private readonly AlignedFloats _terms = new(3 * Edge);
    private (int X, int Y, int Z) _origin;
    private ChunkFrame _frame;
    private ulong _prepared;

    public static ChunkGenerator Mine => t_mine ??= new();

    /// <summary>Tries the whole chunk, then 64 boxes, and then smaller boxes if only caves are in doubt.</summary>
    public ChunkKind Classify(Tape tape, ChunkId chunk)
    {
        var origin = OriginOf(chunk);
        var kind = KindOf(tape, origin, Edge, across: 1, out _);
        var isUnderground = false;
        if (kind == ChunkKind.Mixed)
            kind = KindOf(tape, origin, BoxEdge, BoxBounds.Across, out isUnderground);
        if (kind != ChunkKind.Mixed || !isUnderground)
            return kind;

        // The boxes of the first eighth of the chunk.
        const ulong eighth = 0x330033;
        for (var doubtful = ~_bounds.AtLeast(tape[Output.Density], VoxelDensity.Max); doubtful != 0;)
        {
            var box = BitOperations.TrailingZeroCount(doubtful) & 0b101010;
            var corner = (origin.X + (box & 3) * BoxEdge, origin.Y + (box >> 2 & 3) * BoxEdge, origin.Z + (box >> 4) * BoxEdge);
            if (KindOf(tape, corner, BoxEdge / 2, BoxBounds.Across, out _) != ChunkKind.Rock)
                return ChunkKind.Mixed;

            doubtful &= ~(eighth << box);
        }

        return ChunkKind.Rock;
    }

    public void Generate<T>(Tape tape, ChunkId chunk, Span<sbyte> density, Span<byte> material)
        where T : struct, ILanes<T>
    {
        var densities = MemoryMarshal.AsBytes(density[..ChunkId.Voxels]);
        material = material[..ChunkId.Voxels];
        _origin = OriginOf(chunk);
        _frame = new ChunkFrame(tape.RadiusMetres, _origin.X, _origin.Y, _origin.Z);
        _prepared = 0;
        for (var i = 0; i < Edge; i++)
        {
            _terms.Span[i] = _frame.TermX(i);
            _terms.Span[Edge + i] = _frame.TermY(i);
            _terms.Span[2 * Edge + i] = _frame.TermZ(i);
        }

        _bounds.Find(tape, _origin, BoxEdge, BoxBounds.Across, Output.Material);
        for (var firstPlane = 0; firstPlane < Edge; firstPlane += BoxEdge)
        {
            for (var row = 0; row < Edge; row += Rows)
            {
                var boxes = (1UL << Rows / BoxEdge * BoxBounds.Across) - 1 << 4 * (row / BoxEdge) + 16 * (firstPlane / BoxEdge);
                _plan.Make(tape, Output.Density, Output.Material, _bounds, boxes);
                for (var plane = firstPlane; plane < firstPlane + BoxEdge; plane++)
                {
                    _interpreter.Run<T, Strip>(tape, _plan, new Strip(this, plane, row));
                    _interpreter.Store<T>(_plan.Results.First, Rows * Edge, ref densities[(plane * Edge + row) * Edge]);
                    _interpreter.Store<T>(_plan.Results.Second, Rows * Edge, ref material[(plane * Edge + row) * Edge]);
                }
            }
        }
    }

    private static (int X, int Y, int Z) OriginOf(ChunkId chunk) => (chunk.X * Edge, chunk.Y * Edge, chunk.Z * Edge);

    private ChunkKind KindOf(Tape tape, (int X, int Y, int Z) origin, int edge, int across, out bool isUnderground)
    {
        _bounds.Find(tape, origin, edge, across, Output.Ground);
        isUnderground = _bounds.AtLeast(tape[Output.Ground], VoxelDensity.Max) == _bounds.All;
        if (!isUnderground)
            return _bounds.AtMost(tape[Output.Ground], VoxelDensity.Min) == _bounds.All ? ChunkKind.Air : ChunkKind.Mixed;

        _bounds.Extend(tape, Output.Density);
        return _bounds.AtLeast(tape[Output.Density], VoxelDensity.Max) == _bounds.All ? ChunkKind.Rock : ChunkKind.Mixed;
    }

    private void FillNoise<T>(NoiseLayer noise, int item, int plane, int firstRow, ref float values)
        where T : struct, ILanes<T>
    {
        var block = _blocks[item] ??= new NoiseBlock();
        if ((_prepared >> item & 1) == 0)
            block.Prepare<T>(noise, _origin, Edge, stride: 1);
        _prepared |= 1UL << item;
        block.Fill<T>(plane, firstRow, Rows, ref values);
    }

    private void FillOutward<T>(int plane, int firstRow, ref float values)
        where T : struct, ILanes<T>
    {
        var terms = _terms.Span;
        var perMiddle = T.Of(_frame.PerMiddleMetres);
        for (var row = 0; row < Rows; row++)
        {
            var termsYZ = T.Of(terms[Edge + firstRow + row] + terms[2 * Edge + plane]);
            for (var i = 0; i < Edge; i += T.Count)
                T.Store(ChunkFrame.Outward(T.Load(ref terms[0], i) + termsYZ, perMiddle), ref values, row * Edge + i);
        }
    }

    // The other leaves have the same values in each row, except that y rises by one.
    private void FillRows<T>(Tape tape, in Instruction leaf, int plane, int firstRow, ref float values)
        where T : struct, ILanes<T>
    {
        var first = _row.Span;
        first.Fill(
            leaf.Operation == Operation.Y ? _origin.Y + firstRow : leaf.Operation == Operation.Z ? _origin.Z + plane : _frame.Height);
        for (var i = 0; i < Edge && leaf.Operation is Operation.X or Operation.AwayFromPoles; i++)
            first[i] = leaf.Operation == Operation.X ? _origin.X + i : tape.Ramps[leaf.Item].At(_origin.X + i, _origin.Z + plane);

        var rise = T.Of(leaf.Operation == Operation.Y ? 1 : 0);
        for (var i = 0; i < Edge; i += T.Count)
        {
            var value = T.Load(ref first[0], i);
            for (var row = 0; row < Rows; row++, value += rise)
                T.Store(value, ref values, row * Edge + i);
        }
    }

    private readonly struct Strip(ChunkGenerator generator, int plane, int firstRow) : IVoxels
    {
        public int Count => Rows * Edge;

        [MethodImpl(MethodImplOptions.AggressiveInlining)]
        public void Fill<T>(Tape tape, in Instruction leaf, ref float values)
            where T : struct, ILanes<T>
        {
            if (leaf.Operation == Operation.Noise)
                generator.FillNoise<T>(tape.Noises[leaf.Item], leaf.Item, plane, firstRow, ref values);
            else if (leaf.Operation == Operation.Outward)
                generator.FillOutward<T>(plane, firstRow, ref values);
            else
                generator.FillRows<T>(tape, leaf, plane, firstRow, ref values);
        }
    }
}
