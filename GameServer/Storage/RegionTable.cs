using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Journals;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The statements on <c>region_chunks</c>, <c>region_lumps</c> and <c>regions_made</c>. Whoever runs them holds the region's fence.</summary>
/// <remarks>
/// However a region is divided or united later, whoever has its space finds its rows: those of chunks go by the largest region there, and those of entities,
/// which roll about, by the smallest. (An entity that was saved before regions could be divided goes by the largest; a division writes all of them anew.)
/// </remarks>
internal static class RegionTable
{
    /// <summary>Adds what a save has of the region itself: one statement for each table that changes, however much it is.</summary>
    public static void AddTo(NpgsqlBatch batch, SaveRegion save)
    {
        var region = (long)save.Region.Around(0).Packed;
        if (save.IsRewrite || save.Chunks.Count + save.Entities.Count > 0)
        {
            batch.BatchCommands.Add(Commands.ForBatch(
                "INSERT INTO regions_made (region) VALUES ($1) ON CONFLICT (region) DO NOTHING", (long)save.Region.Packed));
        }

        foreach (var chunk in save.Chunks)
        {
            var id = (long)chunk.Chunk.Packed;
            batch.BatchCommands.Add(chunk.Delta is { } delta
                ? Commands.ForBatch(ChunksSql.Save, region, id, (long)chunk.Stamp, delta)
                : Commands.ForBatch(ChunksSql.Delete, region, id));
        }

        if (save.IsRewrite)
            batch.BatchCommands.Add(Commands.ForBatch(CheckpointsSql.DeleteAllBodies, Inside(save.Region)));
        if (save.Entities.Count == 0)
            return;

        // One that rolled on within the region has its row under another part of it.
        batch.BatchCommands.Add(Commands.ForBatch(CheckpointsSql.DeleteBodies, Inside(save.Region), save.Entities.Select(entity => (long)entity.Id).ToArray()));
        var there = save.Entities.Where(entity => entity.State is not null).ToArray();
        if (there.Length > 0)
        {
            var deadlines = Array.ConvertAll(there, StoredRows.WakeTimeOf);
            batch.BatchCommands.Add(Commands.ForBatch(
                CheckpointsSql.InsertBodiesWithDeadlines,
                there.Select(entity => (long)entity.Cell.Packed).ToArray(), there.Select(entity => (long)entity.Id).ToArray(),
                there.Select(entity => entity.State!).ToArray(),
                there.Select(entity => entity.DroppedBy.IsNone ? null : (long?)entity.DroppedBy.Value).ToArray(),
                deadlines.Select(deadline => deadline.DueAt).ToArray(), deadlines.Select(deadline => deadline.ExpiresAt).ToArray()));
            ParcelRows.AddTo(batch, there);
        }
    }

    /// <summary>Reads a region; of more edited chunks than the request takes, only the ids.</summary>
    public static async Task<RegionLoad> ReadAsync(NpgsqlConnection connection, LoadRegion request, CancellationToken cancellation)
    {
        var whole = (long)request.Region.Around(0).Packed;
        var overlapping = SharedSpace.Of(request.Region).ToDictionary(id => (long)id.Packed);
        var made = await connection.ReadRowsAsync(
            "SELECT region FROM regions_made WHERE region = ANY($1)", [overlapping.Keys.ToArray()], row => overlapping[row.GetInt64(0)],
            cancellation);
        var ids = await connection.ReadRowsAsync(ChunksSql.Ids, [whole], row => row.GetInt64(0), cancellation);
        ids.RemoveAll(id => request.Region.Level > 0 && ChunkId.TryUnpack((ulong)id, out var chunk) && chunk.Region(request.Region.Level) != request.Region);

        // A row with an invalid id is always read, so that it keeps the region closed.
        var pagedOut = new ChunkSet();
        if (ids.Count > request.ChunksMax)
            ids.RemoveAll(id => TryAdd(pagedOut, id));
        var chunks = ids.Count == 0 ? [] : await ReadChunksAsync(connection, request.Region, ids, cancellation);
        var entities = await connection.ReadRowsAsync(CheckpointsSql.ReadBodies, [Inside(request.Region)], Entity, cancellation);
        var notes = await JournalTable.ReadAsync(connection, [.. SharedSpace.Of(request.Region)], cancellation);
        var isNew = made.TrueForAll(id => id.Level > request.Region.Level);
        return new RegionLoad(request.Region, request.Epoch, SaveOutcome.Committed, isNew, chunks, entities)
        {
            MadeParts = made.FindAll(id => id.Level > request.Region.Level),
            PagedOut = pagedOut,
            Notes = JournalNote.SpeakingFor(request.Region, notes),
        };

        bool TryAdd(ChunkSet set, long id)
        {
            if (!ChunkId.TryUnpack((ulong)id, out var chunk) || chunk.Region(request.Region.Level) != request.Region)
                return false;

            set.Add(chunk);
            return true;
        }
    }

    /// <summary>Reads the rows of the given chunks that exist.</summary>
    public static Task<List<ChunkEdits>> ReadChunksAsync(NpgsqlConnection connection, RegionId region, IEnumerable<long> ids, CancellationToken cancellation) =>
        connection.ReadRowsAsync(ChunksSql.Read, [(long)region.Around(0).Packed, ids.ToArray()], Chunk, cancellation);

    /// <summary>The values of <c>region_lumps.region</c> that belong to a region.</summary>
    public static long[] Inside(RegionId region) => [.. SharedSpace.Of(region).Where(id => id.Level >= region.Level).Select(id => (long)id.Packed)];

    // The statement selects by valid ids only.
    private static EntitySave Entity(NpgsqlDataReader row) =>
        new((ulong)row.GetInt64(0), row.GetFieldValue<byte[]>(1), RegionId.TryUnpack((ulong)row.GetInt64(2), out var cell) ? cell : default)
        {
            DroppedBy = new PlayerId((ulong)row.GetInt64(3)),
            WakeTime = new(row.GetFieldValue<long?>(4), row.GetFieldValue<long?>(5)),
        };

    private static ChunkEdits Chunk(NpgsqlDataReader row)
    {
        // A row that names no chunk is one that nobody can use: the region stays closed.
        ChunkId.TryUnpack((ulong)row.GetInt64(0), out var chunk);
        return new ChunkEdits(chunk, (ulong)row.GetInt64(1), row.GetFieldValue<byte[]>(2));
    }
}
