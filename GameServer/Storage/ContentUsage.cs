using System.Buffers.Binary;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Game;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>
/// Finds the content that stored players, entities, chunks and waiting mail refer to, even if this build does not know it.
/// </summary>
internal sealed class ContentUsage(NpgsqlDataSource database, GameContent content)
{
    // See EntityFormat.
    private const int ItemOffset = 8;
    private const int StructureOffset = EntityFormat.StructureOffset;

    private readonly HashSet<ContentId> _used = [];

    /// <summary>Reads all rows of <c>players</c>, <c>region_lumps</c> and <c>parcels</c>. Throws what the database throws.</summary>
    public async Task<HashSet<ContentId>> ScanAsync(bool readsBags, bool readsMail, CancellationToken cancellation)
    {
        if (readsBags)
            await PlayersSql.Extensions.ReadAsync(database, row => AddExtension(row.IsDBNull(1) ? [] : (byte[])row[1]), cancellation);
        await PlayersSql.Contents.ReadAsync(database, row => AddPlayer((byte[])row[1], row.GetInt64(2)), cancellation);
        await CheckpointsSql.Bodies.ReadAsync(database, row => AddEntity(row.GetFieldValue<byte[]>(2)), cancellation);
        if (await database.RunSerializableAsync(SchemaStep.Parcels.IsAppliedAsync, cancellation))
            await ParcelsSql.States.ReadAsync(database, row => AddEntity(row[1] as byte[]), cancellation);
        if (readsMail)
            await ScanMailAsync(cancellation);
        return _used;
    }

    /// <summary>Reads all rows of <c>region_chunks</c>. A malformed one is reported when it is loaded.</summary>
    public async Task<HashSet<ContentId>> ScanPiecesAsync(CancellationToken cancellation)
    {
        var kinds = new HashSet<byte>();
        await ChunksSql.Scenery.ReadAsync(
            database, row => kinds.UnionWith((StoredPieces.In(row) ?? []).Select(piece => piece.Kind)), cancellation);
        return [.. kinds.Select(kind => ContentId.Piece(kind))];
    }

    private async Task ScanMailAsync(CancellationToken cancellation)
    {
        await foreach (var players in PlayerRows.IdsAsync(database, cancellation))
        {
            foreach (var items in await database.ReadRowsAsync(MailSql.PendingItems, [players], row => (byte[])row[0], cancellation))
            {
                var reader = new WireReader(items);
                Add(Stock.Read(ref reader));
            }
        }
    }

    private void AddPlayer(ReadOnlySpan<byte> inventory, long technologies)
    {
        for (var item = 0; item < inventory.Length / sizeof(uint); item++)
        {
            if (BinaryPrimitives.ReadUInt32LittleEndian(inventory[(item * sizeof(uint))..]) > 0)
                _used.Add(ContentId.Item(item));
        }

        for (var technology = 0; technology < Progress.TechnologiesMax; technology++)
        {
            if ((technologies >> technology & 1) != 0)
                _used.Add(ContentId.Technology(technology));
        }
    }

    private void AddExtension(byte[] extension)
    {
        if (PlayerGameState.TryRead(extension) is not { } game)
            return;

        Add(new Stock(default, game.Bag));
        Span<byte> buffer = stackalloc byte[HeldEntity.PlayerBytes];
        foreach (var hand in Enum.GetValues<Hand>())
        {
            if (HeldEntity.In(game.Components, hand, buffer).Type is > 0 and var type)
                _used.Add(ContentId.EntityType(type));
        }
    }

    private void AddMessage(in Message message)
    {
        if (message.Number > 0)
            _used.Add(ContentId.Message(message.Number));
        if (message.To.NamedType > 0)
            _used.Add(ContentId.EntityType(message.To.NamedType));
    }

    private void Add(in Stock items)
    {
        foreach (var (item, _) in items)
            _used.Add(ContentId.Item(item.Number));
    }

    private void AddExtended(ReadOnlySpan<byte> state)
    {
        var reader = new WireReader(state);
        var entity = EntityFormat.Read(ref reader);
        if (reader.Failed)
            return;

        Add(entity.Structure?.State.Items ?? entity.Items(content));
        if (!entity.HasBody)
            AddMessage(BodilessFormat.Read(entity).Content ?? default);
        else if (!entity.IsDrop)
            _used.Add(entity.Structure is null ? ContentId.EntityType(entity.Type) : ContentId.Structure(entity.Item.Number));
        if (content.FindStructure(entity.Item.Number)?.Machine?.Work == MachineWork.Make)
            _used.Add(ContentId.Recipe(entity.Structure!.State.Recipe));
    }

    // EntityFormat cannot read the released form of the very numbers that are looked for. A malformed row is reported when its region is loaded.
    private void AddEntity(ReadOnlySpan<byte> state)
    {
        if (state.Length < StructureOffset)
            return;

        if (EntityFormat.IsExtended(state))
        {
            AddExtended(state);
            return;
        }

        var number = state[ItemOffset];
        _used.Add(number < Inventory.ItemCount ? ContentId.Item(number) : ContentId.Structure(number));
        if ((GameContent.Standard.FindStructure(number) ?? content.FindStructure(number)) is not { } kind)
            return;

        var reader = new WireReader(state[StructureOffset..]);
        _ = reader.UInt64();
        if (kind.Machine is { } machine)
        {
            var (recipe, _) = (reader.UInt16(), reader.UInt32());
            if (machine.Work == MachineWork.Make)
                _used.Add(ContentId.Recipe(recipe));
        }

        var contents = Inventory.Read(ref reader);
        for (var item = 0; item < Inventory.ItemCount && !reader.Failed; item++)
        {
            if (contents[item] > 0)
                _used.Add(ContentId.Item(item));
        }
    }
}
