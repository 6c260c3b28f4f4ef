namespace PlanetarySurvival.Simulation.Regions;

/// <summary>What an entry of a region's log says. Values are only ever added.</summary>
internal enum LogEntryKind : byte
{
    /// <summary>A player's state, a PlayerRecord.</summary>
    Player = 1,

    /// <summary>A player is no longer of this region.</summary>
    PlayerGone = 2,

    /// <summary>A transfer out is intended.</summary>
    Intent = 3,

    /// <summary>A transfer out is over.</summary>
    IntentClosed = 4,

    /// <summary>What became of a transfer in.</summary>
    Outcome = 5,

    /// <summary>Transfers in below an id are forgotten and refused.</summary>
    Watermark = 6,

    /// <summary>The last entry: the owner hands over on purpose.</summary>
    Sealed = 7,

    /// <summary>Edits of a chunk, all or a change.</summary>
    Chunk = 8,

    /// <summary>An entity is there, or moved.</summary>
    Entity = 9,

    /// <summary>An entity is gone.</summary>
    EntityGone = 10,

    /// <summary>The database holds everything up to a number.</summary>
    Saved = 11,

    /// <summary>From here on the replica has everything.</summary>
    Complete = 12,

    /// <summary>The edits of a <c>ChunkGroup</c> are only in the database, until a <see cref="Chunk"/> entry has them.</summary>
    PagedOut = 13,

    /// <summary>
    /// A <see cref="LogPosition"/> that the database must have before it takes the next checkpoint: in the region's own space the checkpoint that it builds
    /// on (rule C2), elsewhere the entry that a transfer came from (rule C1).
    /// </summary>
    Dependency = 14,

    /// <summary>A <c>FormerPlayer</c>: its last <c>PlayerRecord</c>, then one byte (1 if transferred).</summary>
    FormerPlayer = 15,

    /// <summary>Like <c>EntityRecord</c>, followed by the player who dropped it (8).</summary>
    OwnedDrop = 16,
}
