using System.Buffers.Binary;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>What a machine that loses its power leaves at the end of a journal, and a process that is killed hardly ever does.</summary>
internal static class TornWrite
{
    private const int RecordBytes = 1000;
    private const int SectorBytes = 512;

    /// <summary>The file that a program writes now; null if it keeps no journal.</summary>
    public static string? FileOf(string meshFolder, string program) =>
        Path.Combine(meshFolder, "world", program, "journal") is var folder && Directory.Exists(folder)
            ? Directory.GetFiles(folder, "*.journal").Max()
            : null;

    /// <summary>
    /// Appends a frame that ends early, or whose last sector was never written. A frame with all its sectors and a wrong checksum would be corruption, which
    /// keeps the region closed.
    /// </summary>
    public static void Append(string file, int seed)
    {
        var random = new Random(seed);
        var frame = new byte[2 * sizeof(int) + RecordBytes];
        random.NextBytes(frame);
        frame.AsSpan(^SectorBytes..).Clear();
        BinaryPrimitives.WriteInt32LittleEndian(frame, RecordBytes);
        using var stream = new FileStream(file, FileMode.Append, FileAccess.Write, FileShare.ReadWrite);
        stream.Write(frame, 0, Math.Min(frame.Length, random.Next(1, 2 * frame.Length)));
    }
}
