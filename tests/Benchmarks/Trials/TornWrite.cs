using System.Buffers.Binary;

namespace PlanetarySurvival.Benchmarks.Trials;

/// <summary>What a machine that loses its power leaves at the end of a journal, and a process that is killed hardly ever does.</summary>
internal static class TornWrite
{
    private const int RecordBytes = 1000;

    /// <summary>The file that a program writes now; null if it keeps no journal.</summary>
    public static string? FileOf(string meshFolder, string program) =>
        Path.Combine(meshFolder, "world", program, "journal") is var folder && Directory.Exists(folder)
            ? Directory.GetFiles(folder, "*.journal").Max()
            : null;

    /// <summary>Appends a frame whose record is noise, and ends early or has its whole length.</summary>
    public static void Append(string file, int seed)
    {
        var random = new Random(seed);
        var frame = new byte[2 * sizeof(int) + RecordBytes];
        random.NextBytes(frame);
        BinaryPrimitives.WriteInt32LittleEndian(frame, RecordBytes);
        using var stream = new FileStream(file, FileMode.Append, FileAccess.Write, FileShare.ReadWrite);
        stream.Write(frame, 0, Math.Min(frame.Length, random.Next(1, 2 * frame.Length)));
    }
}
