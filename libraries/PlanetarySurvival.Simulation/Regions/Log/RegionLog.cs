namespace PlanetarySurvival.Simulation.Regions;

/// <summary>
/// One ordered, numbered log of all that survives a region's owner (rule T0). It goes to the replica and into the owner's journal. Entries of a tick go
/// together, and are taken in together or not at all.
/// </summary>
/// <remarks>
/// A replica that is new, or whose link broke, is sent everything anew: what there is, as entries like any others, entities and edited terrain a little in each
/// tick. What happens meanwhile follows in its order, so that at the <see cref="LogEntryKind.Complete"/> entry the replica has the present state; until
/// then it keeps the state that it had. The journal is begun in the same way, and again with each new file. Whoever needs no copy takes its entries like
/// any others: they say what is so already.
/// </remarks>
internal sealed class RegionLog
{
    /// <summary>Bytes of entries that may wait for one flush; beyond it the replica is sent everything anew.</summary>
    private const int PendingBytesMax = 7 << 17;

    /// <summary>Bytes of entities, and of edited terrain, that a copy takes in one tick: 12 MB a second.</summary>
    public const int CopyBytesPerTick = 1 << 17;

    /// <summary>No player waits for motion, so all of it is logged in the same ticks, and shares frames and journal flushes.</summary>
    public const uint TicksPerMotion = 6;

    private const uint AnswerTicksMax = ProtocolLimits.TickRate;

    /// <summary>Bytes of the largest entry of a fixed size.</summary>
    public const int EntrySizeMax = 64;

    private byte[] _pending = new byte[4096];
    private int _pendingLength;
    private int _pendingCount;
    private ILogCopy? _copy;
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

