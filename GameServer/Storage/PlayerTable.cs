using System.Buffers.Binary;
using Npgsql;
using NpgsqlTypes;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Ownership;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Replication;
using PlanetarySurvival.Simulation.Terrain;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>A player's row, as far as others ask for it.</summary>
/// <param name="Region">The region that the player belongs to; null if there is no row, or the player was never saved.</param>
/// <param name="Place">Where the player was last; null likewise.</param>
internal sealed record StoredPlace(RegionId? Region, WorldPosition? Place);

/// <summary>The transactions on <c>players</c> and <c>region_fences</c>. All writing ones are SERIALIZABLE and compare epochs.</summary>
internal sealed class PlayerTable(NpgsqlDataSource database, string server, Guid incarnation)
{
    private const int InventoryBytes = 4 * Inventory.ItemCount;

    /// <summary>
    /// Claims a player for this incarnation, if it holds the fence of the player's region. The player goes on at the next epoch, but only a save writes that:
    /// a claim that is slow or whose answer is lost must not make a live player's row stale. Throws what the database throws.
    /// </summary>
    /// <exception cref="InvalidDataException">The inventory holds items that this build does not know, or the extension is malformed.</exception>
    public Task<PlayerLoad> ClaimAsync(LoadPlayer request, CancellationToken cancellation) =>
        database.RunSerializableAsync((connection, token) => ClaimAsync(connection, request, token), cancellation);

    /// <summary>Writes players in one transaction that checks, and raises if need be, the region's fence. Throws what the database throws.</summary>
    public Task<SaveResult> SaveAsync(SaveRegion request, CancellationToken cancellation) =>
        database.RunSerializableAsync((connection, token) => SaveAsync(connection, request, token), cancellation, CheckpointTables.ExtraTime(request));

    /// <summary>Throws what the database throws.</summary>
    public async Task<DatabaseProbed> ProbeAsync(ProbeDatabase request, CancellationToken cancellation) => new(await database.RunSerializableAsync(
        (connection, token) => CheckpointCommit.FindLostAsync(request.Checkpoints, new CheckpointTables(connection, token)), cancellation));

    /// <summary>
    /// Reads a region's ground and entities, after raising its fence: a former owner writes nothing any more. Throws what the database throws.
    /// </summary>
    public Task<RegionLoad> LoadAsync(LoadRegion request, CancellationToken cancellation) => database.RunSerializableAsync(
        async (connection, token) => await HoldsFenceAsync(connection, request.Region, request.Epoch, token)
            ? await RegionTable.ReadAsync(connection, request, token)
            : new RegionLoad(request.Region, request.Epoch, SaveOutcome.Fenced, IsNew: false, [], []),
        cancellation, StorageLimits.RegionLoadExtraTime);

    /// <summary>Reads paged-out chunks. It needs no fence, because the rows are applied only under a valid lease. Throws what the database throws.</summary>
    public Task<List<ChunkEdits>> LoadAsync(LoadChunks request, CancellationToken cancellation) => database.RunSerializableAsync(
        (connection, token) => RegionTable.ReadChunksAsync(connection, request.Region, request.Chunks.Select(chunk => (long)chunk.Packed), token),
        cancellation, request.Chunks.Count * StorageLimits.SaveTimePerRow);

    /// <summary>
    /// Notes that these players are with us, so that nobody else claims their rows, and returns those whose rows have a higher epoch: they are somewhere
    /// else. Throws what the database throws.
    /// </summary>
    public Task<IReadOnlyList<PlayerId>> TakeAsync(IReadOnlyCollection<PlayerWhereabouts> players, CancellationToken cancellation) =>
        database.RunSerializableAsync((connection, token) => TakeAsync(connection, players, token), cancellation);

    /// <summary>Reads where a player was last. Throws what the database throws.</summary>
    public async Task<StoredPlace> ReadAsync(PlayerId player, CancellationToken cancellation)
    {
        var row = await database.RunSerializableAsync((connection, token) => ReadRowAsync(connection, player, token), cancellation);
        return new StoredPlace(row?.Region, row?.Place);
    }

