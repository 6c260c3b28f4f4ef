using System.Numerics;
using System.Runtime.InteropServices;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Terrain;

namespace PlanetarySurvival.World.Meshing;

/// <summary>
/// Samples a planet for a level-of-detail mesh: the densities of a <see cref="VoxelBlock"/>, and where the surface crosses the edges
/// between them. It skips what bounds prove to be air or rock, and evaluates the rest in batches. Scratch of one thread.
/// </summary>
internal abstract class CubeSampler
{
    /// <summary>A sampler with the widest vectors that are of use here. All widths give the same bits.</summary>
    public static CubeSampler Create() => LaneWidth.Best switch
    {
        1 => new CubeSampler<Lanes1>(),
        4 => new CubeSampler<Lanes4>(),
        _ => new CubeSampler<Lanes8>(),
    };

    /// <summary>Fills the densities of every 2^level-th voxel from an origin on, and above level 0 finds the crossings.</summary>
    public abstract void Sample(Planet planet, (int X, int Y, int Z) origin, int level, bool hasCaves, sbyte[] density);

    /// <summary>The crossing of an edge between rock and air, by the index of its lower end.</summary>
    /// <returns>Its place in 1/800 of the edge, and what the last voxel of rock is made of.</returns>
    public abstract (int Units, Material Material) Crossing(int index, int axis);
}

