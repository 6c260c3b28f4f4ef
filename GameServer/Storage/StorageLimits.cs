namespace PlanetarySurvival.GameServer.Storage;

/// <summary>What the tick may ask of the database.</summary>
internal static class StorageLimits
{
    /// <summary>Loads that wait; more are answered as failed at once.</summary>
    public const int LoadsQueuedMax = 1024;

    /// <summary>Loads of regions that wait; more are answered as failed at once.</summary>
    public const int RegionLoadsQueuedMax = 256;

    /// <summary>Finished teleports that wait to be written; more are dropped, and the simulation repeats them.</summary>
    public const int TeleportsQueuedMax = 256;

    /// <summary>Saves that wait; more are answered as failed at once.</summary>
    public const int SavesQueuedMax = 1024;

    /// <summary>Loads under way at a time.</summary>
    public const int LoadsAtOnceMax = 4;

    /// <summary>Saves under way at a time.</summary>
    public const int SavesAtOnceMax = 4;

    /// <summary>Ended transfers that wait to be written; more are not written.</summary>
    public const int TransfersQueuedMax = 8192;

    /// <summary>Ended transfers in one statement batch.</summary>
    public const int TransfersBatchMax = 256;

    /// <summary>Structure events that wait to be written, about 250 bytes each; more are lost. Pieces have as many again.</summary>
    public const int StructureEventsQueuedMax = 32_768;

    /// <summary>Structure events that one transaction writes or deletes.</summary>
    public const int StructureEventsBatchMax = 256;

    /// <summary>What each row adds to the time-out of a save.</summary>
    public static readonly TimeSpan SaveTimePerRow = TimeSpan.FromMilliseconds(10);

    /// <summary>Added to the time-out of a region's load, whose size is unknown. The command timeout still applies to each read.</summary>
    public static readonly TimeSpan RegionLoadExtraTime = TimeSpan.FromMinutes(5);

    /// <summary>Ended transfers are deleted after this.</summary>
    public static readonly TimeSpan TransfersKeptFor = TimeSpan.FromDays(30);

    /// <summary>A removal order is kept at least this long, because an item drop has no row while it is transferred between regions.</summary>
    public static readonly TimeSpan RemovalsKeptFor = TimeSpan.FromHours(1);

    /// <summary>Between two searches for transfers, structure events or removal orders that are old enough to be deleted.</summary>
    public static readonly TimeSpan BetweenDeletions = TimeSpan.FromHours(1);

    /// <summary>Between two log lines about a database that does not answer.</summary>
    public static readonly TimeSpan BetweenWarnings = TimeSpan.FromSeconds(10);

    /// <summary>The timeout of a request that began this soon after a failure is an error, not a warning.</summary>
    public static readonly TimeSpan FailureRecentFor = TimeSpan.FromSeconds(30);
}
