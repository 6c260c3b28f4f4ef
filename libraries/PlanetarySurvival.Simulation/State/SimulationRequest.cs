using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.State;

/// <summary>Something rare that the simulation wants done outside of the tick.</summary>
public abstract record SimulationRequest;

/// <summary>Something that ended here: told for the log, the metrics and the traces, and nothing has to be done about it.</summary>
public abstract record Happening : SimulationRequest;

/// <summary>Close a client's connection, with the reason as its last byte.</summary>
public sealed record DisconnectClient(int Connection, DenyReason Reason) : SimulationRequest;

/// <summary>Mint a ticket for another server and send it to the client in a <see cref="StandbyOffer"/>.</summary>
public sealed record OfferStandby(int Connection, PlayerId Player, ulong Session, string Name, string Server, string Host, ushort Port)
    : SimulationRequest;

/// <summary>
/// Read and claim the player's record, if the region that it names is one of ours; answered with <see cref="PlayerLoad"/>. Only whoever acts for that region
/// knows that nobody has the player.
/// </summary>
/// <param name="Connection">The client that waits.</param>
/// <param name="Player">Who.</param>
/// <param name="Session">Of the client.</param>
/// <param name="Home">Where a player begins that has no record: the smallest region there.</param>
/// <param name="Regions">Those that this process acts for, each with its epoch.</param>
public sealed record LoadPlayer(int Connection, PlayerId Player, ulong Session, RegionId Home, IReadOnlyDictionary<RegionId, ulong> Regions)
    : SimulationRequest
{
    /// <summary>Their last checkpoints. If the database has lost the one of the player's region, the row may be outdated (rule C2).</summary>
    public IReadOnlyList<LogPosition> Bases { get; init; } = [];

    /// <summary>The one of <see cref="Regions"/> that a row's region lies in; none if that is somebody else's.</summary>
    public RegionId RegionAround(RegionId stored)
    {
        while (!stored.IsNone && !Regions.ContainsKey(stored))
            stored = stored.Parent;
        return stored;
    }
}

/// <summary>Read the edited ground and the entities of a region, once its fence is ours; answered with <see cref="RegionLoad"/>.</summary>
public sealed record LoadRegion(RegionId Region, ulong Epoch) : SimulationRequest
{
    /// <summary>If the region has more edited chunks than this, only their ids are read.</summary>
    public int ChunksMax { get; init; } = int.MaxValue;
}

/// <summary>Read the rows of paged-out chunks; answered with <see cref="ChunksLoad"/>.</summary>
public sealed record LoadChunks(RegionId Region, IReadOnlyList<ChunkId> Chunks) : SimulationRequest;

/// <summary>How a <see cref="LoadChunks"/> ended.</summary>
/// <param name="Request">The request itself, not a copy.</param>
/// <param name="Rows">The rows that exist; null if the database did not answer.</param>
public sealed record ChunksLoad(LoadChunks Request, IReadOnlyList<ChunkEdits>? Rows);

/// <summary>The row of a paged-out chunk is malformed, so the chunk stays paged out, or was deleted, so the chunk is unedited again.</summary>
public sealed record ChunkNotLoaded(RegionId Region, ChunkId Chunk, bool IsDeleted) : Happening;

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

    /// <summary>Its open transfers.</summary>
    public byte[] Transfers { get; init; } = [];

    /// <summary>The checkpoints that it holds the changes to (rule C2).</summary>
    public IReadOnlyList<LogPosition> Bases { get; init; } = [];

    /// <summary>Entries of other regions that must be in the database no later than this checkpoint (rule C1).</summary>
    public IReadOnlyList<LogPosition> Needs { get; init; } = [];

    /// <summary>Needs that it has given up. The database is no consistent cut until it has these entries.</summary>
    public IReadOnlyList<LogPosition> Gaps { get; init; } = [];

    /// <summary>It holds all item drops and structures and builds on nothing: other rows of them are deleted.</summary>
    public bool IsRewrite { get; init; }

    /// <summary>Where in the log it was taken.</summary>
    public LogPosition Position => new(Region, Epoch, Number);
}

