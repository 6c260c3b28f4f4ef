namespace PlanetarySurvival.World.Terrain;

/// <summary>A grid of 16-bit heights from a terrain tool, for <see cref="PlanetBuilder.AddHeightMap"/>. Immutable.</summary>
public sealed class HeightMap
{
    /// <summary>The most pixels along an edge. All maps of a planet together may have the square of this.</summary>
    public const int EdgeMax = 4097;

    // Level n has the lowest and the highest pixel of each square with an edge of 2^n.
    private readonly List<(int Width, ushort[] Lowest, ushort[] Highest)> _levels = [];

    /// <summary>Creates a map.</summary>
    /// <param name="width">Pixels in a row, 2 to <see cref="EdgeMax"/>.</param>
    /// <param name="height">Rows, 2 to <see cref="EdgeMax"/>.</param>
    /// <param name="pixels">The rows from top to bottom.</param>
    public HeightMap(int width, int height, ReadOnlySpan<ushort> pixels)
    {
        if (width is < 2 or > EdgeMax || height is < 2 or > EdgeMax || pixels.Length != width * height)
            throw new ArgumentException(
                $"A height map has {pixels.Length} pixels for {width} by {height}: expected edges of 2 to {EdgeMax}.");

        Width = width;
        Height = height;
        Pixels = pixels.ToArray();
        _levels.Add((width, Pixels, Pixels));
        while (_levels[^1].Lowest.Length > 1)
            _levels.Add(Halved(_levels[^1]));
    }

    /// <summary>Pixels in a row.</summary>
    public int Width { get; }

    /// <summary>Rows.</summary>
    public int Height { get; }

    internal ushort[] Pixels { get; }

    /// <summary>The bilinear value at a column and a row. The edges go on beyond the map.</summary>
    internal float At(float column, float row)
    {
        column = column > 0 ? column < Width - 1 ? column : Width - 1 : 0;
        row = row > 0 ? row < Height - 1 ? row : Height - 1 : 0;
        var left = Math.Min((int)column, Width - 2);
        var top = Math.Min((int)row, Height - 2);
        var square = Pixels.AsSpan(top * Width + left, Width + 2);
        var upper = square[0] + (square[1] - square[0]) * (column - left);
        var lower = square[Width] + (square[Width + 1] - square[Width]) * (column - left);
        return upper + (lower - upper) * (row - top);
    }

    /// <summary>Bounds <see cref="At"/> in a rectangle.</summary>
    internal (float Low, float High) Within(float firstColumn, float lastColumn, float firstRow, float lastRow)
    {
        const float roundingMax = 0.02f;
        var (left, right) = (Index(firstColumn, Width), Index(lastColumn + 1, Width));
        var (top, bottom) = (Index(firstRow, Height), Index(lastRow + 1, Height));
        var level = 0;
        while (Math.Max(right - left, bottom - top) >> level > 4)
            level++;

        var (width, lowest, highest) = _levels[level];
        var (low, high) = (ushort.MaxValue, ushort.MinValue);
        for (var row = top >> level; row <= bottom >> level; row++)
        {
            for (var i = row * width + (left >> level); i <= row * width + (right >> level); i++)
            {
                low = Math.Min(low, lowest[i]);
                high = Math.Max(high, highest[i]);
            }
        }

        return (low - roundingMax, high + roundingMax);

        static int Index(float place, int pixels) => place > 0 ? (int)Math.Min(place, pixels - 1) : 0;
    }

    private static (int Width, ushort[] Lowest, ushort[] Highest) Halved((int Width, ushort[] Lowest, ushort[] Highest) fine)
    {
        var width = (fine.Width + 1) / 2;
        var rows = fine.Lowest.Length / fine.Width;
        var lowest = new ushort[width * ((rows + 1) / 2)];
        var highest = new ushort[lowest.Length];
        for (int row = 0, i = 0; row < rows; row += 2)
        {
            var below = row + 1 < rows ? fine.Width : 0;
            for (var column = 0; column < fine.Width; column += 2, i++)
            {
                var a = row * fine.Width + column;
                var b = column + 1 < fine.Width ? a + 1 : a;
                lowest[i] = Math.Min(Math.Min(fine.Lowest[a], fine.Lowest[b]), Math.Min(fine.Lowest[a + below], fine.Lowest[b + below]));
                highest[i] =
                    Math.Max(Math.Max(fine.Highest[a], fine.Highest[b]), Math.Max(fine.Highest[a + below], fine.Highest[b + below]));
            }
        }

        return (width, lowest, highest);
    }
}
