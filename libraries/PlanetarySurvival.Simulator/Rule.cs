namespace PlanetarySurvival.Simulator;

/// <summary>A rule (docs/replication.md has the index) that a mesh can be run without, to show that the observer misses it.</summary>
internal enum Rule
{
    /// <summary>All rules hold.</summary>
    None,

    /// <summary>L0: a new start of a process is another incarnation.</summary>
    NewIncarnation,

    /// <summary>L1: permission counts from the sending of the request.</summary>
    CountFromSending,

    /// <summary>L1: the clock is read again before what a tick made leaves the process.</summary>
    DeadlineOfOutput,

    /// <summary>L1: a server names the true length of its leases.</summary>
    LeaseIsNamed,

    /// <summary>L2: a leader answers only after a quorum round.</summary>
    ReadBarrier,

    /// <summary>L4, L10: a cold region opens when no former owner can be acting for it any more.</summary>
    WaitBeforeOpening,

    /// <summary>L5: silence is no proof of death.</summary>
    ProofOfDeath,

    /// <summary>L3, I4: the database refuses whom a higher epoch has replaced.</summary>
    Fence,

    /// <summary>L6: a region is compared with the epochs of its space, whatever the cubes were that had them.</summary>
    FenceBySpace,

    /// <summary>L7: coordinators without a log begin above every epoch that was.</summary>
    NewGeneration,

    /// <summary>L7: a restore also fences the regions that its backup has no row of.</summary>
    RestoreFence,

    /// <summary>L8: a reserved lease is used only after the owner has handed the region over.</summary>
    HandOverIsAwaited,

    /// <summary>L8: a reserved epoch goes to nobody else, and its holder is waited for.</summary>
    ReservedEpochIsSkipped,

    /// <summary>L8: nothing of a handed-over region is durable before the coordinators have confirmed its new owner.</summary>
    HandOverIsConfirmed,

    /// <summary>T0: safe is what the backup has answered for.</summary>
    SafeAtTheBackup,

    /// <summary>T0: safe is what the disk has, not what is on its way there.</summary>
    SafeOnDisk,

    /// <summary>R1: rows and journals of a region are read when nobody acts for it any more.</summary>
    ReadWhenOpen,

    /// <summary>R1: a replica that was not in sync is never promoted.</summary>
    ColdLoad,

    /// <summary>R1: recovery also asks for the journal of the replica that the checkpoint names.</summary>
    HeirIsAsked,

    /// <summary>R2: a region whose holders are gone opens with the journal that its rows name.</summary>
    JournalIsRead,

    /// <summary>T1: a player is sent away only when its backup knows where to.</summary>
    IntentIsSafe,

    /// <summary>T3: whoever goes on for a dead owner asks what became of its transfers.</summary>
    OpenTransfersAreAskedAbout,

    /// <summary>T4: nobody hears of a player that came before the backup knows of it.</summary>
    ArrivalIsSafe,

    /// <summary>T5: after the commit was sent, only the target says that a player did not arrive.</summary>
    TargetRefuses,

    /// <summary>T6: only the target says that a player arrived.</summary>
    TargetAnswers,

    /// <summary>J1: a player that logs in goes on one epoch above its row, so that nobody from before writes the row.</summary>
    JoinRaisesTheEpoch,

    /// <summary>C1: a checkpoint is committed only with those that it depends on.</summary>
    ConsistentCut,

    /// <summary>C2: a checkpoint is committed only on top of the one that it builds on.</summary>
    BaseIsChecked,

    /// <summary>T8: an in-sync replica stays until the next one is in sync.</summary>
    ReplicaIsKept,

    /// <summary>D1: a process that alone loses the database gives way.</summary>
    GiveWay,

    /// <summary>F5: things expire by the running time, not by the time of day.</summary>
    WorldClock,

    /// <summary>G2: only the target says that a message or entity was refused.</summary>
    TargetRefusesEntities,

    /// <summary>G2: only the target says that a message or entity has arrived.</summary>
    TargetTakesEntities,

    /// <summary>I4: a client follows the highest epoch, and nobody below it.</summary>
    FollowTheHighestEpoch,

    /// <summary>L9: a mesh that has been replaced raises no fence, and stands down.</summary>
    ReplacedMeshStandsDown,

    /// <summary>L10: a replica's word alone does not make its owner a suspect.</summary>
    TwoWitnesses,

    /// <summary>L10: a cold opening also waits for an owner that an early promotion has replaced.</summary>
    FormerOwnerStaysListed,

    /// <summary>L10: a replaced owner acknowledges nothing on its journal alone.</summary>
    ReplacedOwnerWaits,

    /// <summary>L10: an owner stops when a peer tells it that it is replaced.</summary>
    ReplacedOwnerStops,

    /// <summary>L10: a server is suspected early once a minute at most.</summary>
    SuspicionIsLimited,
}