/// <summary>Find out whether the database answers and still has these checkpoints; answered with <see cref="DatabaseProbed"/>.</summary>
public sealed record ProbeDatabase(IReadOnlyList<LogPosition> Checkpoints) : SimulationRequest;

/// <summary>How a <see cref="ProbeDatabase"/> ended.</summary>
/// <param name="Missing">The checkpoints that the database no longer has; null if it did not answer.</param>
public sealed record DatabaseProbed(IReadOnlyList<LogPosition>? Missing);

/// <summary>The database no longer has a checkpoint that it had committed. The region writes everything that it holds (rule C2).</summary>
public sealed record CheckpointLost(RegionId Region, LogPosition Checkpoint, int PagedOutChunks) : Happening;

/// <summary>A region stopped waiting for a neighbour that does not save. Until that does, the database is not a consistent cut (rule C1).</summary>
public sealed record DependencyDropped(RegionId Region, LogPosition Need) : Happening;

/// <summary>A player's transfer was aborted before its commit, or the player has run into the wall at an unreachable neighbour.</summary>
public sealed record TransferFailed(PlayerId Player, RegionId Region) : Happening;

/// <summary>One of the game's handlers threw or exceeded a limit, and changed nothing.</summary>
/// <param name="Handler">Its name.</param>
/// <param name="Entity">What it ran on.</param>
/// <param name="Cause">What it threw.</param>
public sealed record HandlerFailed(string Handler, EntityId Entity, Exception Cause) : Happening
{
    /// <summary>Whether a failure of this handler was reported in the last ten seconds, so that this one only needs counting.</summary>
    public bool IsRepeat { get; init; }
}

/// <summary>A handler of the game has written a line to the log.</summary>
/// <param name="Handler">Its name.</param>
/// <param name="Entity">What it ran on.</param>
/// <param name="Text">One line, without control characters.</param>
public sealed record HandlerLogged(string Handler, EntityId Entity, string Text) : Happening;

/// <summary>So many units of an item, or entities of a type, have reached the end of their lifetime.</summary>
public sealed record Expired(string Name, uint Count, bool IsItem) : Happening;

/// <summary>A teleport did not reach its destination in time.</summary>
public sealed record TeleportGivenUp(PlayerId Player, WorldPosition Destination) : Happening;

/// <summary>An idle player was logged out, because others were waiting for a seat.</summary>
public sealed record IdlePlayerLoggedOut(PlayerId Player) : Happening;

/// <summary>A frame of a region's log could not be read, so this server no longer has a replica of that region.</summary>
public sealed record ReplicaUnreadable(RegionId Region, string Owner) : Happening;

/// <summary>
/// The in-sync replica that a checkpoint names. If it is promoted to the next epoch, it acknowledges writes without waiting for the database, because
/// recovery asks for its journal too (rule R1).
/// </summary>
public sealed record Heir(string Server, Guid Incarnation);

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

/// <summary>Fill a blank with the voxels that the planet has there; answered with the same, filled. Always answered while the process lives.</summary>
public sealed record GenerateChunk(ChunkVoxels Blank) : SimulationRequest;

/// <summary>Tell the coordinators that this process will never act for the pair again.</summary>
/// <param name="Region">The region.</param>
/// <param name="Epoch">Of this process.</param>
/// <param name="Settled">The database has everything of it, and no transfer out of it is open: it can be divided, or united with others.</param>
public sealed record ReleaseRegion(RegionId Region, ulong Epoch, bool Settled = false) : SimulationRequest
{
    /// <summary>It was never loaded, because its space holds more item drops and structures than one region can: its eight parts are to open instead.</summary>
    public bool IsOverfull { get; init; }
}

