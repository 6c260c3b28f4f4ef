namespace PlanetarySurvival.Simulation.State;

/// <summary>The process at the other end of a link, and the version that both speak.</summary>
internal readonly record struct Peer(Guid Incarnation, LinkVersion Version);

/// <summary>The versions of the link between game servers, named for what each has added.</summary>
internal enum LinkVersion
{
    /// <summary>The only version of the releases that do not negotiate.</summary>
    Legacy = 4,

    /// <summary>Logs and terrain lists name paged-out chunks.</summary>
    Paging = 5,

    /// <summary>Several frames in one message.</summary>
    Batches = 6,

    /// <summary>Checkpoint dependencies, seamless migrations, teleports, numbered chat and the records of a game.</summary>
    Extended = 7,
}
