using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.Simulation.State;

/// <summary>
/// One ordered, numbered log of all that survives a region's owner (rule T0). It goes to the backup and into the owner's journal. Entries of a tick go
/// together, and are taken in together or not at all.
/// </summary>
/// <remarks>
/// A backup that is new, or whose link broke, is sent everything anew: what there is, as entries like any others, entities and edited terrain a little in each
/// tick. What happens meanwhile follows in its order, so that at the <see cref="LogEntryKind.Complete"/> entry the backup has the present state; until
/// then it keeps the state that it had. The journal is begun in the same way, and again with each new file. Whoever needs no copy takes its entries like
/// any others: they say what is so already.
/// </remarks>
internal sealed class RegionLog
{
    /// <summary>Bytes of entries that may wait for one flush; beyond it the backup is sent everything anew.</summary>
    private const int PendingBytesMax = 7 << 17;

    /// <summary>Bytes of entities, and of edited terrain, that a copy takes in one tick: 12 MB a second.</summary>
    public const int CopyBytesPerTick = 1 << 17;

    /// <summary>Every copy advances, and its first frame is never empty.</summary>
    private const int EntityBytesMin = 1024;

    private const uint AnswerTicksMax = ProtocolLimits.TickRate;

    /// <summary>Bytes of the largest entry, apart from terrain, entities and the extensions of players.</summary>
    public const int EntrySizeMax = 1 + PlayerRecord.SizeMax + 2 * TransferId.Size;

    private byte[] _pending = new byte[4096];
    private int _pendingLength;
    private int _pendingCount;
    private Queue<(ChunkId Chunk, bool IsGroup)>? _toCopy;
    private Queue<BodyId> _entitiesToCopy = [];
    private JournalState _journal;

    // Since when the disk owes an answer; null if it has just given one.
    private uint? _writtenTick;

    // The journal's answers count from here on: the end of its first copy.
    private ulong? _journalFrom;

    private enum JournalState
    {
        /// <summary>There is no journal, or its disk has failed.</summary>
        Off,

        /// <summary>The next flush begins a complete copy.</summary>
        CopyDue,
        Copying,

        /// <summary>It takes each entry as it comes.</summary>
        Following,
    }

    /// <summary>The number of the last entry.</summary>
    public ulong Number { get; private set; }

    /// <summary>The replica that the map names; null if there is none, or the log is not sent to it.</summary>
    public ReplicaStream? Replica { get; private set; }

    /// <summary>The process that is to replace <see cref="Replica"/> once it is in sync (rule T8).</summary>
    public ReplicaStream? NextReplica { get; private set; }

    /// <summary>Both, as far as they exist.</summary>
    public List<ReplicaStream> Streams { get; } = new(2);

    /// <summary>The incarnation of <see cref="Replica"/>; default if none.</summary>
    public Guid Backup => Replica?.Replica.Incarnation ?? default;

    /// <summary>The replica has all entries up to this, and so has the next one if the map could name it as in sync.</summary>
    public ulong Acknowledged =>
        NextReplica is { IsSynced: true } next ? Math.Min(next.Acknowledged, (Replica ?? next).Acknowledged) : Replica?.Acknowledged ?? 0;

    /// <summary>Entries go into the journal.</summary>
    public bool IsJournaled => _journal != JournalState.Off;

    /// <summary>What is safe must be in the journal. False after the disk failed or kept the region waiting for a second, until it answers again.</summary>
    public bool JournalCounts { get; private set; }

    /// <summary>The journal holds everything up to this, whatever happens to this process.</summary>
    public ulong Journaled { get; private set; }

    /// <summary>Whether the replica has acknowledged the newest copy, so that it takes each entry as it comes.</summary>
    public bool IsReplicaFollowing => Replica is { NeedsCopy: false } replica && _toCopy is null && replica.Acknowledged >= ResetNumber;

    /// <summary>Whether entries wait for the next flush.</summary>
    public bool HasUnsent => _pendingCount > 0;

