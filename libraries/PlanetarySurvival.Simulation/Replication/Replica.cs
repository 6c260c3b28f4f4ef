using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Voxels;

namespace PlanetarySurvival.Simulation.Replication;

/// <summary>A region as its owner's log has described it. It becomes the region itself if this server is promoted.</summary>
internal sealed class Replica(RegionId region, ulong epoch, Planet planet)
{
    /// <summary>Players in one replica; a frame with more is malformed.</summary>
    private const int PlayersMax = 10_000;

    private TerrainLedger? _terrain;

    public RegionId Region { get; } = region;

    /// <summary>Of the owner that wrote it.</summary>
    public ulong Epoch { get; } = epoch;

    /// <summary>The number of the last entry.</summary>
    public ulong Number { get; private set; }

    public Dictionary<PlayerId, PlayerRecord> Players { get; } = [];

    public Dictionary<TransferId, TransferIntent> Intents { get; } = [];

    public Dictionary<TransferId, TransferDecision> Outcomes { get; } = [];

    public Dictionary<RegionId, TransferId> Watermarks { get; } = [];

    public Dictionary<BodyId, EntityRecord> Entities { get; } = [];

    /// <summary>
    /// The region's terrain edits. They are kept apart from this server's field, because they count only together with the rest.
    /// </summary>
    public TerrainLedger Terrain => _terrain ??= new TerrainLedger(new VoxelField(planet, chunksMax: 1) { TakesAllDeltas = true });

    /// <summary>The chunks of <see cref="Terrain"/>, without the 250 KB that it allocates in a region that has none.</summary>
    public IEnumerable<ChunkId> EditedChunks => _terrain is null ? [] : _terrain.Chunks;

    /// <summary>The edited chunks that only the database has.</summary>
    public ChunkSet PagedOut { get; } = new();

    /// <summary>What the database does not have yet.</summary>
    public UnsavedParts Unsaved { get; } = new();

    public FormerPlayers FormerPlayers { get; } = new();

    /// <summary>When its owner last sent something of it; null if this process wrote it itself.</summary>
    public uint? HeardTick { get; set; }

    /// <summary>Everything has arrived. What is not complete must never be promoted.</summary>
    public bool IsComplete { get; private set; }

    /// <summary>The owner wrote its last entry: it hands over on purpose and its clients lose nothing.</summary>
    public bool Sealed { get; private set; }

    /// <summary>Whether the last frame held only states of players and bodies, and no step of a transfer, checkpoint or migration.</summary>
    public bool WasRoutine { get; private set; }

    /// <summary>This server acknowledged the seal before it began to close, so it stays until the migration is over.</summary>
    public bool IsSealAccepted { get; set; }

    /// <summary>This process wrote it.</summary>
    public bool IsOurs { get; private init; }

    /// <summary>A region of this server as a replica: it was given to this very process again, at the next epoch.</summary>
    public static Replica Of(OwnedRegion region, Planet planet, TerrainLedger terrain)
    {
        var replica = new Replica(region.Id, region.Epoch, planet) { Sealed = true, IsComplete = true, IsOurs = true };
        foreach (var player in region.Records())
            replica.Players[player.Id] = player;
        foreach (var (id, transfer) in region.Transfers.Outgoing)
            replica.Intents.Add(id, transfer.Intent);
        foreach (var (id, outcome) in region.Transfers.Outcomes)
            replica.Outcomes.Add(id, outcome.Decision);
        foreach (var (source, mark) in region.Transfers.Watermarks)
            replica.Watermarks.Add(source, mark);
        for (var row = 0; row < region.Entities.Count; row++)
            replica.Entities.Add(region.Entities[row].Body.Id, region.Entities[row]);
        foreach (var chunk in terrain.Of(region.Id))
            replica.Terrain.TryTake(chunk, terrain.StampOf(chunk), isChange: false, terrain.Encode(chunk));
        replica.PagedOut.AddRange(region.Paging.PagedOut.Groups);
        foreach (var (chunk, number) in region.Unsaved.Chunks)
            replica.Unsaved.Chunks.Add(chunk, number);
        foreach (var (entity, number) in region.Unsaved.Entities)
            replica.Unsaved.Entities.Add(entity, number);
        replica.Unsaved.Inherit(region.Id, region.Unsaved);
        foreach (var player in region.FormerPlayers.All)
            replica.FormerPlayers.Add(player, tick: 0);
        return replica;
    }

    /// <summary>
    /// What there is of a region that was made of settled others: the part of one, or all of its eight parts. Nobody is on the way out of it, and the database
    /// has everything.
    /// </summary>
    public static Replica Of(RegionId region, IReadOnlyList<Replica> settled, Planet planet)
    {
        var replica = new Replica(region, settled.Max(one => one.Epoch), planet)
        {
            Sealed = settled.All(one => one.Sealed),
            IsComplete = true,
            IsOurs = settled.All(one => one.IsOurs),
        };
        foreach (var one in settled)
            replica.TakeFrom(one, region.Overlaps);
        return replica;
    }