    private async Task<PlayerLoad> ClaimAsync(NpgsqlConnection connection, LoadPlayer request, CancellationToken cancellation)
    {
        // A ticket may have been given just before.
        if (await IsBannedAsync(connection, request.Player, cancellation))
            return new PlayerLoad(request.Connection, request.Player, request.Session, LoadOutcome.Banned, 0, default, null, default);

        var row = await ReadRowAsync(connection, request.Player, cancellation);
        var load = await PlayerClaim.DecideAsync(
            request, row is null ? null : new PlayerClaim.Row(row.Epoch, row.Session, row.Region, row.Place),
            (region, epoch) => HoldsFenceAsync(connection, region, epoch, cancellation), new CheckpointTables(connection, cancellation));
        if (load.Outcome != LoadOutcome.Claimed)
            return load;

        var (player, session) = ((long)request.Player.Value, (long)request.Session);
        if (row is null)
        {
            await using var insert = connection.Command(PlayersSql.Insert, player, session, new byte[InventoryBytes], incarnation);
            await insert.ExecuteNonQueryAsync(cancellation);
            return load;
        }

        var inventory = ReadInventory(request.Player, row.Inventory);
        if (PlayerGameState.TryRead(row.Extension.Bytes) is null)
            throw new InvalidDataException($"The extension of player {request.Player} ({row.Extension.Bytes.Length} bytes) is malformed.");

        await using var update = connection.Command(PlayersSql.BeginSession, player, session, incarnation);
        await update.ExecuteNonQueryAsync(cancellation);
        return load with
        {
            Inventory = inventory,
            Progress = row.Progress,
            Extension = row.Extension,
            Flight = ReadFlight(request.Player, row),
        };
    }

    private static async Task<bool> IsBannedAsync(NpgsqlConnection connection, PlayerId player, CancellationToken cancellation)
    {
        await using var command = connection.Command(BansSql.IsBanned, (long)player.Value);
        return await command.ExecuteScalarAsync(cancellation) is not null;
    }

    private async Task<IReadOnlyList<PlayerId>> TakeAsync(
        NpgsqlConnection connection, IReadOnlyCollection<PlayerWhereabouts> players, CancellationToken cancellation)
    {
        if (players.Count == 0)
            return [];

        players = [.. players.OrderBy(player => player.Player.Value)];
        await using var batch = new NpgsqlBatch(connection);
        foreach (var (player, epoch, cell) in players)
            batch.BatchCommands.Add(Commands.ForBatch(PlayersSql.TakeOver, (long)player.Value, (long)epoch, (long)cell.Packed, incarnation));
        await batch.ExecuteNonQueryAsync(cancellation);
        return [.. players.Where((_, i) => batch.BatchCommands[i].RecordsAffected == 0).Select(player => player.Player)];
    }

    private async Task<SaveResult> SaveAsync(NpgsqlConnection connection, SaveRegion request, CancellationToken cancellation)
    {
        if (!await HoldsFenceAsync(connection, request.Region, request.Epoch, cancellation))
            return new SaveResult(request.Region, request.Epoch, request.Number, SaveOutcome.Fenced, []);

        return await CheckpointCommit.RunAsync(new Checkpoint(request, server, incarnation), new CheckpointTables(connection, cancellation));
    }

    /// <summary>The statement that writes a player's row, unless that has a higher epoch.</summary>
    public static NpgsqlBatchCommand Update(in PlayerSave player, Guid incarnation) => Commands.ForBatch(
        PlayersSql.Save, (long)player.Player.Value, (long)player.Epoch, (long)player.Session, player.Place.X, player.Place.Y, player.Place.Z,
        (long)player.Region.Packed, Bytes(player.Inventory),
        new NpgsqlParameter { Value = player.Online ? incarnation : DBNull.Value, NpgsqlDbType = NpgsqlDbType.Uuid },
        (long)player.Progress.Experience, (long)player.Progress.Technologies,
        new NpgsqlParameter { Value = player.Extension == default ? DBNull.Value : player.Extension.Bytes.ToArray(), NpgsqlDbType = NpgsqlDbType.Bytea },
        (long)player.Extension.MailNumber, FlightColumn(player));

