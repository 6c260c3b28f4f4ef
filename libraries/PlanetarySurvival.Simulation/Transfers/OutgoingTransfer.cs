using PlanetarySurvival.Simulation.Players;

namespace PlanetarySurvival.Simulation.Transfers;

/// <summary>How far a transfer has come at its source.</summary>
internal enum TransferState : byte
{
    /// <summary>In the log; the traveller still lives here and the source may abort alone (rule T5).</summary>
    Intended,

    /// <summary>The commit was sent: only the target can say that the traveller did not arrive (rule T5).</summary>
    Committed,

    /// <summary>Inherited from a former owner: the target is asked what became of it (rule T3).</summary>
    Asking,
}

/// <summary>A transfer out of a region of this server.</summary>
internal sealed class OutgoingTransfer(TransferId id, TransferIntent intent, TransferState state)
{
    public static readonly TransferPayload Plain = new TransferPayload.Entity();

    public TransferId Id { get; } = id;

    /// <summary>What the log says of it.</summary>
    public TransferIntent Intent { get; } = intent;

    public Traveller Traveller => Intent.Traveller;

    /// <summary>The cell that it goes to; the region around it is asked.</summary>
    public RegionId Target => Intent.Target;

    /// <summary>What the traveller is to the target.</summary>
    public TransferPayload Payload { get; init; } = Plain;

    /// <summary>Where a player is put; null if it keeps its place.</summary>
    public Teleport? Teleport { get; set; }

    /// <summary>The transfer is aborted if the player gets further from the target than this before the commit.</summary>
    public double MetresMax { get; set; } = double.MaxValue;

    public TransferState State { get; set; } = state;

    /// <summary>The log number of the intent.</summary>
    public ulong Number { get; init; }

    /// <summary>The last entry that the commit depends on: an item drop's intent, or a player's arrival or last exchange.</summary>
    public ulong CauseNumber { get; set; }

    public uint BeganTick { get; init; }

    public uint CommittedTick { get; set; }

    /// <summary>When the commit or the question was last sent.</summary>
    public uint SentTick { get; set; }

    /// <summary>The server that it was sent to.</summary>
    public string? SentTo { get; set; }

    /// <summary>When the target first said that the arrival is durable. The answer follows when a checkpoint has it.</summary>
    public uint? ArrivedTick { get; set; }

    /// <summary>Whether the target was asked for its decision. A refusal then need not mean that it is full.</summary>
    public bool WasQueried { get; set; }

    /// <summary>
    /// The player at the commit, or as it was inherited. An arrival on this same server takes it out of the source region before that arrival is durable.
    /// </summary>
    public PlayerRecord? Committed { get; set; }

    /// <summary>The commit as it was first sent: repetitions say the same, whatever has become of the player here.</summary>
    public ICommit? Commit { get; set; }
}

/// <summary>What became of a transfer into a region of this server.</summary>
/// <param name="Decision">What the log says of it.</param>
/// <param name="Number">The log number that must be durable before the source is answered (rule T6).</param>
/// <param name="DecidedTick">When the transfer was decided here.</param>
/// <param name="IsAnswered">Whether the source was told at least once; a repeated commit is answered again.</param>
internal readonly record struct TransferOutcome(TransferDecision Decision, ulong Number, uint DecidedTick, bool IsAnswered = false)
{
    /// <summary>Whether the source was told that the arrival is durable.</summary>
    public bool IsAnnounced { get; init; }
}
