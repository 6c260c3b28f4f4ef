using PlanetarySurvival.Contracts.Space;

namespace PlanetarySurvival.World.Terrain;

/// <summary>
/// Bounds the ground's height in each of 7³ boxes of any size, by the method of <see cref="TerrainBounds"/>. Most voxels of a box are
/// then air or rock by their distance from the planet's centre alone. Scratch of one thread.
/// </summary>
/// <typeparam name="T">One lane or four.</typeparam>
internal sealed class BoxBounds<T>
    where T : struct, ILanes<T>
{
    /// <summary>Boxes along an edge. Their corners fill a <see cref="VoxelList"/>.</summary>
    public const int Boxes = 7;

    private const int Row = Boxes + 1;
    private const int Plane = Row * Row;

    private readonly VoxelList _corners = new();
    private readonly float[] _sheets = new float[(int)Sheet.Count * VoxelList.PaddedCapacity];
    private readonly float[] _margins = new float[(int)Sheet.Count];
    private int _edge;

    private enum Sheet
    {
        Knolls, Continents, Provinces, Hills, Mountains, Ranges, Crags, Bluffs, Hollows,
        FullLeast, FullMost, Lowest, Highest, Hindrance, Count,
    }

    /// <summary>Finds the bounds of the boxes that begin at a voxel and are so many voxels long.</summary>
    public void Find(TerrainRecipe recipe, (int X, int Y, int Z) origin, int edge)
    {
        _edge = edge;
        _corners.Begin(origin);
        for (var i = 0; i < Row * Plane; i++)
            _corners.Add(i % Row * edge, i / Row % Row * edge, i / Plane * edge, tag: i);

        Sample(recipe.Knolls, Sheet.Knolls);
        Sample(recipe.Continents, Sheet.Continents);
        Sample(recipe.Provinces, Sheet.Provinces);
        Sample(recipe.Hills, Sheet.Hills);
        Sample(recipe.Mountains, Sheet.Mountains);
        Sample(recipe.Ranges, Sheet.Ranges);
        Sample(recipe.Crags, Sheet.Crags);
        Sample(recipe.Bluffs, Sheet.Bluffs);
        Sample(recipe.Hollows, Sheet.Hollows);
        for (var k = 0; k < Boxes; k++)
        {
            for (var i = 0; i < Boxes; i++)
            {
                var full = recipe.FullAround(origin.X + i * edge + edge / 2, origin.Z + k * edge + edge / 2, edge + 1);
                At(Sheet.FullLeast, i) = full.Least;
                At(Sheet.FullMost, i) = full.Most;
            }

            for (var j = 0; j < Boxes; j++)
            {
                for (var i = 0; i < Boxes; i += T.Count)
                    Bound(recipe, i, i + j * Row + k * Plane);
            }
        }
    }

    /// <summary>
    /// A box's voxels have the density of solid rock below the first distance from the centre, and of open air above the second. Both are
    /// squared and in voxels.
    /// </summary>
    public (long RockSquare, long AirSquare) Of(TerrainRecipe recipe, int i, int j, int k, bool hasCaves)
    {
        var index = i + j * Row + k * Plane;
        var hindrance = At(Sheet.Hindrance, index);

        // Caves narrow with depth, until the hindrance closes even the widest.
        var caveMetres = !hasCaves || hindrance > TerrainGenerator.HindranceMetresMax ? 0
            : TerrainRecipe.CaveDepthMetres + 2 * (TerrainGenerator.HindranceMetresMax - hindrance);
        return (
            Square((double)recipe.RadiusMetres + At(Sheet.Lowest, index) - TerrainPoint.SaturatedMetres - caveMetres),
            Square((double)recipe.RadiusMetres + At(Sheet.Highest, index) + TerrainPoint.SaturatedMetres) + 1);

        static long Square(double metres) => (long)(metres * metres / (ChunkId.VoxelMetres * ChunkId.VoxelMetres));
    }

    private void Sample(NoiseLayer layer, Sheet sheet)
    {
        // In a box that is about as large as a cell, the layer's whole range is the better bound.
        var whole = layer.Amplitude * NoiseLayer.ValueMax;
        var margin = layer.InterpolationError(_edge);
        _margins[(int)sheet] = Math.Min(margin, whole);
        if (margin < whole)
            layer.At<T>(_corners, ref At(sheet, 0));
        else
            _sheets.AsSpan((int)sheet * VoxelList.PaddedCapacity, VoxelList.PaddedCapacity).Clear();
    }

    private void Bound(TerrainRecipe recipe, int column, int index)
    {
        var fullMost = T.Load(ref At(Sheet.FullMost, column), 0);
        var gentle = Range(Sheet.Knolls, index).Widened(TerrainRecipe.SmallMetresMax);
        var lands = Range(Sheet.Continents, index) + Range(Sheet.Provinces, index) + Range(Sheet.Hills, index);
        var mountains = Range(Sheet.Mountains, index);
        var rough = Interval<T>.Rough(
            recipe, lands, mountains, Range(Sheet.Ranges, index), Range(Sheet.Crags, index), Range(Sheet.Bluffs, index));
        var height = gentle + rough.Scaled(T.Load(ref At(Sheet.FullLeast, column), 0), fullMost);
        T.Store(height.Low, ref At(Sheet.Lowest, index), 0);
        T.Store(height.High, ref At(Sheet.Highest, index), 0);

        // At the depth of the thickest roof, depth adds nothing to the hindrance.
        var hindrance = TerrainText.Hindrance(Range(Sheet.Hollows, index).High, T.Of(0), T.Of(TerrainRecipe.RoofMetres), fullMost);
        T.Store(hindrance, ref At(Sheet.Hindrance, index), 0);
    }

    private Interval<T> Range(Sheet sheet, int index) =>
        Interval<T>.OfCorners(ref At(sheet, 0), index, Row, Plane).Widened(_margins[(int)sheet]);

    private ref float At(Sheet sheet, int index) => ref _sheets[(int)sheet * VoxelList.PaddedCapacity + index];
}