    /// <summary>
    /// What there is of a region by its rows, and by what was replayed of the regions that had its space when it was split differently, each where it had it
    /// last.
    /// </summary>
    /// <exception cref="InvalidDataException">A row cannot be read.</exception>
    public static Replica Of(RegionLoad rows, IReadOnlyList<Replica> replayed, Planet planet)
    {
        var replica = new Replica(rows.Region, rows.Notes.Values.Max(note => note.Epoch), planet) { IsComplete = true };
        foreach (var (chunk, stamp, delta) in rows.Chunks)
        {
            if (chunk.IsNone || (!IsReplayed(chunk.Region(RegionId.LevelMax)) && !replica.Terrain.TryTake(chunk, stamp, isChange: false, delta)))
                throw StoredRows.Unreadable(chunk);
        }

        replica.PagedOut.AddRange(rows.PagedOut.Groups.Where(group => !IsReplayed(group.Cell)));

        // A journal holds all item drops of its region. The row's cell says whose a drop is: it may lie beyond a boundary.
        var copies = rows.Entities.Where(row => !IsReplayed(row.Cell)).Select(row => (Entity: StoredRows.ReadEntity(row), Holder: row.Cell)).Concat(
            from one in replayed
            from entity in one.Entities.Values
            where Speaker(one.Region.PartAt(entity.Body.Place, RegionId.LevelMax)) == one.Region
            select (Entity: entity, Holder: one.Region)).ToArray();

        foreach (var (region, note) in rows.Notes.Where(note => !replayed.Any(one => one.Region == note.Key)))
        {
            var reader = new WireReader(note.Transfers);
            while (reader.Remaining > 0)
            {
                if (!replica.TryApplyOne(0, ref reader))
                    throw StoredRows.UnreadableTransfers(region);
            }
        }

        foreach (var one in replayed)
        {
            replica.TakeFrom(one, cell => Speaker(cell) == one.Region);
            foreach (var (id, intent) in one.Intents)
                replica.Intents.TryAdd(id, intent);
            foreach (var (chunk, number) in one.Unsaved.Chunks.Where(unsaved => Speaker(unsaved.Key.Region(RegionId.LevelMax)) == one.Region))
                replica.Unsaved.Chunks.TryAdd(chunk, number);
            foreach (var (entity, number) in one.Unsaved.Entities)
                replica.Unsaved.Entities.TryAdd(entity, number);
        }

        // An entity may have changed where it arrived. A structure moves only into the region that contains it.
        foreach (var same in copies.GroupBy(copy => copy.Entity.Body.Id))
            replica.Merge(same.MaxBy(copy => (copy.Entity.Revision, copy.Holder.Contains(copy.Entity.Body.Place))).Entity, same.Count());
        return replica;

        RegionId Speaker(RegionId cell) => rows.Region.Overlaps(cell) ? JournalNote.Speaker(cell, rows.Notes) : default;
        bool IsReplayed(RegionId cell) => replayed.Any(one => one.Region == Speaker(cell));
    }

    /// <summary>
    /// An item drop that several parts hold has arrived in one and not yet left the other. Those transfers end here: their answers would remove the only copy.
    /// </summary>
    private void Merge(in EntityRecord entity, int copies)
    {
        var traveller = Traveller.Of(entity.Body.Id);
        Entities[entity.Body.Id] = entity;
        if (copies > 1)
            Unsaved.Entities[entity.Body.Id] = 0;
        foreach (var id in Intents.Keys.Where(id => Intents[id].Traveller == traveller && Outcomes.GetValueOrDefault(id).Arrived).Take(copies - 1).ToArray())
            Intents.Remove(id);
    }

    /// <summary>Takes over what is in some of the smallest cubes of another region.</summary>
    private void TakeFrom(Replica other, Func<RegionId, bool> isTaken)
    {
        foreach (var player in other.Players.Values)
        {
            // In the middle of a transfer two parts have the player: the higher epoch is the newer state.
            if (isTaken(CellOf(WorldPosition.From(other.Region.Origin, player.Body.Position))) && player.Epoch >= Players.GetValueOrDefault(player.Id).Epoch)
                Players[player.Id] = player.In(Region);
        }

        foreach (var entity in other.Entities.Values)
        {
            if (isTaken(CellOf(entity.Body.Place)))
                Entities.TryAdd(entity.Body.Id, entity);
        }

        foreach (var chunk in other.EditedChunks)
        {
            if (isTaken(chunk.Region(RegionId.LevelMax)))
                Terrain.TryTake(chunk, other.Terrain.StampOf(chunk), isChange: false, other.Terrain.Encode(chunk));
        }

        PagedOut.AddRange(other.PagedOut.Groups.Where(group => isTaken(group.Cell)));
        Unsaved.Inherit(Region, other.Unsaved);

        // An outdated row may lead a login to any of the parts.
        foreach (var player in other.FormerPlayers.All)
            FormerPlayers.Add(player, tick: 0);

        // Whoever asks about a transfer asks the region around its cell; that may be any of the parts.
        foreach (var (id, outcome) in other.Outcomes)
            Outcomes[id] = outcome;
        foreach (var (source, mark) in other.Watermarks)
        {
            if (!Watermarks.TryGetValue(source, out var known) || known.IsBelow(mark))
                Watermarks[source] = mark;
        }

        RegionId CellOf(WorldPosition place) => other.Region.PartAt(place, RegionId.LevelMax);
    }