/// <inheritdoc/>
internal sealed class CubeSampler<T> : CubeSampler
    where T : struct, ILanes<T>
{
    private const int Edge = VoxelBlock.Edge;
    private const int BoxSamples = 5;
    private const int PartSamples = BoxBounds.Across * BoxSamples;
    private const int UnitsBits = 10;

    private readonly BoxBounds _bounds = new();
    private readonly Plan _plan = new();
    private readonly Interpreter _interpreter = new(VoxelList.PaddedCapacity);
    private readonly VoxelList _voxels = new();
    private readonly byte[] _results = new byte[VoxelList.PaddedCapacity];
    private readonly Bisection[] _edges = new Bisection[VoxelList.Capacity];
    private readonly ushort[] _crossings = new ushort[3 * Edge * VoxelBlock.Layer];
    private Tape _tape = null!;
    private sbyte[] _density = [];
    private (int X, int Y, int Z) _origin;
    private int _level;
    private Output _output;
    private int _edgeCount;
    private float _caveDepthMetres;

    // The boxes that the waiting voxels or edges are in.
    private ulong _boxes;

    public override void Sample(Planet planet, (int X, int Y, int Z) origin, int level, bool hasCaves, sbyte[] density)
    {
        _caveDepthMetres = _tape == planet.Voxels.Tape ? _caveDepthMetres : FindCaveDepth(planet.Voxels.Tape);
        _tape = planet.Voxels.Tape;
        _density = density;
        _origin = origin;
        _level = level;
        _output = hasCaves ? Output.Density : Output.Ground;

        // Backwards, so that the far ends of a part's edges are known.
        for (var part = 7; part >= 0; part--)
            SamplePart((part & 1) * PartSamples, (part >> 1 & 1) * PartSamples, (part >> 2) * PartSamples);
    }

    public override (int Units, Material Material) Crossing(int index, int axis)
    {
        var crossing = _crossings[3 * index + axis];
        return (crossing & (1 << UnitsBits) - 1, (Material)(crossing >> UnitsBits));
    }

    // A depth from which there is only rock anywhere on the planet; infinite if caves have no such limit.
    private float FindCaveDepth(Tape tape)
    {
        const int reach = BoundsCheck.VoxelsMax;
        for (var metres = 4f; metres < 4000; metres *= 1.1f)
        {
            _bounds.Find(tape, (-reach, -reach, -reach), 2 * reach, across: 1, Output.Depth);
            _bounds.Low(tape[Output.Depth]) = metres;
            _bounds.Extend(tape, Output.Caves);
            if (_bounds.AtLeast(tape[Output.Caves], VoxelDensity.Max) != 0)
                return metres + 1;
        }

        return float.PositiveInfinity;
    }

    private void SamplePart(int i, int j, int k)
    {
        var corner = (_origin.X + (i << _level), _origin.Y + (j << _level), _origin.Z + (k << _level));
        _bounds.Find(_tape, corner, BoxSamples << _level, BoxBounds.Across, _level > 0 ? Output.Material : _output);
        var air = _bounds.AtMost(_tape[_output], VoxelDensity.Min);
        var rock = _bounds.AtLeast(_tape[_output], VoxelDensity.Max);
        var solid = _output == Output.Ground ? _bounds.All : _bounds.AtLeast(_tape[Output.Caves], VoxelDensity.Max);

        // Boxes with caves come last, so that the plans of the others have none.
        foreach (var boxes in (ReadOnlySpan<ulong>)[solid, ~solid])
        {
            _voxels.Begin(_origin);
            for (var left = boxes; left != 0; left &= left - 1)
            {
                var box = BitOperations.TrailingZeroCount(left);
                var height = _tape[Output.Height];
                var rockMetres = (solid >> box & 1) != 0 ? VoxelDensity.SaturatedMetres : _caveDepthMetres;
                var rockSquare = (rock >> box & 1) != 0 ? long.MaxValue : SquareAt(_bounds.Low(height, box) - rockMetres);
                SampleBox(box, rockSquare, (air >> box & 1) != 0 ? -1 : SquareAt(_bounds.High(height, box) + VoxelDensity.SaturatedMetres));
            }

            SampleWaiting();
        }

        foreach (var boxes in (ReadOnlySpan<ulong>)[solid, ~solid])
        {
            for (var left = boxes & ~air & ~rock; left != 0 && _level > 0; left &= left - 1)
                AddEdges(BitOperations.TrailingZeroCount(left));
            Bisect();
        }
    }

    // The squared distance of an altitude from the planet's centre, in voxels.
    private long SquareAt(double altitude)
    {
        var voxels = Math.Clamp((_tape.RadiusMetres + altitude) / ChunkId.VoxelMetres, 0, int.MaxValue);
        return (long)(voxels * voxels);
    }

    private (int I, int J, int K) FirstSampleOf(int box)
    {
        var (x, y, z) = _bounds.OriginOf(box);
        return (x - _origin.X >> _level, y - _origin.Y >> _level, z - _origin.Z >> _level);
    }

    // Most voxels of a box are air or rock by their distance from the planet's centre alone.
    private void SampleBox(int box, long rockSquare, long airSquare)
    {
        if (_voxels.Count + BoxSamples * BoxSamples * BoxSamples > VoxelList.Capacity)
            SampleWaiting();

        var (fromI, fromJ, fromK) = FirstSampleOf(box);
        var (level, density, waiting) = (_level, _density, _voxels.Count);
        var toI = Math.Min(fromI + BoxSamples, Edge);
        for (var k = fromK; k < Math.Min(fromK + BoxSamples, Edge); k++)
        {
            for (var j = fromJ; j < Math.Min(fromJ + BoxSamples, Edge); j++)
            {
                var rowSquare = Square(_origin.Y + (j << level)) + Square(_origin.Z + (k << level));
                for (var i = fromI; i < toI; i++)
                {
                    var index = i + j * Edge + k * VoxelBlock.Layer;
                    var square = rowSquare + Square(_origin.X + (i << level));
                    if (square > airSquare)
                        density[index] = VoxelDensity.Min;
                    else if (square < rockSquare)
                        density[index] = VoxelDensity.Max;
                    else
                        _voxels.Add(i << level, j << level, k << level, index);
                }
            }
        }

        _boxes |= _voxels.Count > waiting ? 1UL << box : 0;

        static long Square(long voxels) => voxels * voxels;
    }

    private void SampleWaiting()
    {
        if (_voxels.Count == 0)
            return;

        _plan.Make(_tape, _output, _output, _bounds, _boxes);
        var values = Evaluate();
        for (var i = 0; i < values.Length; i++)
            _density[_voxels.Tags[i]] = values[i];
        _voxels.Begin(_origin);
        _boxes = 0;
    }

    private ReadOnlySpan<sbyte> Evaluate()
    {
        _interpreter.Run<T, ScatteredVoxels>(_tape, _plan, new ScatteredVoxels(_voxels));
        _interpreter.Store<T>(_plan.Results.First, _voxels.Count, ref _results[0]);
        return MemoryMarshal.Cast<byte, sbyte>(_results.AsSpan(0, _voxels.Count));
    }

    // Those that begin in a box and lead from rock to air or back. They end in it too.
    private void AddEdges(int box)
    {
        var (fromI, fromJ, fromK) = FirstSampleOf(box);
        var density = _density;
        for (var k = fromK; k < Math.Min(fromK + BoxSamples, Edge); k++)
        {
            for (var j = fromJ; j < Math.Min(fromJ + BoxSamples, Edge); j++)
            {
                for (var i = fromI; i < Math.Min(fromI + BoxSamples, Edge); i++)
                {
                    var index = i + j * Edge + k * VoxelBlock.Layer;
                    var isRock = density[index] > 0;
                    if (i < Edge - 1 && density[index + 1] > 0 != isRock)
                        AddEdge(box, i, j, k, axis: 0);
                    if (j < Edge - 1 && density[index + Edge] > 0 != isRock)
                        AddEdge(box, i, j, k, axis: 1);
                    if (k < Edge - 1 && density[index + VoxelBlock.Layer] > 0 != isRock)
                        AddEdge(box, i, j, k, axis: 2);
                }
            }
        }
    }

    private void AddEdge(int box, int i, int j, int k, int axis)
    {
        if (_edgeCount == _edges.Length)
            Bisect();

        var index = i + j * Edge + k * VoxelBlock.Layer;
        _boxes |= 1UL << box;
        _edges[_edgeCount++] = new Bisection
        {
            Start = VoxelList.Pack(i << _level, j << _level, k << _level),
            Step = VoxelList.Pack(axis == 0 ? 1 : 0, axis == 1 ? 1 : 0, axis == 2 ? 1 : 0),
            Slot = 3 * index + axis,
            AtLow = _density[index],
            AtHigh = _density[index + (axis == 0 ? 1 : axis == 1 ? Edge : VoxelBlock.Layer)],
        };
    }

    // Densities saturate at two metres, so those at the ends of a long edge only tell on which side they are. All edges are halved at once.
    private void Bisect()
    {
        if (_edgeCount == 0)
            return;

        var edges = _edges.AsSpan(0, _edgeCount);
        _plan.Make(_tape, _output, _output, _bounds, _boxes);
        for (var half = 1 << _level - 1; half > 0; half /= 2)
        {
            _voxels.Begin(_origin);
            foreach (ref var edge in edges)
                Add(edge, edge.Low + half);

            var values = Evaluate();
            for (var i = 0; i < edges.Length; i++)
                edges[i].Halve(half, values[i]);
        }

        _voxels.Begin(_origin);
        foreach (ref var edge in edges)
            Add(edge, edge.AtLow > 0 ? edge.Low : edge.Low + 1);

        _plan.Make(_tape, Output.Material, Output.Material, _bounds, _boxes);
        var materials = Evaluate();
        for (var i = 0; i < edges.Length; i++)
            _crossings[edges[i].Slot] = (ushort)(edges[i].Units(_level) | materials[i] << UnitsBits);
        _edgeCount = 0;
        _boxes = 0;
    }

    private void Add(in Bisection edge, int steps)
    {
        var (x, y, z) = VoxelList.Unpack(edge.Start + (ulong)steps * edge.Step);
        _voxels.Add(x, y, z, edge.Slot);
    }

    /// <summary>The part of an edge that holds the crossing. It begins <see cref="Low"/> voxels from the edge's start.</summary>
    private struct Bisection
    {
        public ulong Start;
        public ulong Step;
        public int Slot;
        public int Low;
        public sbyte AtLow;
        public sbyte AtHigh;

        public void Halve(int half, sbyte atMiddle)
        {
            if (atMiddle > 0 == AtLow > 0)
            {
                Low += half;
                AtLow = atMiddle;
            }
            else
            {
                AtHigh = atMiddle;
            }
        }

        // Once the part is one voxel long. Never so near to an end that the mean of three would round to it.
        public readonly int Units(int level)
        {
            var share = (Low + AtLow / (double)(AtLow - AtHigh)) / (1 << level);
            return Math.Clamp((int)(share * ChunkId.VoxelUnits + 0.5), 3, ChunkId.VoxelUnits - 3);
        }
    }
}
