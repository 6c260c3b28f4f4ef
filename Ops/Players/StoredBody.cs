using System.Buffers.Binary;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.State;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Players;

/// <summary>A structure or item drop in <c>region_lumps</c>. A search by player scans the whole table, so only operators may start one.</summary>
/// <param name="Id">The body's id.</param>
/// <param name="Kind">The number of its item or structure type.</param>
/// <param name="Place">Its centre.</param>
internal sealed record StoredBody(long Id, int Kind, PlayerPlace Place)
{
    // See EntityFormat, which cannot read the released form of an item that this build does not know.
    private const int KindOffset = 8;
    private const int PlaceOffset = 13;

    public bool IsStructure => Kind is >= Inventory.ItemCount and < ItemId.BagMin;

    public static Task<List<StoredBody>> StructuresOfAsync(NpgsqlDataSource database, long player, CancellationToken cancellation)
    {
        var owner = new byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(owner, player);
        return ReadAsync(database, CheckpointsSql.StructuresOfOwner, Convert.ToHexStringLower(owner), structures: true, cancellation);
    }

    public static Task<List<StoredBody>> DropsOfAsync(NpgsqlDataSource database, long player, CancellationToken cancellation) =>
        ReadAsync(database, CheckpointsSql.BodiesDroppedBy, player, structures: false, cancellation);

    /// <summary>The item drops without an owner in the 2,000 m region around a place and in its 26 neighbours.</summary>
    public static Task<List<StoredBody>> OwnerlessDropsAroundAsync(NpgsqlDataSource database, PlayerPlace place, CancellationToken cancellation)
    {
        var middle = RegionId.At(WorldPosition.FromMetres(place.X, place.Y, place.Z));
        int[] steps = [-1, 0, 1];
        var regions = from x in steps from y in steps from z in steps from region in SharedSpace.Of(middle.Neighbour(x, y, z)) select (long)region.Packed;
        return ReadAsync(database, CheckpointsSql.BodiesDroppedByNobody, regions.ToArray(), structures: false, cancellation);
    }

    private static async Task<List<StoredBody>> ReadAsync(NpgsqlDataSource database, string sql, object value, bool structures, CancellationToken cancellation)
    {
        await using var command = database.Command(sql, value);
        await using var row = await command.ExecuteReaderAsync(cancellation);
        var bodies = new List<StoredBody>();
        while (await row.ReadAsync(cancellation))
        {
            var state = row.GetFieldValue<byte[]>(1);
            if (state.Length < PlaceOffset + 3 * sizeof(double))
                throw new CommandException(ExitCode.Refused, $"Row {row.GetInt64(0)} of region_lumps is malformed.");

            if (KindOf(state) is { } kind)
                bodies.Add(new StoredBody(row.GetInt64(0), kind, new PlayerPlace(Metres(state, 0), Metres(state, 1), Metres(state, 2))));
        }

        return bodies.FindAll(body => body.IsStructure == structures);
    }

    // Null for the game's entities and messages.
    private static int? KindOf(byte[] state)
    {
        var reader = new WireReader(state);
        return !EntityFormat.IsExtended(state) ? state[KindOffset]
            : EntityFormat.Read(ref reader) is ({ IsDrop: true } or { Structure: not null }) and var entity ? entity.Item.Number
            : null;
    }

    private static double Metres(byte[] state, int axis) => BinaryPrimitives.ReadDoubleLittleEndian(state.AsSpan(PlaceOffset + 8 * axis));
}