/// <summary>A transfer out of a region of ours was confirmed or refused: for the log, the metrics and the traces.</summary>
/// <param name="Id">Which.</param>
/// <param name="Player">Whose.</param>
/// <param name="TargetRegion">Where to.</param>
/// <param name="TargetServer">Whose it was at the commit; may be this server.</param>
/// <param name="Arrived">False if it was refused or given up.</param>
/// <param name="IntentTicks">From the intent to the commit; 0 if it was inherited from a former owner.</param>
/// <param name="Ticks">From the commit until the target reported the arrival or refusal as durable; 0 if it was inherited.</param>
public sealed record TransferEnded(
    TransferId Id, PlayerId Player, RegionId TargetRegion, string TargetServer, bool Arrived, uint IntentTicks, uint Ticks) : Happening;

/// <summary>A transfer into a region of ours was answered for the first time: for the traces.</summary>
/// <param name="Id">Which.</param>
/// <param name="Player">Whose.</param>
/// <param name="TargetRegion">Where to.</param>
/// <param name="SourceServer">Who is answered; may be this server.</param>
/// <param name="Arrived">False if it was refused.</param>
/// <param name="Ticks">From the decision to the answer: until it was safe at the backup and in the database.</param>
public sealed record TransferTaken(TransferId Id, PlayerId Player, RegionId TargetRegion, string SourceServer, bool Arrived, uint Ticks)
    : Happening;

/// <summary>A client that came with a ticket of the Gateway sees its player, or does not get that far.</summary>
/// <param name="Player">Whose.</param>
/// <param name="Ticket">The ticket's nonce.</param>
/// <param name="TicketIssued">When the Gateway issued it, by its clock.</param>
/// <param name="Region">Where the player is; none if it has no player.</param>
/// <param name="Refused">Why it does not get that far.</param>
/// <param name="ClaimTicks">From the connection to its player, whose row is read and claimed unless it is here already.</param>
/// <param name="ShowTicks">From there until the client has a snapshot.</param>
public sealed record PlayerJoined(
    PlayerId Player, Guid Ticket, DateTimeOffset TicketIssued, RegionId Region, DenyReason Refused, uint ClaimTicks, uint ShowTicks) : Happening;

/// <summary>A region of ours was handed over on purpose.</summary>
/// <param name="Region">Which.</param>
/// <param name="Epoch">Of this process; the next owner has the next.</param>
/// <param name="To">Who has everything of it.</param>
/// <param name="Players">Players in it, who wait for the next owner.</param>
/// <param name="Ticks">From its last tick until everything was safe elsewhere.</param>
public sealed record RegionHandedOver(RegionId Region, ulong Epoch, string? To, int Players, uint Ticks) : Happening;

/// <summary>A region that another process had is simulated here.</summary>
/// <param name="Region">Which.</param>
/// <param name="Epoch">Of this process.</param>
/// <param name="From">Who had it.</param>
/// <param name="Players">Players that came with it.</param>
/// <param name="Ticks">From the map that gave it to this process to its first tick.</param>
/// <param name="PauseTicks">From the former owner's last word about it to its first tick here; null if this process was not its backup.</param>
public sealed record RegionTakenOver(RegionId Region, ulong Epoch, string From, int Players, uint Ticks, uint? PauseTicks) : Happening;

/// <summary>A player's row as it is written.</summary>
/// <param name="Player">Whose.</param>
/// <param name="Epoch">Of the authority over the player; a row with a higher one is not touched.</param>
/// <param name="Session">The newest login.</param>
/// <param name="Region">
/// Where it belongs: the smallest region there can be, within the one that has the player. So the row says who has it however that is divided later.
/// </param>
/// <param name="Place">Where it stands.</param>
/// <param name="Inventory">What it carries.</param>
/// <param name="Progress">What it has learned.</param>
/// <param name="Online">False once the player has left.</param>
public readonly record struct PlayerSave(
    PlayerId Player, ulong Epoch, ulong Session, RegionId Region, WorldPosition Place, Inventory Inventory, Progress Progress, bool Online)
{
    /// <summary>Its components, bag and mailbox cursor.</summary>
    public PlayerExtension Extension { get; init; }

    /// <summary>How it moves, if it is in the air.</summary>
    public Flight Flight { get; init; }
}

