using System.Security.Cryptography;
using Npgsql;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Pieces;

namespace PlanetarySurvival.Ops.Pieces;

/// <summary>
/// Removes pieces by orders that enter the mesh as parcels. A parcel that is due activates its region, and the order pages its chunks in.
/// </summary>
/// <remarks>
/// An order takes one builder's pieces in a ball, of one kind if the search named one. A server walks through every chunk of that ball, so
/// each covers only what was found in one chunk, and is halved until it would take nothing else.
/// </remarks>
internal static class PieceRemoval
{
    private const int ParcelsPerStatement = 1000;

    public static async Task OrderAsync(NpgsqlDataSource database, FoundPieces found, CancellationToken cancellation)
    {
        // Until a world has stored its running time, that is the time of day.
        var clock = await database.ReadRowsAsync(WorldClockSql.Read, [], row => row.GetFieldValue<DateTimeOffset>(1), cancellation);
        var now = clock.FirstOrDefault(DateTimeOffset.UtcNow).ToUnixTimeMilliseconds();
        await using var connection = await database.OpenConnectionAsync(cancellation);
        foreach (var orders in OrdersFor(found).Chunk(ParcelsPerStatement))
        {
            await using var batch = new NpgsqlBatch(connection);
            ParcelRows.AddTo(batch, orders.Select(order => StoredRows.RowOf(ParcelOf(order, now))));
            await batch.ExecuteNonQueryAsync(cancellation);
        }
    }

    /// <summary>Those of some pieces that the checkpoints still hold.</summary>
    public static async Task<List<Piece>> StillStoredAsync(NpgsqlDataSource database, List<Piece> pieces, CancellationToken cancellation)
    {
        var stored = new HashSet<(ulong, ulong)>();
        await new ChunkScan(database, piece => stored.Add((piece.Id, piece.Builder.Value)))
            .InAsync(pieces.Select(piece => piece.Chunk), cancellation);
        return pieces.FindAll(piece => stored.Contains((piece.Id, piece.Builder.Value)));
    }

    private static IEnumerable<PieceOrder> OrdersFor(FoundPieces found)
    {
        var spared = found.Spared.ToLookup(piece => (piece.Chunk, piece.Builder), piece => piece.Centre);
        var kind = (byte)(found.Kind ?? 0);
        int[] steps = [-1, 0, 1];
        foreach (var part in found.Selected.GroupBy(piece => (piece.Chunk, piece.Builder), piece => piece.Centre))
        {
            var (chunk, builder) = part.Key;
            var near =
                from x in steps
                from y in steps
                from z in steps
                from other in spared[(chunk.Neighbour(x, y, z), builder)]
                select other;
            foreach (var (centre, metres) in Cover([.. part], [.. near]))
                yield return new PieceOrder(centre, metres, Value: 0, By: default) { Builder = builder, Kind = kind, IsByOperator = true };
        }
    }

    private static IEnumerable<(WorldPosition Centre, float Metres)> Cover(WorldPosition[] places, WorldPosition[] spared)
    {
        var low = new WorldPosition(places.Min(place => place.X), places.Min(place => place.Y), places.Min(place => place.Z));
        var (x, y, z) = (places.Max(place => place.X) - low.X, places.Max(place => place.Y) - low.Y, places.Max(place => place.Z) - low.Z);
        var centre = low.Offset(x / 2, y / 2, z / 2);
        var metres = float.BitIncrement((float)places.Max(place => place.DistanceMetres(centre)));
        if (places.Length == 1 || !spared.Any(place => place.DistanceMetres(centre) <= metres))
            return [(centre, metres)];

        WorldPosition[] sorted = [.. places.OrderBy(place => x >= y && x >= z ? place.X : y >= z ? place.Y : place.Z)];
        return [.. Cover(sorted[..(sorted.Length / 2)], spared), .. Cover(sorted[(sorted.Length / 2)..], spared)];
    }

    private static Parcel ParcelOf(PieceOrder order, long now)
    {
        var id = new BodyId(Math.Max(1, BitConverter.ToUInt64(RandomNumberGenerator.GetBytes(sizeof(ulong)))));
        var address = new EntityAddress { Place = order.Place };
        var message = new Message(id, MessagePurpose.RemovePieces, Number: 0, address, address, now + Message.PostedMilliseconds)
        {
            Payload = new Payload(order.Write(stackalloc byte[PieceOrder.Bytes])),
        };
        return new Parcel(new PendingMessage(message), ParcelCause.Pause, now);
    }
}
