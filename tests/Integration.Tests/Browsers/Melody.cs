using System.Runtime.InteropServices;

namespace PlanetarySurvival.Integration.Tests.Browsers;

/// <summary>What the browser's microphone records. Any 20 ms of it identify a note, so it is recognised however often the sound stalls.</summary>
internal static class Melody
{
    private const int SampleRate = 48_000, SamplesPerNote = SampleRate / 4;

    /// <summary>In hertz. Each has a whole number of periods in 20 ms.</summary>
    public static readonly int[] Notes = [700, 1100, 1600, 2300];

    /// <summary>Writes it as a WAV file of one channel with 16 bits.</summary>
    public static void Save(string path)
    {
        short[] samples =
        [
            .. from note in Notes
               from sample in Enumerable.Range(0, SamplesPerNote)
               select (short)(10_000 * double.SinPi((double)sample / SamplesPerNote) * double.SinPi(2.0 * note * sample / SampleRate)),
        ];
        const int formatBytes = 16, pcmAndOneChannel = 0x0001_0001, twoBytesAnd16Bits = 0x0010_0002;
        var bytes = 2 * samples.Length;
        File.WriteAllBytes(path,
        [
            .. "RIFF"u8, .. MemoryMarshal.AsBytes([36 + bytes]), .. "WAVEfmt "u8,
            .. MemoryMarshal.AsBytes([formatBytes, pcmAndOneChannel, SampleRate, 2 * SampleRate, twoBytesAnd16Bits]),
            .. "data"u8, .. MemoryMarshal.AsBytes([bytes]), .. MemoryMarshal.AsBytes(samples.AsSpan()),
        ]);
    }
}