        /// <summary>The journal takes each entry as it comes.</summary>
        Following,
    }

    /// <summary>The number of the last entry.</summary>
    public ulong Number { get; private set; }

    /// <summary>The replica that the map names; null if there is none, or the log is not sent to it.</summary>
    public ReplicaStream? Replica { get; private set; }

    /// <summary>The process that is to replace <see cref="Replica"/> once it is in sync (rule T8).</summary>
    public ReplicaStream? NextReplica { get; private set; }

    /// <summary>The streams to the replica and to the next one, as far as they exist.</summary>
    public List<ReplicaStream> Streams { get; } = new(2);

    /// <summary>The incarnation of <see cref="Replica"/>; default if none.</summary>
    public Guid ReplicaIncarnation => Replica?.Replica.Incarnation ?? default;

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
    public bool IsReplicaFollowing => Replica is { NeedsCopy: false } replica && _copy is null && replica.Acknowledged >= ResetNumber;

    /// <summary>Whether entries wait for the next flush.</summary>
    public bool HasUnsent => _pendingCount > 0;

    public int UnsentBytes => _pendingLength;

    /// <summary>The bytes that a copy may still add before the next flush.</summary>
    public int RoomForCopy => PendingBytesMax / 2 - _pendingLength;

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
        {
            ClearPending();
            _copy = null;
        }
    }

    public void Answered(ReplicaStream stream, ulong number)
    {
        if (number <= Number)
            stream.Answered(number, Number, _copy is null ? ResetNumber : null);
    }

    /// <summary>The region opens: it is written into the journal from its first entry on.</summary>
    public void BeginJournal()
    {
        _journal = JournalState.CopyDue;
        JournalCounts = true;
    }

    /// <summary>
    /// A new file begins, or the disk works again, so the journal needs a copy. One that is under way goes on in the new file: a copy of
    /// much terrain would otherwise never end.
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

    /// <summary>Names the state of a chunk that the next entry describes. All 64 bits of the epoch count, its generation too.</summary>
    public ulong NextStamp(ulong epoch) => BodyIds.Mix(0, epoch, Number + 1).Value;

    /// <summary>Begins an entry with at most so many bytes. Each folder writes its own kinds, and then calls <see cref="End"/>.</summary>
    public WireWriter Begin(LogEntryKind kind, int sizeMax = EntrySizeMax)
    {
        if (_pendingLength + sizeMax > PendingBytesMax)
        {
            // The entries have no reader, or are too many for one tick. The next flush sends a full copy instead.
            ClearPending();
            _copy = null;
            Streams.ForEach(stream => stream.NeedsCopy = true);
            _journal = IsJournaled ? JournalState.CopyDue : JournalState.Off;
            _journalFrom = null;
        }

        if (_pendingLength + sizeMax > _pending.Length)
            Array.Resize(ref _pending, Math.Max(_pending.Length * 2, _pendingLength + sizeMax));
        var writer = new WireWriter(_pending.AsSpan(_pendingLength));
        writer.Byte((byte)kind);
        return writer;
    }

    /// <summary>Returns the entry's number.</summary>
    public ulong End(int length)
    {
        _pendingLength += length;
        _pendingCount++;
        return ++Number;
    }

    public ulong Append(LogEntryKind kind, ulong field)
    {
        var writer = Begin(kind);
        return End(writer.Put(field).Length);
    }

    public ulong Append<T>(LogEntryKind kind, T field)
        where T : struct, IWritable
    {
        var writer = Begin(kind);
        return End(writer.Put(field).Length);
    }

    public ulong Saved(ulong number) => Append(LogEntryKind.Saved, number);

    public ulong Dependency(in LogPosition position) => Append(LogEntryKind.Dependency, position);

    public ulong Sealed() => End(Begin(LogEntryKind.Sealed).Length);

    /// <summary>
    /// Hands this tick's entries to the output, and what replica and journal still need: they are new, or the replica said so or has not answered for a second.
    /// </summary>
    /// <param name="region">Whose log this is.</param>
    /// <param name="beginCopy">Logs the first entries of a copy.</param>
    /// <param name="output">Gets the frames and journal records.</param>
    /// <param name="tick">The present tick.</param>
    /// <param name="entityRoom">Bytes of entities that a copy may take in this tick. It is reduced by what was taken.</param>
    /// <param name="room">Bytes that the link to the replica can take; a copy of the terrain pauses without room.</param>
    /// <returns>Bytes of entries that were handed out.</returns>
    public int Flush(OwnedRegion region, Func<OwnedRegion, ILogCopy> beginCopy, OutputBuffer output, uint tick, ref int entityRoom, int room)
    {
        if (_writtenTick is null || Journaled >= Number)
            _writtenTick = tick;
        else if (tick - _writtenTick > AnswerTicksMax)
            JournalCounts = false;

        var resets = 0;
        foreach (var stream in Streams)
        {
            stream.BeginFlush(Number, hasEntries: _pendingCount > 0, isCopying: _copy is not null, tick);
            resets += stream.BeginsCopy ? 1 : 0;
            var isNamed = stream == Replica && region.Durability.IsReplicaNamed;
            if (stream.BeginsCopy || stream.ToldNamed != isNamed)
                TellNamed(region, output, stream, isNamed);
        }

        var rewrite = _journal == JournalState.CopyDue;
        if (resets > 0 || rewrite)
        {
            // The copy contains this tick's entries, but a reader that gets no copy still needs them.
            if (resets == Streams.Count && (rewrite || !IsJournaled))
                ClearPending();
            _journal = rewrite ? JournalState.Copying : _journal;
            _copy = beginCopy(region);
        }

        var copies = _copy is not null;
        if (_copy?.Continue(ref entityRoom, room) == true)
            CompleteCopy(region);

        // What was wanted anew meanwhile had no room: this is no beginning, and no end.
        for (var i = 0; i < Streams.Count && _pendingCount > 0; i++)
            Write(region, output, Streams[i], _pendingCount, _pending.AsSpan(0, _pendingLength));
        var isWhole = _journal != JournalState.CopyDue;
        if (IsJournaled && _pendingCount > 0)
            Write(region, output, begins: rewrite && isWhole, completes: copies && _copy is null && isWhole);
        var length = _pendingLength;
        ClearPending();
        if (_journal == JournalState.Copying && _copy is null)
            _journal = JournalState.Following;
        return length;
    }

    // It precedes this tick's entries on the link, so the answer to those also confirms that a revocation has arrived.
    private static void TellNamed(OwnedRegion region, OutputBuffer output, ReplicaStream stream, bool isNamed)
    {
        stream.ToldNamed = isNamed;
        output.Send(stream.Replica.Server, new HeirNamed(region.Id, region.Epoch, isNamed), Deadline.None);
    }

    private void CompleteCopy(OwnedRegion region)
    {
        _copy = null;
        if (region.Lifecycle.IsLogClosed)
            Sealed();
        ResetNumber = End(Begin(LogEntryKind.Complete).Length);
    }

    private void ClearPending()
    {
        _pendingLength = 0;
        _pendingCount = 0;
    }

    private void Write(OwnedRegion region, OutputBuffer output, ReplicaStream stream, int count, ReadOnlySpan<byte> entries)
    {
        var frame = new ReplicaLog(stream is { BeginsCopy: true, NeedsCopy: false }, region.Id, region.Epoch, Number, (uint)count);
        output.Send(stream.Replica.Server, frame, region.Lease.Deadline, entries);
    }

    /// <summary>A journal record claims no authority, so it may be written long after the lease has expired.</summary>
    private void Write(OwnedRegion region, OutputBuffer output, bool begins, bool completes)
    {
        if (completes)
            _journalFrom ??= ResetNumber;
        var record = new JournalRecord(region.Id, region.Epoch, Number, (uint)_pendingCount, begins, completes, _pending.AsSpan(0, _pendingLength));
        output.CommitJournal(record.Write(output.Reserve(JournalRecord.HeaderSize + _pendingLength)));
    }
}

/// <summary>Logs all of a region's contents again, a part in each tick.</summary>
internal interface ILogCopy
{
    /// <summary>Returns true when all is logged. For the limits, see <see cref="RegionLog.Flush"/>.</summary>
    bool Continue(ref int entityRoom, int room);
}
