using System.Runtime.InteropServices;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Browsers;

/// <summary>A recording of synthetic speech, and its loudness in each 20 ms, by which it is recognised after any codec.</summary>
internal sealed record Speech(string Path, double[] Loudness)
{
    /// <summary>What is compared lasts so many blocks: two seconds.</summary>
    public const int Blocks = 100;

    private const int HeaderBytes = 44, SamplesPerBlock = 22_050 / 50;

    public static async Task<Speech> RecordAsync(string name, string text)
    {
        SystemPart.Require(SystemPart.Find("espeak-ng") is not null, "espeak-ng");
        var path = System.IO.Path.Combine(AppContext.BaseDirectory, $"{name}.wav");
        await ChildProcess.RunAsync(AppContext.BaseDirectory, ["espeak-ng", "-w", path, text]);
        var samples = MemoryMarshal.Cast<byte, short>((await File.ReadAllBytesAsync(path)).AsSpan(HeaderBytes)).ToArray();
        return new Speech(path, [.. samples.Chunk(SamplesPerBlock).Select(block => Math.Sqrt(block.Average(one => (double)one * one)))]);
    }

    /// <summary>The correlation of what was heard with the part of the recording that fits it best; 0 for silence.</summary>
    public double Likeness(double[] heard) =>
        Enumerable.Range(0, Loudness.Length - heard.Length).Max(start => Correlation(Loudness[start..(start + heard.Length)], heard));

    private static double Correlation(double[] one, double[] other)
    {
        var (a, b) = (Centred(one), Centred(other));
        return Dot(a, b) / (Math.Sqrt(Dot(a, a) * Dot(b, b)) + 1e-9);
    }

    private static double[] Centred(double[] values) => values.Average() is var mean ? Array.ConvertAll(values, one => one - mean) : [];

    private static double Dot(double[] one, double[] other) => one.Zip(other, (a, b) => a * b).Sum();
}
