using System.ComponentModel.DataAnnotations;

namespace PlanetarySurvival.GameServer.Journals;

/// <summary>Where this server keeps what it acknowledged until the database has it, and what survives the death of all servers.</summary>
internal sealed class JournalOptions
{
    /// <summary>The configuration section.</summary>
    public const string Section = "Journal";

    /// <summary>A folder of this server alone, on a disk that outlives the process. Without one there is no journal.</summary>
    public string? Folder { get; init; }

    /// <summary>A file that has grown to so many bytes is followed by the next, which begins with a copy of every region: 64 MB.</summary>
    internal long FileBytesMax { get; init; } = 64 << 20;

    /// <summary>Total size in bytes: 8 GB. At the bound nothing is written until old files can go, and acknowledgements wait for the database.</summary>
    [Range(1 << 20, long.MaxValue)]
    public long BytesMax { get; init; } = 8L << 30;
}
