namespace PlanetarySurvival.Simulation.Regions;

/// <summary>
/// Write what changed of a region, in one transaction that checks its fence; answered with <see cref="SaveResult"/>. At most one is under way per region.
/// </summary>
/// <param name="Region">Which region.</param>
/// <param name="Epoch">Of its owner.</param>
/// <param name="Number">The log number at which all of it was so.</param>
/// <param name="Players">Rows of players.</param>
public sealed record SaveRegion(RegionId Region, ulong Epoch, ulong Number, IReadOnlyList<PlayerSave> Players) : SimulationRequest
{
    /// <summary>What the rows will say of this server's journal.</summary>
    public JournalUse Journal { get; init; }

    /// <summary>The replica that the rows will name, if any.</summary>
    public Heir? Heir { get; init; }

    /// <summary>Edited chunks; those without a delta are deleted.</summary>
    public IReadOnlyList<ChunkEdits> Chunks { get; init; } = [];

    /// <summary>Entities; those without a state are deleted.</summary>
    public IReadOnlyList<EntitySave> Entities { get; init; } = [];

    /// <summary>The region's open transfers.</summary>
    public byte[] Transfers { get; init; } = [];

    /// <summary>The checkpoints that it holds the changes to (rule C2).</summary>
    public IReadOnlyList<LogPosition> Bases { get; init; } = [];

    /// <summary>Entries of other regions that must be in the database no later than this checkpoint (rule C1).</summary>
    public IReadOnlyList<LogPosition> Needs { get; init; } = [];

    /// <summary>Needs that it has given up. The database is no consistent cut until it has these entries.</summary>
    public IReadOnlyList<LogPosition> Gaps { get; init; } = [];

    /// <summary>The checkpoint holds all item drops and structures and builds on nothing: other rows of them are deleted.</summary>
    public bool IsRewrite { get; init; }

    /// <summary>Where in the log it was taken.</summary>
    public LogPosition Position => new(Region, Epoch, Number);
}

/// <summary>What a region's rows say of its owner's journal.</summary>
public enum JournalUse : byte
{
    /// <summary>The rows are all there is.</summary>
    None = 0,

    /// <summary>The journal is newer, but all that was acknowledged is in the rows or was forfeited: a region need not wait for it.</summary>
    Helps = 1,

    /// <summary>What was acknowledged may be in the journal alone: the region opens with it, or not at all (rule R2).</summary>
    Needed = 2,
}

/// <summary>How a <see cref="SaveRegion"/> ended.</summary>
/// <param name="Region">The region.</param>
/// <param name="Epoch">The epoch that wrote.</param>
/// <param name="Number">The region's log number up to which the database now holds everything; meaningful if committed.</param>
/// <param name="Outcome">Committed, refused by the fence, or failed (nothing written; ask again).</param>
/// <param name="Stale">Players whose rows belong to a higher epoch: this server has no authority over them any more.</param>
public sealed record SaveResult(RegionId Region, ulong Epoch, ulong Number, SaveOutcome Outcome, IReadOnlyList<PlayerId> Stale)
{
    /// <summary>If it was held, the entries that no checkpoint has yet. If the database is behind, the bases that it has lost.</summary>
    public IReadOnlyList<LogPosition> Missing { get; init; } = [];
}

/// <summary>See <see cref="SaveResult"/>.</summary>
public enum SaveOutcome
{
    /// <summary>In the database.</summary>
    Committed,

    /// <summary>The region has a newer owner.</summary>
    Fenced,

    /// <summary>The database did not take it; nothing was written.</summary>
    Failed,

    /// <summary>The checkpoint waits in the database for those of other regions, and any of their saves may commit it (rule C1).</summary>
    Held,

    /// <summary>The database has lost a checkpoint that this one builds on; nothing was written (rule C2).</summary>
    DatabaseBehind,
}