    /// <summary>Whether replica and journal, as far as they exist, have confirmed all entries.</summary>
    public bool IsDelivered => !HasUnsent && (Replica is null || (IsReplicaFollowing && Acknowledged >= Number)) &&
        (!IsJournaled || (_journal == JournalState.Following && Journaled >= Number));

    private ulong ResetNumber { get; set; }

    /// <summary>Sends the log to another replica from now on, or to none. Unless that was the next replica, it gets a complete copy first.</summary>
    public void SendTo(Heir? replica)
    {
        var isNext = replica is not null && NextReplica?.Replica == replica;
        SetStreams(isNext ? NextReplica : replica is null ? null : new ReplicaStream(replica), isNext ? null : NextReplica);
    }

    /// <summary>Also sends the log to the next replica, or stops that.</summary>
    public void SendToNext(Heir? next) => SetStreams(Replica, next is null ? null : new ReplicaStream(next));

    private void SetStreams(ReplicaStream? replica, ReplicaStream? next)
    {
        Replica = replica;
        NextReplica = next;
        Streams.Clear();
        Streams.AddRange(new[] { replica, next }.OfType<ReplicaStream>());
        if (Streams.Count == 0 && !IsJournaled)
            (_pendingLength, _pendingCount, _toCopy) = (0, 0, null);
    }

    public void Answered(ReplicaStream stream, ulong number)
    {
        if (number <= Number)
            stream.Answered(number, Number, _toCopy is null ? ResetNumber : null);
    }

    /// <summary>The region opens: it is written into the journal from its first entry on.</summary>
    public void BeginJournal()
    {
        _journal = JournalState.CopyDue;
        JournalCounts = true;
    }

    /// <summary>
    /// A new file begins, with everything; or the disk is there again. A copy that is under way goes on in the new file: one of much ground would never end
    /// otherwise.
    /// </summary>
    public void WriteAll() => _journal = _journal == JournalState.Copying ? _journal : JournalState.CopyDue;

    /// <summary>The disk takes nothing any more, or something got lost on the way to it.</summary>
    public void StopJournal()
    {
        _journal = JournalState.Off;
        _journalFrom = null;
        JournalCounts = false;
    }

    /// <summary>The disk is slow: the database takes the journal's place until the disk's next answer.</summary>
    public void BypassJournal() => JournalCounts = false;

    /// <summary>The journal has everything up to a number on disk. If it was bypassed, it counts again unless <paramref name="keepsBypass"/> is set.</summary>
    public void Written(ulong number, bool keepsBypass = false)
    {
        Invariant.AtMost(number, Number, "the journal holds only entries that were logged");
        if (_journalFrom is null || number < _journalFrom)
            return;

        Journaled = Math.Max(Journaled, number);
        JournalCounts |= !keepsBypass;
        _writtenTick = null;
    }

    public ulong Player(in PlayerRecord player) => Player(player, player.Extension.Bytes, isExtensionLogged: false);

    /// <summary>Logs a player with an extension, which is left out if the player's previous entry has it.</summary>
    public ulong Player(in PlayerRecord player, ReadOnlySpan<byte> extension, bool isExtensionLogged)
    {
        var writer = Begin(LogEntryKind.Player, EntrySizeMax + extension.Length);
        player.Write(ref writer, extension, isExtensionLogged);
        return End(writer.Length);
    }

    public ulong FormerPlayer(FormerPlayer player)
    {
        var writer = Begin(LogEntryKind.FormerPlayer, EntrySizeMax + player.Last.Extension.Bytes.Length);
        player.Last.Write(ref writer);
        writer.Byte(player.WasTransferred ? (byte)1 : (byte)0);
        return End(writer.Length);
    }

    public ulong PlayerGone(PlayerId player)
    {
        var writer = Begin(LogEntryKind.PlayerGone);
        writer.UInt64(player.Value);
        return End(writer.Length);
    }

    public ulong Intent(TransferId id, in TransferIntent intent)
    {
        var writer = Begin();
        Write(ref writer, id, intent);
        return End(writer.Length);
    }

