using System.Numerics;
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
    public static CubeSampler Create() => LaneWidth.Best == 1 ? new CubeSampler<Lanes1>() : new CubeSampler<Lanes4>();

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
    private const int BoxSamples = (Edge + BoxBounds<T>.Boxes - 1) / BoxBounds<T>.Boxes;
    private const int UnitsBits = 10;

    private readonly BoxBounds<T> _bounds = new();
    private readonly TerrainBatch<T> _batch = new();
    private readonly VoxelList _voxels = new();
    private readonly Bisection[] _edges = new Bisection[VoxelList.Capacity];
    private readonly ushort[] _crossings = new ushort[3 * Edge * VoxelBlock.Layer];
    private (int X, int Y, int Z) _origin;
    private int _level;
    private bool _hasCaves;
    private int _edgeCount;

    public override void Sample(Planet planet, (int X, int Y, int Z) origin, int level, bool hasCaves, sbyte[] density)
    {
        _origin = origin;
        _level = level;
        _hasCaves = hasCaves;
        _bounds.Find(planet.Recipe, origin, BoxSamples << level);
        _voxels.Begin(origin);
        for (var k = 0; k < Edge; k += BoxSamples)
        {
            for (var j = 0; j < Edge; j += BoxSamples)
            {
                for (var i = 0; i < Edge; i += BoxSamples)
                    SampleBox(planet.Recipe, i, j, k, density);
            }
        }

        Evaluate(planet.Recipe, density);
        if (level > 0)
            FindCrossings(planet.Recipe, density);
    }

    public override (int Units, Material Material) Crossing(int index, int axis)
    {
        var crossing = _crossings[3 * index + axis];
        return (crossing & (1 << UnitsBits) - 1, (Material)(crossing >> UnitsBits));
    }

    private void SampleBox(TerrainRecipe recipe, int fromI, int fromJ, int fromK, sbyte[] density)
    {
        if (_voxels.Count + BoxSamples * BoxSamples * BoxSamples > VoxelList.Capacity)
            Evaluate(recipe, density);

        var (rockSquare, airSquare) = _bounds.Of(recipe, fromI / BoxSamples, fromJ / BoxSamples, fromK / BoxSamples, _hasCaves);
        var level = _level;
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

        static long Square(long voxels) => voxels * voxels;
    }

    private void Evaluate(TerrainRecipe recipe, sbyte[] density)
    {
        var values = _batch.Densities(recipe, _voxels, _hasCaves);
        for (var i = 0; i < values.Length; i++)
            density[_voxels.Tags[i]] = (sbyte)values[i];
        _voxels.Begin(_origin);
    }

    private void FindCrossings(TerrainRecipe recipe, sbyte[] density)
    {
        Span<ulong> rows = stackalloc ulong[SurfaceNet.Rows];
        SurfaceNet.ReadRows(density, rows);
        for (var row = 0; row < rows.Length; row++)
        {
            var j = row % Edge;
            var k = row / Edge;
            AddEdges(recipe, density, (rows[row] ^ rows[row] >> 1) & (1UL << Edge - 1) - 1, j, k, axis: 0);
            if (j < Edge - 1)
                AddEdges(recipe, density, rows[row] ^ rows[row + 1], j, k, axis: 1);
            if (k < Edge - 1)
                AddEdges(recipe, density, rows[row] ^ rows[row + Edge], j, k, axis: 2);
        }

        Bisect(recipe);
    }

    // Bit i is set if the edge from sample (i, j, k) leads from rock to air or back.
    private void AddEdges(TerrainRecipe recipe, sbyte[] density, ulong crossed, int j, int k, int axis)
    {
        for (; crossed != 0; crossed &= crossed - 1)
        {
            if (_edgeCount == _edges.Length)
                Bisect(recipe);

            var i = BitOperations.TrailingZeroCount(crossed);
            var index = i + j * Edge + k * VoxelBlock.Layer;
            _edges[_edgeCount++] = new Bisection
            {
                Start = VoxelList.Pack(i << _level, j << _level, k << _level),
                Step = VoxelList.Pack(axis == 0 ? 1 : 0, axis == 1 ? 1 : 0, axis == 2 ? 1 : 0),
                Slot = 3 * index + axis,
                AtLow = density[index],
                AtHigh = density[index + (axis == 0 ? 1 : axis == 1 ? Edge : VoxelBlock.Layer)],
            };
        }
    }

    // Densities saturate at two metres, so those at the ends of a long edge only tell on which side they are. All edges are halved at once.
    private void Bisect(TerrainRecipe recipe)
    {
        var edges = _edges.AsSpan(0, _edgeCount);
        _edgeCount = 0;
        for (var half = 1 << _level - 1; half > 0; half /= 2)
        {
            _voxels.Begin(_origin);
            foreach (ref var edge in edges)
                Add(edge, edge.Low + half);

            var values = _batch.Densities(recipe, _voxels, _hasCaves);
            for (var i = 0; i < edges.Length; i++)
                edges[i].Halve(half, (sbyte)values[i]);
        }

        _voxels.Begin(_origin);
        foreach (ref var edge in edges)
            Add(edge, edge.AtLow > 0 ? edge.Low : edge.Low + 1);

        var materials = _batch.Materials(recipe, _voxels);
        for (var i = 0; i < edges.Length; i++)
            _crossings[edges[i].Slot] = (ushort)(edges[i].Units(_level) | materials[i] << UnitsBits);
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
