using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Backups;
using PlanetarySurvival.GameServer.Bodies;
using PlanetarySurvival.GameServer.Mesh;
using PlanetarySurvival.GameServer.Players;
using PlanetarySurvival.GameServer.Simulation;
using PlanetarySurvival.GameServer.Structures;
using PlanetarySurvival.GameServer.Terrain;
using PlanetarySurvival.GameServer.Transfers;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.GameServer.Regions;

/// <summary>A region that the map gives to this process, at one epoch. It acts only while a lease says so.</summary>
internal sealed class OwnedRegion(RegionView view, ServerWorld world)
{
    /// <summary>For three seconds after a replica is lost the checkpoint keeps requiring the journal: the next replica then counts without a save.</summary>
    private const uint ReplicaGraceTicks = 3 * ProtocolLimits.TickRate;

    private uint _bodyCount;
    private uint _replicatedTick;

    public RegionId Id { get; } = view.Region;

    public ulong Epoch { get; } = view.Epoch;

    public WorldPosition Origin { get; } = view.Region.Origin;

    /// <summary>The newest entry of the map.</summary>
    public RegionView View { get; set; } = view;

    /// <summary>Clock microseconds until which this process may act; 0 if never.</summary>
    public long LeaseUntil { get; private set; }

    /// <summary>Whether a coordinator ever permitted this process to act for this epoch, and nobody took that back.</summary>
    public bool WasGranted => LeaseUntil > 0;

    /// <summary>Whether permission stood when the tick began; stages ask this, the output asks <see cref="LeaseUntil"/> again.</summary>
    public bool Acting { get; private set; }

    /// <summary>Never act again for this epoch: released or refused.</summary>
    public bool IsOver { get; private set; }

    /// <summary>The last entry of the log is written, since the region moves on purpose; nothing changes any more.</summary>
    public bool Sealed { get; set; }

    /// <summary>It is sealed and may get no next owner, because the server stops or the region is reshaped: its checkpoint must need no journal.</summary>
    public bool WritesFinal { get; set; }

    /// <summary>It is sealed, and its next checkpoint is a final one: complete without a journal.</summary>
    public bool IsFinal => Sealed && (WritesFinal || !BackupCounts);

    /// <summary>When it was sealed.</summary>
    public uint SealedTick { get; set; }

    /// <summary>Who had it before, until it is told that it is simulated here.</summary>
    public Inheritance? Former { get; set; }

    /// <summary>It is to be divided or united: nobody goes out of it any more.</summary>
    public bool IsSettling { get; set; }

    /// <summary>Nobody is on the way out, and nothing changes any more: the database gets all of it.</summary>
    public bool IsSettled => IsSettling && Sealed;

    /// <summary>Since when it settles.</summary>
    public uint SettlesSinceTick { get; set; }

    /// <summary>Not before this tick is it tried again.</summary>
    public uint SettleAgainTick { get; set; }

    public List<Player> Players { get; } = [];

    /// <summary>Lumps of material that lie about here.</summary>
    public RegionBodies Bodies { get; set; } = new(view.Region);

    /// <summary>Its structures as they are connected, and at the present time.</summary>
    public RegionBases Bases => field ??= new RegionBases(this);

    /// <summary>Whether its ground and bodies are here; until then it does not act.</summary>
    public bool IsLoaded { get; set; }

    /// <summary>Why the last attempt to load it was refused; null once it is loaded.</summary>
    public RegionClosure? Closure { get; set; }

    /// <summary>Its edits, on their way into the server's field.</summary>
    public GroundArrival? Arrival { get; set; }

    /// <summary>The replica that it was opened with, until it is loaded: should the region be lost before, this is still all there is of it.</summary>
    public Replica? Inherited { get; set; }

    /// <summary>Not before this tick is the database asked for it again; null while it is asked, or need not be.</summary>
    public uint? LoadAtTick { get; set; }

    /// <summary>What the database does not have yet.</summary>
    public UnsavedParts Unsaved { get; set; } = new();

    /// <summary>What the backup is told.</summary>
    public RegionLog Log { get; } = new();

    /// <summary>Transfers out of this region that are not closed.</summary>
    public Dictionary<TransferId, OutgoingTransfer> Outgoing { get; } = [];