    /// <summary>Applies the entries of the next frame. False if they are malformed, or too many; then this is no replica any more.</summary>
    /// <param name="number">Of the last entry.</param>
    /// <param name="count">How many entries there are.</param>
    /// <param name="reader">At the first entry.</param>
    public bool TryApply(ulong number, uint count, ref WireReader reader)
    {
        Sealed = false;
        WasRoutine = true;
        for (var i = 0u; i < count; i++)
        {
            if (!TryApplyOne(number - count + i + 1, ref reader))
                return false;
        }

        Number = number;
        return reader.Complete;
    }

    private bool TryApplyOne(ulong number, ref WireReader reader)
    {
        var kind = (LogEntryKind)reader.Byte();
        WasRoutine &= kind is LogEntryKind.Player or LogEntryKind.Entity or LogEntryKind.OwnedDrop;
        switch (kind)
        {
            case LogEntryKind.Player:
                var record = PlayerRecord.Read(ref reader, Players);
                Players[record.Id] = record;
                break;

            case LogEntryKind.PlayerGone:
                Players.Remove(reader.Player());
                break;

            case LogEntryKind.Intent:
                Intents[TransferId.Read(ref reader)] = TransferIntent.Read(ref reader);
                break;

            case LogEntryKind.IntentClosed:
                Intents.Remove(TransferId.Read(ref reader));
                break;

            case LogEntryKind.Outcome:
                Outcomes[TransferId.Read(ref reader)] = TransferDecision.Read(ref reader);
                break;

            case LogEntryKind.Watermark:
                var lowestOpen = TransferId.Read(ref reader);
                Watermarks[lowestOpen.Source] = lowestOpen;
                foreach (var id in Outcomes.Keys.Where(id => id.Source == lowestOpen.Source && id.IsBelow(lowestOpen)).ToArray())
                    Outcomes.Remove(id);
                break;

            case LogEntryKind.Chunk:
                return TryApplyChunk(number, ref reader);

            case LogEntryKind.PagedOut:
                return TryApplyPagedOut(ref reader);

            case LogEntryKind.Entity or LogEntryKind.OwnedDrop:
                var isSaved = reader.Bool();
                var entity = EntityFormat.Read(ref reader) with { DroppedBy = kind == LogEntryKind.OwnedDrop ? reader.Player() : default };
                Entities[entity.Body.Id] = entity;
                if (!isSaved)
                    Unsaved.Entities[entity.Body.Id] = number;
                break;

            case LogEntryKind.EntityGone:
                var gone = new BodyId(reader.UInt64());
                Entities.Remove(gone);
                Unsaved.Entities[gone] = number;
                break;

            case LogEntryKind.Saved:
                Unsaved.Saved(reader.UInt64());
                break;

            case LogEntryKind.Dependency:
                Unsaved.Depend(Region, LogPosition.Read(ref reader), number);
                break;

            case LogEntryKind.FormerPlayer:
                FormerPlayers.Add(new FormerPlayer(PlayerRecord.Read(ref reader), WasTransferred: reader.Bool()), tick: 0);
                break;

            case LogEntryKind.Sealed:
                Sealed = true;
                break;

            case LogEntryKind.Complete:
                IsComplete = true;
                break;

            default:
                return false;
        }

        return !reader.Failed && Players.Count <= PlayersMax &&
            Entities.Count <= 2 * RegionEntities.RestoredMax + BodilessRecords.CountMax;
    }

    private bool TryApplyChunk(ulong number, ref WireReader reader)
    {
        var chunk = reader.Chunk();
        var stamp = reader.UInt64();
        var flags = reader.Byte();
        var delta = reader.Bytes((int)Math.Min(reader.UInt32(), int.MaxValue));
        if (reader.Failed)
            return false;

        // A change to a chunk that has not been copied yet is contained in the copy that comes.
        if ((flags & 2) == 0)
            Unsaved.Chunks[chunk] = number;
        PagedOut.Remove(chunk);
        return Terrain.TryTake(chunk, stamp, isChange: (flags & 1) != 0, delta);
    }

    private bool TryApplyPagedOut(ref WireReader reader)
    {
        var group = ChunkGroup.Read(ref reader);
        if (reader.Failed || !group.IsIn(Region))
            return false;

        // A copy numbers unsaved chunks later than the owner does. Left unsaved, this chunk's row would be deleted after a promotion.
        PagedOut.Add(group);
        foreach (var chunk in group)
        {
            Unsaved.Chunks.Remove(chunk);
            if (_terrain?.StampOf(chunk) > 0)
                Terrain.Forget(chunk);
        }

        return true;
    }
}

/// <summary>A frame of a region's log could not be read, so this server no longer has a replica of that region.</summary>
public sealed record ReplicaUnreadable(RegionId Region, string Owner) : SimulationEvent;
