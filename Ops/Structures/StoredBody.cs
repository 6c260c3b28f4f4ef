using System.Buffers.Binary;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Ops.Structures;

/// <summary>A row of <c>region_lumps</c> that is no message.</summary>
/// <param name="Id">The body's id.</param>
/// <param name="Kind">What it is.</param>
/// <param name="Type">The number of its item, structure type or entity type.</param>
/// <param name="Place">Its centre.</param>
/// <param name="Owner">Who built or dropped it; 0 if nobody did.</param>
internal sealed record StoredBody(long Id, BodyKind Kind, int Type, PlayerPlace Place, long Owner)
{
    // See EntityFormat, which cannot read the released form of an item that this build does not know.
    private const int TypeOffset = 8;
    private const int PlaceOffset = 13;

    /// <summary>The row's bytes, if the search has kept them.</summary>
    public byte[]? State { get; init; }

    /// <summary>The row's <c>region</c>, if a <see cref="BodySearch"/> has found it.</summary>
    public long Cell { get; init; }

    public static async Task<List<StoredBody>> StructuresOfAsync(NpgsqlDataSource database, long player, CancellationToken cancellation)
    {
        await using var connection = await database.OpenConnectionAsync(cancellation);
        var isIndexed = await SchemaStep.Lookups.IsAppliedAsync(connection, cancellation);
        var bodies = await connection.ReadRowsAsync(
            isIndexed ? CheckpointsSql.StructuresOfOwner : CheckpointsSql.StructuresOfOwnerByScan, [CheckpointsSql.BuilderKey(player)],
            row => Read(row.GetInt64(0), (byte[])row[1], 0), cancellation);
        return [.. bodies.OfType<StoredBody>().Where(body => body.Kind == BodyKind.Structures)];
    }

    /// <summary>Null for a message.</summary>
    public static StoredBody? Read(long id, byte[] state, long droppedBy)
    {
        var reader = new WireReader(state);
        var entity = EntityFormat.IsExtended(state) ? EntityFormat.Read(ref reader) : default(EntityRecord?);
        var isStructure = state.Length > TypeOffset && state[TypeOffset] >= Inventory.ItemCount;
        if (reader.Failed || state.Length < EntityFormat.StructureOffset + (isStructure ? sizeof(long) : 0))
            throw new CommandException(ExitCode.Refused, $"Row {id} of region_lumps is malformed.");

        var place = new PlayerPlace(Metres(state, 0), Metres(state, 1), Metres(state, 2));
        var owner = isStructure ? BinaryPrimitives.ReadInt64LittleEndian(state.AsSpan(EntityFormat.StructureOffset)) : droppedBy;
        return entity switch
        {
            { HasBody: false } => null,
            { Motion: not EntityMotion.None, Type: var type } => new StoredBody(id, BodyKind.Entities, type, place, Owner: 0),
            _ => new(id, isStructure ? BodyKind.Structures : BodyKind.Drops, entity?.Item.Number ?? state[TypeOffset], place, owner),
        };
    }

    /// <summary>Reads all of <see cref="State"/>.</summary>
    public EntityRecord Decode()
    {
        var reader = new WireReader(State);
        var entity = EntityFormat.Read(ref reader);
        return reader.Failed ? throw new CommandException(ExitCode.Refused, $"This release cannot read row {Id} of region_lumps.") : entity;
    }

    private static double Metres(byte[] state, int axis) => BinaryPrimitives.ReadDoubleLittleEndian(state.AsSpan(PlaceOffset + 8 * axis));
}

internal enum BodyKind
{
    Structures,
    Drops,
    Entities,

    /// <summary>Only in a selection: pieces are stored with their chunks.</summary>
    Pieces,
}