    /// <summary>Counts this epoch's transfers.</summary>
    public uint TransferCount { get; set; }

    /// <summary>What became of transfers into this region, until their source closes them.</summary>
    public Dictionary<TransferId, TransferOutcome> Outcomes { get; } = [];

    /// <summary>Lumps that are to go to another region; their transfers begin in this tick.</summary>
    public List<(BodyId Lump, RegionId Target, LumpOrder Order)> Sent { get; } = [];

    /// <summary>Not before this tick do lumps leave, since a neighbour had no room for one.</summary>
    public uint LumpsLeaveAtTick { get; set; }

    /// <summary>Scratch: what is answered in this tick, and to whom.</summary>
    public List<(TransferId Id, string To)> Answered { get; } = [];

    /// <summary>Ended transfers whose close waits for its log number to be safe, and whom it goes to: nobody, if the target never heard of it.</summary>
    public Queue<(TransferId Id, string? To, ulong Number)> Closing { get; } = new();

    /// <summary>By source region: ids below are refused and forgotten (rule T6).</summary>
    public Dictionary<RegionId, TransferId> Watermarks { get; } = [];

    /// <summary>Up to which number the database holds everything.</summary>
    public ulong DatabaseNumber { get; set; }

    /// <summary>A save that waits for its number to be safe, or is under way.</summary>
    public SaveRegion? PendingSave { get; set; }

    /// <summary>The pending save was sent at least once. It may be committed, so it is repeated unchanged until that is known.</summary>
    public bool SaveSent { get; set; }

    public bool SaveUnderWay { get; set; }

    public uint SaveStartedTick { get; set; }

    /// <summary>Not before this tick is a save that failed tried again.</summary>
    public uint SaveAgainTick { get; set; }

    /// <summary>A save is wanted soon, since an arrival waits for its row.</summary>
    public bool SaveSoon { get; set; }

    public uint SavedTick { get; set; }

    /// <summary>Which journals the last committed checkpoint names; null before the first one of this epoch.</summary>
    public (JournalUse Use, Heir? Heir)? Noted { get; set; }

    /// <summary>The previous epoch's checkpoint names this process as its heir.</summary>
    public bool IsHeir { get; set; }

    /// <summary>The open transfers that the database has; null before the first save.</summary>
    public byte[]? SavedTransfers { get; set; }

    /// <summary>The last save was not committed, or takes long.</summary>
    public bool IsDatabaseSilent { get; set; }

    /// <summary>The coordinators have recorded that the backup holds everything, so it is counted.</summary>
    public bool BackupCounts => View.BackupSynced && Log.Backup == View.BackupIncarnation;

    /// <summary>Which journals the next checkpoint should name (rule R1).</summary>
    public (JournalUse Use, Heir? Heir) Note =>
        !Log.JournalCounts || IsFinal ? (JournalUse.None, null)
        : BackupCounts ? (JournalUse.Needed, Log.Replica)
        : IsJournalNamed && (Noted is null || IsDatabaseSilent || world.Tick - _replicatedTick < ReplicaGraceTicks) ? (JournalUse.Needed, null)
        : (JournalUse.Helps, null);

    /// <summary>Whether the database has yet to say so.</summary>
    public bool IsNoteDue => Noted != Note;

    /// <summary>Whether recovery is sure to ask for our journal, whatever becomes of the pending save.</summary>
    public bool IsJournalNamed => (Noted is { } noted ? noted.Use == JournalUse.Needed : IsHeir) && PendingSave is null or { Journal: JournalUse.Needed };

    /// <summary>Likewise for the journal that the present replica writes if it is promoted.</summary>
    public bool IsReplicaNamed => Noted?.Heir is { } heir && heir == Log.Replica && (PendingSave is null || PendingSave.Heir == heir);

    /// <summary>
    /// The log number up to which everything survives the loss of any one process, and of all (rule T0). It must be in a replica that could be promoted, and
    /// on a disk that recovery reads: in our journal if that is named, else in the database.
    /// </summary>
    public ulong SafeNumber =>
        IsDurableWithoutDatabase ? LoggedNumber
        : MayBePromoted ? Math.Min(LoggedNumber, DatabaseNumber)
        : Math.Min(JournaledNumber, DatabaseNumber);

