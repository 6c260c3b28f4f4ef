using System.Buffers.Binary;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Players;

/// <summary>
/// What a player has built. The database does not know it by player, so all lumps there are have to be looked through: nothing that everybody may ask for.
/// </summary>
internal static class BuiltStructures
{
    // Offsets in a Lump, as the simulation writes it.
    private const int KindOffset = 8;
    private const int PlaceOffset = 13;

    public static async Task<IReadOnlyList<PlayerStructure>> ReadAsync(NpgsqlDataSource database, long player, CancellationToken cancellation)
    {
        var owner = new byte[8];
        BinaryPrimitives.WriteInt64LittleEndian(owner, player);
        await using var command = database.Command(CheckpointsSql.BodiesOfOwner, owner);
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        var structures = new List<PlayerStructure>();
        while (await reader.ReadAsync(cancellation))
        {
            var state = reader.GetFieldValue<byte[]>(0);
            structures.Add(new PlayerStructure(state[KindOffset], new PlayerPlace(Metres(state, 0), Metres(state, 1), Metres(state, 2))));
        }

        return structures;
    }

    private static double Metres(byte[] state, int axis) => BinaryPrimitives.ReadDoubleLittleEndian(state.AsSpan(PlaceOffset + 8 * axis));
}