    /// <summary>Nearly every call finds its own row, and then reads no other: those reads would conflict with other writers.</summary>
    private async Task<bool> HoldsFenceAsync(NpgsqlConnection connection, RegionId region, ulong epoch, CancellationToken cancellation)
    {
        await using var isHeld = connection.Command(FencesSql.IsHeld, (long)region.Packed, (long)epoch, incarnation);
        if (await isHeld.ExecuteScalarAsync(cancellation) is not null)
            return true;

        var claim = new FenceClaim(region.Packed, SharedSpace.Of(region).Select(id => id.Packed), new Fence(epoch, incarnation));
        return (await FenceRows.ClaimAsync(connection, [claim], cancellation))[0].IsHeld;
    }

    private static async Task<Row?> ReadRowAsync(NpgsqlConnection connection, PlayerId player, CancellationToken cancellation)
    {
        await using var command = connection.Command(PlayersSql.Load, (long)player.Value);
        await using var reader = await command.ExecuteReaderAsync(cancellation);
        if (!await reader.ReadAsync(cancellation))
            return null;

        var hasPlace = !reader.IsDBNull(2) && !reader.IsDBNull(3) && !reader.IsDBNull(4);
        WorldPosition? place = hasPlace ? new WorldPosition(reader.GetInt64(2), reader.GetInt64(3), reader.GetInt64(4)) : null;
        RegionId? region = !reader.IsDBNull(6) && RegionId.TryUnpack((ulong)reader.GetInt64(6), out var stored) ? stored : null;

        // Rows from before regions could be divided name the whole of one.
        return new Row(
            (ulong)reader.GetInt64(0), (ulong)reader.GetInt64(1), place, reader.GetFieldValue<byte[]>(5),
            new Progress((uint)Math.Clamp(reader.GetInt64(7), 0, uint.MaxValue), (ulong)reader.GetInt64(8)),
            place is { } at ? region?.PartAt(at, RegionId.LevelMax) : region,
            reader.IsDBNull(9) ? default : new PlayerExtension(reader.GetFieldValue<byte[]>(9)),
            reader.IsDBNull(10) ? [] : reader.GetFieldValue<byte[]>(10));
    }

    /// <summary>An inventory as it is stored.</summary>
    public static byte[] Bytes(in Inventory inventory)
    {
        var bytes = new byte[InventoryBytes];
        for (var i = 0; i < Inventory.ItemCount; i++)
            BinaryPrimitives.WriteUInt32LittleEndian(bytes.AsSpan(4 * i), inventory[i]);
        return bytes;
    }

    /// <summary>The same, followed by the bag unless that is empty.</summary>
    public static byte[] Bytes(in Stock items)
    {
        var bag = new byte[items.Bag.Size];
        var writer = new WireWriter(bag);
        items.Bag.Write(ref writer);
        return [.. Bytes(items.Inventory), .. items.Bag.IsEmpty ? [] : bag];
    }

    private static byte[] FlightColumn(in PlayerSave player)
    {
        if (player.Flight == default)
            return [];

        var bytes = new byte[sizeof(ulong) + Flight.Size];
        var writer = new WireWriter(bytes);
        writer.UInt64(player.Epoch);
        player.Flight.Write(ref writer);
        return bytes;
    }

    private static Flight ReadFlight(PlayerId player, Row row)
    {
        var reader = new WireReader(row.Flight);
        var (epoch, flight) = (reader.UInt64(), Flight.Read(ref reader));
        if (row.Flight.Length > 0 && !reader.Complete)
            throw new InvalidDataException($"The column flight of player {player} ({row.Flight.Length} bytes) is malformed.");

        return epoch == row.Epoch ? flight : default;
    }

    // A shorter row, from before an item was added, has none of the new ones.
    private static Inventory ReadInventory(PlayerId player, ReadOnlySpan<byte> bytes)
    {
        if (bytes[Math.Min(bytes.Length & ~3, InventoryBytes)..].ContainsAnyExcept((byte)0))
            throw new InvalidDataException($"The inventory of player {player} ({bytes.Length} bytes) holds items that this build does not know.");

        var inventory = new Inventory();
        for (var i = 0; i < Inventory.ItemCount && bytes.Length >= 4 * (i + 1); i++)
            inventory[i] = BinaryPrimitives.ReadUInt32LittleEndian(bytes[(4 * i)..]);
        return inventory;
    }

    private sealed record Row(
        ulong Epoch, ulong Session, WorldPosition? Place, byte[] Inventory, Progress Progress, RegionId? Region,
        PlayerExtension Extension, byte[] Flight);
}
