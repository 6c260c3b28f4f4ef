namespace PlanetarySurvival.Simulation.State;

/// <summary>The first byte of what simulations say to each other. Values are only ever added.</summary>
internal enum PeerFrameKind : byte
{
    /// <summary>Entries of a region's log, owner to backup.</summary>
    Replica = 1,

    /// <summary>Up to where the backup has them.</summary>
    ReplicaAnswer = 2,

    /// <summary>Entities near a border.</summary>
    Ghosts = 3,

    /// <summary>A player changes hands.</summary>
    TransferCommit = 4,

    /// <summary>What became of it.</summary>
    TransferAnswer = 5,

    /// <summary>The source has heard the answer.</summary>
    TransferClose = 6,

    /// <summary>A later owner of the source asks what became of it.</summary>
    TransferQuestion = 7,

    /// <summary>Which chunks near a border are edited.</summary>
    GroundList = 8,

    /// <summary>Edits of one of them.</summary>
    Ground = 9,

    /// <summary>An entity changes hands.</summary>
    EntityCommit = 11,

    /// <summary>Entities near a border.</summary>
    Entities = 12,

    /// <summary>A player's hand reaches over a face.</summary>
    Errand = 13,

    /// <summary>What came of that.</summary>
    ErrandAnswer = 14,

    /// <summary>The edits of a chunk near a border are asked for.</summary>
    GroundWanted = 15,

    /// <summary>Whether the region's checkpoint names the replica as its heir: region (8), epoch (8), 0 or 1 (1).</summary>
    Heir = 16,

    /// <summary>The sender has run its last tick. No fields.</summary>
    Stopped = 17,

    /// <summary>The edits of several chunks near a border are asked for.</summary>
    GroundGroupWanted = 18,

    /// <summary>The sender's entry that the next frame of a transfer depends on.</summary>
    TransferCause = 19,

    /// <summary>A checkpoint waits for one of the receiver's.</summary>
    CheckpointWanted = 20,

    /// <summary>What a player says within earshot of a neighbour's, with its id.</summary>
    Chat = 21,

    /// <summary>The chat lines that a player who was handed over has heard.</summary>
    ChatHandOver = 22,

    /// <summary>The sender needs a link to the receiver. No fields; the coordinator relays it.</summary>
    LinkWanted = 23,

    /// <summary>The target of a migration can take over: region (8), epoch (8).</summary>
    SuccessorReady = 24,

    /// <summary>The owner has released a region to the target of its migration.</summary>
    HandOver = 25,

    /// <summary>Players wait for the answers to the preceding frames, so the receiver should not wait for its next tick. No fields.</summary>
    Hurry = 26,

    /// <summary>A player's arrival is durable, though the transfer is not answered yet.</summary>
    TransferArrived = 27,

    /// <summary>An input packet that a client sent to its former server.</summary>
    ForwardedInputs = 28,

    /// <summary>The visible components of the players near a border.</summary>
    GhostComponents = 29,

    /// <summary>A teleport that the database may still list was carried out: player (8), order (8).</summary>
    TeleportFinished = 30,

    /// <summary>The sender has the whole last list of a region's entities.</summary>
    EntitiesConfirmed = 31,

    /// <summary>Which of the receiver's regions the last list of entities was made for.</summary>
    EntitiesCover = 32,

    /// <summary>An input run that a client sent to its former server.</summary>
    ForwardedRun = 33,

    /// <summary>A player who was handed over has logged out: player (8), session (8).</summary>
    LoggedOut = 34,

    /// <summary>The sender cannot read these players' mutes and block lists from the database.</summary>
    ChatFiltersWanted = 35,

    /// <summary>A player's mute and block list, as the sender knows them.</summary>
    ChatFilterCopy = 36,

    /// <summary>The recent chat of a player who was handed over, as evidence for its reports.</summary>
    HeardLines = 40,
}