    public static void Write(ref WireWriter writer, TransferId id, in TransferIntent intent)
    {
        writer.Byte((byte)LogEntryKind.Intent);
        id.Write(ref writer);
        intent.Write(ref writer);
    }

    public ulong IntentClosed(TransferId id)
    {
        var writer = Begin(LogEntryKind.IntentClosed);
        id.Write(ref writer);
        return End(writer.Length);
    }

    public ulong Outcome(TransferId id, in TransferDecision decision)
    {
        var writer = Begin();
        Write(ref writer, id, decision);
        return End(writer.Length);
    }

    public static void Write(ref WireWriter writer, TransferId id, in TransferDecision decision)
    {
        writer.Byte((byte)LogEntryKind.Outcome);
        id.Write(ref writer);
        decision.Write(ref writer);
    }

    public ulong Watermark(TransferId lowestOpen)
    {
        var writer = Begin();
        Write(ref writer, lowestOpen);
        return End(writer.Length);
    }

    public static void Write(ref WireWriter writer, TransferId lowestOpen)
    {
        writer.Byte((byte)LogEntryKind.Watermark);
        lowestOpen.Write(ref writer);
    }

    /// <summary>Names the state of a chunk that the next entry describes. All 64 bits of the epoch count, its generation too.</summary>
    public ulong NextStamp(ulong epoch) => BodyIds.Mix(0, epoch, Number + 1).Value;

    /// <param name="chunk">Which chunk.</param>
    /// <param name="stamp">Of the state that follows.</param>
    /// <param name="isChange">Whether it comes on top of the former state.</param>
    /// <param name="isSaved">Whether the database has it.</param>
    /// <param name="delta">All edits of the chunk, or the change.</param>
    public ulong Ground(ChunkId chunk, ulong stamp, bool isChange, bool isSaved, ReadOnlySpan<byte> delta)
    {
        var writer = Begin(LogEntryKind.Ground, 1 + GroundLedger.HeaderSize + delta.Length);
        writer.UInt64(chunk.Packed);
        writer.UInt64(stamp);
        writer.Byte((byte)((isChange ? 1 : 0) | (isSaved ? 2 : 0)));
        writer.UInt32((uint)delta.Length);
        writer.Bytes(delta);
        return End(writer.Length);
    }

    public ulong PagedOut(ChunkGroup chunks)
    {
        var writer = Begin(LogEntryKind.PagedOut);
        chunks.Write(ref writer);
        return End(writer.Length);
    }

    public ulong Entity(in EntityRecord entity, bool isSaved = false)
    {
        var isOwned = !entity.DroppedBy.IsNone;
        var writer = Begin(isOwned ? LogEntryKind.OwnedDrop : LogEntryKind.Entity, 10 + entity.SizeBound());
        writer.Byte(isSaved ? (byte)1 : (byte)0);
        entity.Write(ref writer);
        if (isOwned)
            writer.UInt64(entity.DroppedBy.Value);
        return End(writer.Length);
    }

    public ulong EntityGone(BodyId entity)
    {
        var writer = Begin(LogEntryKind.EntityGone);
        writer.UInt64(entity.Value);
        return End(writer.Length);
    }

    public ulong Saved(ulong number)
    {
        var writer = Begin(LogEntryKind.Saved);
        writer.UInt64(number);
        return End(writer.Length);
    }

    public ulong Dependency(in LogPosition position)
    {
        var writer = Begin(LogEntryKind.Dependency);
        position.Write(ref writer);
        return End(writer.Length);
    }

    public ulong Sealed() => End(Begin(LogEntryKind.Sealed).Length);