    /// <summary>Whether replica and journal make a write durable before it is saved.</summary>
    public bool IsDurableWithoutDatabase => BackupCounts && (!world.UsesJournal || (Log.JournalCounts && IsJournalNamed));

    /// <summary>The replica is recorded as in sync, or that may be on its way to the map: neither acknowledgements nor checkpoints may overtake it.</summary>
    public bool MayBePromoted => BackupCounts || Log.IsSynced;

    /// <summary>Up to which number the backup has everything, and the journal if it counts.</summary>
    public ulong LoggedNumber => Math.Min(Log.Acknowledged, JournaledNumber);

    private ulong JournaledNumber => Log.JournalCounts ? Log.Journaled : ulong.MaxValue;

    public void Grant(in LeaseGrant grant)
    {
        if (grant.Epoch != Epoch || IsOver)
            return;

        if (grant.Answer == LeaseAnswer.Granted)
            LeaseUntil = Math.Max(LeaseUntil, grant.SentMicroseconds + grant.LastsMicroseconds);
        else if (grant.Answer == LeaseAnswer.Refused)
            End();
    }

    /// <summary>
    /// All players that whoever has this region next must know: those that are here, and before them those that left for another region of this server and
    /// did not safely arrive yet.
    /// </summary>
    public IEnumerable<PlayerRecord> Records() => RecordsInTransit().Concat(Players.Select(player => player.Record()));

    /// <summary>Players that left for another region of this server, and whose transfers are still open.</summary>
    public IEnumerable<PlayerRecord> RecordsInTransit() => Outgoing.Values
        .Where(transfer => transfer.Committed is not null && !Players.Exists(player => player.Id == transfer.Traveller.Player))
        .Select(transfer => transfer.Committed!.Value)
        .OrderBy(record => record.Epoch);

    /// <summary>
    /// An id for a new lump. Mixed from the region, its epoch and a count: of a million lumps two have the same with a chance of 1 in 30 million, and if they
    /// meet in a region the later one is refused.
    /// </summary>
    public BodyId NextBody() => BodyIds.Mix(Id.Packed, Epoch, ++_bodyCount);

    /// <summary>A structure is another one than it was.</summary>
    public void Change(in Lump structure)
    {
        Bodies.Change(structure);
        Unsaved.Lumps[structure.Body.Id] = Log.Lump(structure);
    }

    /// <summary>Whether a lump has a transfer out of here already. It must not get a second one: it would arrive twice.</summary>
    public bool IsLeaving(BodyId lump)
    {
        foreach (var transfer in Outgoing.Values)
        {
            if (transfer.Traveller == Traveller.Of(lump))
                return true;
        }

        return false;
    }

    /// <summary>Whether a transfer of a player out of this region is open.</summary>
    public bool IsLeaving(PlayerId player) => Outgoing.Values.Any(transfer => !transfer.Traveller.IsLump && transfer.Traveller.Player == player);

    /// <summary>Sends a lump of ours to another region. From now on nobody can take it here.</summary>
    public void Send(BodyId lump, RegionId target, in LumpOrder order)
    {
        Bodies.Freeze(lump);
        Sent.Add((lump, target, order));
    }

    /// <summary>Lumps that a former owner had on the way elsewhere stay as they are until the target has been asked (rule T3).</summary>
    public void FreezeLeavingLumps()
    {
        foreach (var transfer in Outgoing.Values)
        {
            if (transfer.Traveller.IsLump)
                Bodies.Freeze(transfer.Traveller.Lump);
        }
    }

    /// <summary>Gives up permission for good.</summary>
    public void End()
    {
        IsOver = true;
        Acting = false;
        LeaseUntil = 0;
    }

    /// <summary>Reads the lease at the beginning of a tick.</summary>
    public void BeginTick(long nowMicroseconds)
    {
        Acting = !IsOver && !Sealed && IsLoaded && nowMicroseconds < LeaseUntil;
        if (BackupCounts || Noted is null)
            _replicatedTick = world.Tick;
    }
}

/// <summary>Who had a region before, when the map gave it to this process, and when its former owner was last heard of it.</summary>
internal readonly record struct Inheritance(string Server, uint GivenTick, uint? HeardTick);
