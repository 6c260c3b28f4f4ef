using System.Buffers.Binary;
using System.Runtime.InteropServices;
using PlanetarySurvival.World.Terrain;
using StbImageSharp;

namespace PlanetarySurvival.Game;

/// <summary>Reads the height maps that terrain tools export.</summary>
internal static class HeightMapFile
{
    /// <exception cref="InvalidOperationException">It is no such file. The message names it and the cause.</exception>
    public static HeightMap Read(string name, Stream file) => Path.GetExtension(name).ToLowerInvariant() switch
    {
        ".png" => ReadPng(name, file),
        ".raw" or ".r16" => ReadRaw(name, file),
        _ => throw Wrong(name, "must be a .png, .raw or .r16 file"),
    };

    private static unsafe HeightMap ReadPng(string name, Stream file)
    {
        var info = ImageInfo.FromStream(file) ?? throw Wrong(name, "is no PNG file. If Git LFS manages it, run 'git lfs pull'");
        CheckEdges(name, info.Width, info.Height);
        if (info.BitsPerChannel != 16)
            throw Wrong(name, $"has {info.BitsPerChannel} bits per channel, which would make terraces. Export it with 16 bits");

        file.Position = 0;
        int width, height, channels;
        var decoded = StbImage.stbi__load_and_postprocess_16bit(new StbImage.stbi__context(file), &width, &height, &channels, 0);
        if (decoded is null)
            throw Wrong(name, $"is damaged ({StbImage.stbi__g_failure_reason})");

        try
        {
            var values = new ReadOnlySpan<ushort>(decoded, width * height * channels);
            var pixels = new ushort[width * height];
            for (var i = 0; i < pixels.Length; i++)
            {
                pixels[i] = values[i * channels];
                if (channels >= 3 && values.Slice(i * channels, 3).ContainsAnyExcept(pixels[i]))
                    throw Wrong(name, "is in colour. Export the heights in grey");
            }

            return new HeightMap(width, height, pixels);
        }
        finally
        {
            Marshal.FreeHGlobal((nint)decoded);
        }
    }

    private static HeightMap ReadRaw(string name, Stream file)
    {
        var edge = (long)Math.Sqrt(file.Length / 2);
        if (2 * edge * edge != file.Length)
            throw Wrong(name, $"has {file.Length} bytes, which is no square of 16-bit pixels. Export it so, or as a 16-bit PNG");

        CheckEdges(name, edge, edge);
        var pixels = new ushort[edge * edge];
        file.ReadExactly(MemoryMarshal.AsBytes(pixels.AsSpan()));

        // The file does not name its byte order. In the wrong one, many neighbouring pixels are far apart.
        var swapped = new ushort[pixels.Length];
        BinaryPrimitives.ReverseEndianness(pixels, swapped);
        return new HeightMap((int)edge, (int)edge, Jumps(swapped) * 4 < Jumps(pixels) ? swapped : pixels);

        static int Jumps(ushort[] values) => Enumerable.Range(1, values.Length - 1).Count(i => Math.Abs(values[i] - values[i - 1]) > 1000);
    }

    private static void CheckEdges(string name, long width, long height)
    {
        if (Math.Min(width, height) < 2 || Math.Max(width, height) > HeightMap.EdgeMax)
            throw Wrong(name, $"has {width} by {height} pixels: expected 2 to {HeightMap.EdgeMax} along each edge");
    }

    private static InvalidOperationException Wrong(string name, string cause) => new($"The height map {name} {cause}.");
}