/// <summary>An entity's row as it is written.</summary>
/// <param name="Id">Which entity.</param>
/// <param name="State">Its bytes; null if it is gone.</param>
/// <param name="Cell">Where it belongs, as <see cref="PlayerSave"/> says it; none if it is gone.</param>
public readonly record struct EntitySave(ulong Id, byte[]? State, RegionId Cell)
{
    /// <summary>Who dropped an item drop; none if that is not known. A structure's owner is in its state.</summary>
    public PlayerId DroppedBy { get; init; }

    /// <summary>The deadline in a row that was read. Earlier releases wrote none, or another.</summary>
    internal WakeTime WakeTime { get; init; }
}

/// <summary>How a <see cref="LoadRegion"/> ended.</summary>
/// <param name="Region">The region.</param>
/// <param name="Epoch">The epoch that asked.</param>
/// <param name="Outcome">As of a save: read, refused by the fence, or failed.</param>
/// <param name="IsNew">Nothing of it was ever written, except of its <see cref="MadeParts"/>.</param>
/// <param name="Chunks">Its edited chunks.</param>
/// <param name="Entities">Rows of its item drops and structures.</param>
public sealed record RegionLoad(
    RegionId Region, ulong Epoch, SaveOutcome Outcome, bool IsNew, IReadOnlyList<ChunkEdits> Chunks, IReadOnlyList<EntitySave> Entities)
{
    /// <summary>The smaller regions inside it that have received their initial item drops.</summary>
    internal IReadOnlyList<RegionId> MadeParts { get; init; } = [];

    /// <summary>The edited chunks that were not read, because there are more than <see cref="LoadRegion.ChunksMax"/>.</summary>
    internal ChunkSet PagedOut { get; init; } = new();

    /// <summary>What the rows say of themselves: those of this region, and of the regions that had its space when it was divided otherwise.</summary>
    internal IReadOnlyDictionary<RegionId, JournalNote> Notes { get; init; } = new Dictionary<RegionId, JournalNote>();

    /// <summary>The region as a former owner's journal has it, which is newer than the rows; null if the rows are what it opens with.</summary>
    internal Replica? Journaled { get; init; }

    /// <summary>Why a failed load must not be replaced by an older state; null if only the database did not answer.</summary>
    internal RegionClosure? Closure { get; init; }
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

    /// <summary>It waits in the database for checkpoints of other regions, and any of their saves may commit it (rule C1).</summary>
    Held,

    /// <summary>The database has lost a checkpoint that this one builds on; nothing was written (rule C2).</summary>
    DatabaseBehind,
}

/// <summary>How a <see cref="LoadPlayer"/> ended.</summary>
/// <param name="Connection">The client that waits.</param>
/// <param name="Player">Who.</param>
/// <param name="Session">The session that claimed.</param>
/// <param name="Outcome">Whether the record was claimed.</param>
/// <param name="Epoch">The epoch at which the player goes on: one above its row's.</param>
/// <param name="Region">The region that the player belongs to.</param>
/// <param name="Place">Where the player was last; null for a new player.</param>
/// <param name="Inventory">What it carries.</param>
/// <param name="Progress">What it has learned.</param>
public sealed record PlayerLoad(
    int Connection, PlayerId Player, ulong Session, LoadOutcome Outcome, ulong Epoch, RegionId Region, WorldPosition? Place, Inventory Inventory,
    Progress Progress = default)
{
    /// <summary>Its components, bag and mailbox cursor.</summary>
    public PlayerExtension Extension { get; init; }

    /// <summary>How it moves, if it is in the air.</summary>
    public Flight Flight { get; init; }
}

/// <summary>See <see cref="PlayerLoad"/>.</summary>
public enum LoadOutcome
{
    /// <summary>The record is this server's now.</summary>
    Claimed,

    /// <summary>Another process acts for the player's region, or nobody does.</summary>
    Elsewhere,

    /// <summary>A newer session has the record.</summary>
    Replaced,

    /// <summary>An operator has shut the player out.</summary>
    Banned,

    /// <summary>The database did not answer, or someone else claimed at the same time.</summary>
    Failed,
}
