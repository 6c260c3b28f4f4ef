namespace PlanetarySurvival.MeshCoordinator.Planning;

/// <summary>Why something is planned.</summary>
internal enum PlanReason
{
    /// <summary>The server was not heard for too long.</summary>
    Silence,

    /// <summary>The server is heard again.</summary>
    HeardAgain,

    /// <summary>The server, or an operator, wants it to be emptied.</summary>
    Drain,

    /// <summary>Nobody wants the server to be emptied any more.</summary>
    DrainOver,

    /// <summary>The server is gone, and nothing of it is left.</summary>
    Gone,

    /// <summary>The region's owner has released it, died or fallen silent.</summary>
    OwnerGone,

    /// <summary>The owner says that the backup holds everything, or does not any more.</summary>
    BackupNews,

    /// <summary>Somebody is in the region or near it, or players begin there.</summary>
    Needed,

    /// <summary>Nobody has been near the region for long.</summary>
    Quiet,

    /// <summary>The region has no backup on a server that stays.</summary>
    BackupMissing,

    /// <summary>Owner and backup are in one zone, and another zone has room.</summary>
    SameZone,

    /// <summary>The load is spread better, or neighbouring regions come together, by more than the move costs.</summary>
    Balance,

    /// <summary>The server is too busy with its players, and another is not.</summary>
    Overload,

    /// <summary>The region has more players than one should, or its server's ticks take too long.</summary>
    Crowded,

    /// <summary>The parts of a region have had few players for long.</summary>
    Calm,

    /// <summary>Another region of the server holds a crowd.</summary>
    RoomForCrowd,

    /// <summary>The server crashes, flaps or is slow, or is emptied for a trial.</summary>
    Excluded,

    /// <summary>The region, or another one of its server, keeps holding up the ticks.</summary>
    Costly,

    /// <summary>Neither the leader nor a replica has heard the server for a moment.</summary>
    Vanished,
}
