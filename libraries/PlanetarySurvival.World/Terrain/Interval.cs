using System.Runtime.CompilerServices;

namespace PlanetarySurvival.World.Terrain;

/// <summary>The least and the most of something in each of several boxes side by side, for interval arithmetic.</summary>
internal readonly struct Interval<T>(T low, T high)
    where T : struct, ILanes<T>
{
    public T Low { get; } = low;

    public T High { get; } = high;

    public T AbsLow => TerrainText.Max(TerrainText.Max(Low, T.Of(0) - High), T.Of(0));

    public T AbsHigh => TerrainText.Max(High, T.Of(0) - Low);

    public static Interval<T> operator +(Interval<T> left, Interval<T> right) => new(left.Low + right.Low, left.High + right.High);

    /// <summary>Of the samples at the corners of boxes that follow each other along x.</summary>
    /// <param name="samples">A grid.</param>
    /// <param name="index">The first box's lowest corner.</param>
    /// <param name="row">From a sample to the next along y.</param>
    /// <param name="plane">From a sample to the next along z.</param>
    public static Interval<T> OfCorners(ref float samples, int index, int row, int plane)
    {
        var a = Pair(ref samples, index);
        var b = Pair(ref samples, index + row);
        var c = Pair(ref samples, index + plane);
        var d = Pair(ref samples, index + plane + row);
        return new(
            TerrainText.Min(TerrainText.Min(a.Low, b.Low), TerrainText.Min(c.Low, d.Low)),
            TerrainText.Max(TerrainText.Max(a.High, b.High), TerrainText.Max(c.High, d.High)));
    }

    /// <summary>The bounds of <see cref="TerrainText.Rough"/>, from those of its layers.</summary>
    public static Interval<T> Rough(
        TerrainRecipe recipe, Interval<T> lands, Interval<T> mountains, Interval<T> ranges, Interval<T> crags, Interval<T> bluffs)
    {
        lands = lands.Moved(-TerrainRecipe.LandsLoweredMetres).Widened(TerrainRecipe.RoughPebbleMetresMax);
        var height = T.Of(recipe.MountainMetres);

        // |noise| stays below 1.04, where a ridge's foot is as good as 0, but not below it.
        var ridgesLow = TerrainText.Ridges(TerrainText.Min(ranges.AbsHigh, T.Of(1)), TerrainText.Min(crags.AbsHigh, T.Of(1)));
        var ridgesHigh = TerrainText.Ridges(ranges.AbsLow, crags.AbsLow);
        var bluff = new Interval<T>(TerrainText.Bluff(bluffs.Low), TerrainText.Bluff(bluffs.High))
            .Scaled(TerrainText.BluffMetres(mountains.Low), TerrainText.BluffMetres(mountains.High));
        return new(
            lands.Low + height * TerrainText.Mountainous(mountains.Low) * ridgesLow + bluff.Low,
            lands.High + height * TerrainText.Mountainous(mountains.High) * ridgesHigh + bluff.High);
    }

    public Interval<T> Widened(float by) => new(Low - T.Of(by), High + T.Of(by));

    public Interval<T> Moved(float by) => new(Low + T.Of(by), High + T.Of(by));

    /// <summary>Times a factor between two that are not negative.</summary>
    public Interval<T> Scaled(T least, T most) => new(TerrainText.Min(Low * least, Low * most), TerrainText.Max(High * least, High * most));

    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    private static Interval<T> Pair(ref float samples, int index)
    {
        var left = T.Load(ref samples, index);
        var right = T.Load(ref samples, index + 1);
        return new(TerrainText.Min(left, right), TerrainText.Max(left, right));
    }
}