    /// <summary>
    /// Hands this tick's entries to the output, and what backup and journal still need: they are new, or the backup said so or has not answered for a second.
    /// </summary>
    /// <param name="region">Whose log this is.</param>
    /// <param name="ground">The server's terrain edits.</param>
    /// <param name="output">Gets the frames and journal records.</param>
    /// <param name="tick">The present tick.</param>
    /// <param name="entityRoom">Bytes of entities that a copy may take in this tick. It is reduced by what was taken.</param>
    /// <param name="room">Bytes that the link to the replica can take; a copy of the terrain pauses without room.</param>
    /// <returns>Bytes of entries that were handed out.</returns>
    public int Flush(OwnedRegion region, GroundLedger ground, OutputBuffer output, uint tick, ref int entityRoom, int room)
    {
        if (_writtenTick is null || Journaled >= Number)
            _writtenTick = tick;
        else if (tick - _writtenTick > AnswerTicksMax)
            JournalCounts = false;

        var resets = 0;
        foreach (var stream in Streams)
        {
            stream.BeginFlush(Number, hasEntries: _pendingCount > 0, isCopying: _toCopy is not null, tick);
            resets += stream.BeginsCopy ? 1 : 0;
            var isNamed = stream == Replica && region.Durability.IsReplicaNamed;
            if (stream.BeginsCopy || stream.ToldNamed != isNamed)
                TellNamed(region, output, stream, isNamed);
        }

        var rewrite = _journal == JournalState.CopyDue;
        if (resets > 0 || rewrite)
        {
            // Entries of this tick are contained in the copy; but who is not copied to needs them.
            if (resets == Streams.Count && (rewrite || !IsJournaled))
                (_pendingLength, _pendingCount) = (0, 0);
            _journal = rewrite ? JournalState.Copying : _journal;
            BeginCopy(region, ground);
        }

        var copies = _toCopy is not null;
        if (_toCopy is { } chunks)
        {
            entityRoom -= CopyEntities(region, region.KeepsPlayersWaiting ? CopyBytesPerTick : Math.Max(entityRoom, EntityBytesMin));
            CopyTerrain(region, ground, chunks, Math.Min(room, CopyBytesPerTick));
            if (chunks.Count + _entitiesToCopy.Count == 0)
                CompleteCopy(region);
        }

        // What was wanted anew meanwhile had no room: this is no beginning, and no end.
        for (var i = 0; i < Streams.Count && _pendingCount > 0; i++)
            Write(region, output, Streams[i], _pendingCount, _pending.AsSpan(0, _pendingLength));
        var isWhole = _journal != JournalState.CopyDue;
        if (IsJournaled && _pendingCount > 0)
            Write(region, output, begins: rewrite && isWhole, completes: copies && _toCopy is null && isWhole);
        var length = _pendingLength;
        (_pendingLength, _pendingCount) = (0, 0);
        if (_journal == JournalState.Copying && _toCopy is null)
            _journal = JournalState.Following;
        return length;
    }

    // It precedes this tick's entries on the link, so the answer to those also confirms that a revocation has arrived.
    private static void TellNamed(OwnedRegion region, OutputBuffer output, ReplicaStream stream, bool isNamed)
    {
        stream.ToldNamed = isNamed;
        output.Send(stream.Replica.Server, new HeirNamed(region.Id, region.Epoch, isNamed), Deadline.None);
    }

    /// <summary>Logs everything but entities and terrain, and queues those.</summary>
    private void BeginCopy(OwnedRegion region, GroundLedger ground)
    {
        foreach (var player in region.Records())
            Player(player);
        foreach (var transfer in region.Transfers.Outgoing.Values)
            Intent(transfer.Id, transfer.Intent);
        foreach (var (id, outcome) in region.Transfers.Outcomes)
            Outcome(id, outcome.Decision);
        foreach (var lowestOpen in region.Transfers.Watermarks.Values)
            Watermark(lowestOpen);
        region.Dependencies.LogAll();

        _entitiesToCopy = new Queue<BodyId>(region.Entities.Count);
        for (var row = 0; row < region.Entities.Count; row++)
            _entitiesToCopy.Enqueue(region.Entities.IdOf(row));

        // What is gone here may still be in the database.
        foreach (var id in region.Unsaved.Entities.Keys)
        {
            if (!region.Entities.Contains(id))
                _entitiesToCopy.Enqueue(id);
        }

        _toCopy = new Queue<(ChunkId, bool)>(region.Paging.PagedOut.Groups.Select(group => (group.Corner, true))
            .Concat(ground.Of(region.Id).Union(region.Unsaved.Chunks.Keys).Select(chunk => (chunk, false))));
    }

