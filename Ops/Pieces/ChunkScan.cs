using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.Ops.Pieces;

/// <summary>Reads the pieces in <c>region_chunks</c>, a page at a time. Its methods refuse a malformed row.</summary>
internal sealed class ChunkScan(NpgsqlDataSource database, Action<Piece> found)
{
    public Task EverywhereAsync(CancellationToken cancellation) => ChunksSql.Scenery.ReadAsync(database, Read, cancellation);

    /// <summary>Reads the chunks that come within a distance of a place along each axis.</summary>
    public async Task AroundAsync(WorldPosition centre, double metres, CancellationToken cancellation)
    {
        var reach = (long)Math.Ceiling(metres * WorldPosition.UnitsPerMetre);
        var low = ChunkId.At(centre.Offset(-reach, -reach, -reach));
        var high = ChunkId.At(centre.Offset(reach, reach, reach));
        var (first, last) = (low.Region(), high.Region());
        var regions =
            from x in Enumerable.Range(first.X, last.X - first.X + 1)
            from y in Enumerable.Range(first.Y, last.Y - first.Y + 1)
            from z in Enumerable.Range(first.Z, last.Z - first.Z + 1)
            select (long)new RegionId(0, x, y, z).Packed;
        foreach (var region in regions)
        {
            // Ids are in the order of x, so their range is a slab of the region.
            for (var (start, isFull) = ((long)low.Packed, true); isFull;)
            {
                var page = await database.ReadRowsAsync(
                    ChunksSql.SceneryBetween, [region, start, (long)high.Packed], ReadIfInside, cancellation);
                isFull = page.Count == TableScan.PageRows;
                start = page.LastOrDefault() + 1;
            }
        }

        long ReadIfInside(NpgsqlDataReader row)
        {
            if (!ChunkId.TryUnpack((ulong)row.GetInt64(1), out var chunk) ||
                (chunk.Y >= low.Y && chunk.Y <= high.Y && chunk.Z >= low.Z && chunk.Z <= high.Z))
                Read(row);
            return row.GetInt64(1);
        }
    }

    public async Task InAsync(IEnumerable<ChunkId> chunks, CancellationToken cancellation)
    {
        foreach (var region in chunks.Distinct().GroupBy(chunk => chunk.Region(), chunk => (long)chunk.Packed))
        {
            foreach (var page in region.Chunk(TableScan.PageRows))
            {
                await using var command = database.Command(ChunksSql.SceneryAmong, (long)region.Key.Packed, page);
                await using var row = await command.ExecuteReaderAsync(cancellation);
                while (await row.ReadAsync(cancellation))
                    Read(row);
            }
        }
    }

    private void Read(NpgsqlDataReader row) => Array.ForEach(
        StoredPieces.In(row) ?? throw new CommandException(ExitCode.Refused, $"Row {row.GetInt64(1)} of region_chunks is malformed."),
        found);
}
