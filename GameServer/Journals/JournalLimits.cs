namespace PlanetarySurvival.GameServer.Journals;

/// <summary>What the tick may ask of the disk, and how long others wait for it.</summary>
internal static class JournalLimits
{
    /// <summary>Records that wait to be written; with more the journal has failed and begins anew.</summary>
    public const int RecordsQueuedMax = 65_536;

    /// <summary>Bytes that wait to be written; likewise. Five seconds of copying a region, or minutes of play.</summary>
    public const long BytesQueuedMax = 64 << 20;

    /// <summary>Records that are written and flushed together.</summary>
    public const int RecordsAtOnceMax = 1024;

    /// <summary>A write that takes longer is not waited for: acknowledgements wait for the database meanwhile.</summary>
    public static readonly TimeSpan SlowAfter = TimeSpan.FromSeconds(1);

    /// <summary>After a failure the next file is tried so much later.</summary>
    public static readonly TimeSpan RetryAfter = TimeSpan.FromSeconds(2);

    /// <summary>Between two looks at which files can go.</summary>
    public static readonly TimeSpan BetweenUpkeeps = TimeSpan.FromSeconds(10);

    /// <summary>Another server sends what it has of a region within this time, or is asked again.</summary>
    public static readonly TimeSpan ReadTimeout = TimeSpan.FromSeconds(20);

    /// <summary>Between two log lines about a region that waits.</summary>
    public static readonly TimeSpan BetweenWarnings = TimeSpan.FromSeconds(10);
}