    // Entities do not wait for a slow link: there are few enough, and most copies are then complete in their first frame.
    private int CopyEntities(OwnedRegion region, int bytes)
    {
        var start = _pendingLength;
        var end = Math.Min(start + bytes, PendingBytesMax / 2);
        while (_pendingLength < end && _entitiesToCopy.TryDequeue(out var id))
        {
            var isSaved = !region.Unsaved.Entities.ContainsKey(id);
            if (region.Entities.TryGet(id, out var entity))
                Entity(entity, isSaved);
            else if (!isSaved)
                EntityGone(id);
        }

        return _pendingLength - start;
    }

    private void CopyTerrain(OwnedRegion region, GroundLedger ground, Queue<(ChunkId Chunk, bool IsGroup)> chunks, int bytes)
    {
        var end = Math.Min(_pendingLength + bytes, PendingBytesMax / 2);
        while (_pendingLength < end && chunks.TryDequeue(out var next))
        {
            // A chunk that was paged in or out since the copy began has had its own entry.
            var (chunk, pagedOut) = (next.Chunk, region.Paging.PagedOut);
            if (next.IsGroup)
                PagedOut(pagedOut.Within(ChunkGroup.Around(chunk)));
            else if (!pagedOut.Contains(chunk))
                Ground(chunk, ground.StampOf(chunk), isChange: false, isSaved: !region.Unsaved.Chunks.ContainsKey(chunk), ground.Encode(chunk));
        }
    }

    private void CompleteCopy(OwnedRegion region)
    {
        _toCopy = null;
        if (region.Lifecycle.IsLogClosed)
            Sealed();
        ResetNumber = End(Begin(LogEntryKind.Complete).Length);
    }

    private void Write(OwnedRegion region, OutputBuffer output, ReplicaStream stream, int count, ReadOnlySpan<byte> entries)
    {
        var frame = new ReplicaLog(stream is { BeginsCopy: true, NeedsCopy: false }, region.Id, region.Epoch, Number, (uint)count);
        output.Send(stream.Replica.Server, frame, region.Lease.Deadline, entries);
    }

    /// <summary>Into the journal, where it claims nothing: it may be written when permission is long over.</summary>
    private void Write(OwnedRegion region, OutputBuffer output, bool begins, bool completes)
    {
        if (completes)
            _journalFrom ??= ResetNumber;
        output.CommitJournal(new JournalRecord
        {
            Region = region.Id,
            Epoch = region.Epoch,
            Number = Number,
            Count = (uint)_pendingCount,
            BeginsCopy = begins,
            CompletesCopy = completes,
            Entries = _pending.AsSpan(0, _pendingLength),
        }.Write(output.Reserve(JournalRecord.HeaderSize + _pendingLength)));
    }

    private WireWriter Begin(LogEntryKind kind, int sizeMax = EntrySizeMax)
    {
        var writer = Begin(sizeMax);
        writer.Byte((byte)kind);
        return writer;
    }

    private WireWriter Begin(int sizeMax = EntrySizeMax)
    {
        if (_pendingLength + sizeMax > PendingBytesMax)
        {
            // Nobody takes them, or far too many at once: backup and journal get everything at the next flush instead.
            (_pendingLength, _pendingCount, _toCopy) = (0, 0, null);
            Streams.ForEach(stream => stream.NeedsCopy = true);
            _journal = IsJournaled ? JournalState.CopyDue : JournalState.Off;
            _journalFrom = null;
        }

        if (_pendingLength + sizeMax > _pending.Length)
            Array.Resize(ref _pending, Math.Max(_pending.Length * 2, _pendingLength + sizeMax));
        return new WireWriter(_pending.AsSpan(_pendingLength));
    }

    private ulong End(int length)
    {
        _pendingLength += length;
        _pendingCount++;
        return ++Number;
    }
}
