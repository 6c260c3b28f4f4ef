using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Simulation.Regions;

namespace PlanetarySurvival.GameServer.Storage;

/// <summary>The column <c>held_checkpoints.body</c>.</summary>
/// <remarks><code>
/// Version (1), Position (24), IsRewrite (1), Journal (1), the heir's name (text, empty if none) and incarnation (16), Transfers (bytes), then four lists:
/// need    LogPosition (24)
/// player  id, epoch, session, cell, x, y, z (8 each), Inventory (4 for each item), experience (4), technologies (8), online (1),
///         extension (bytes)
/// chunk   id (8), stamp (8), delta (bytes)
/// entity    id (8), cell (8), state (bytes), dropped by (8)
/// </code>Lists and bytes begin with their length (4); bytes of length -1 are null. If a player logs out in the air, each player's
/// Flight follows.</remarks>
internal static class HeldCheckpointFormat
{
    private const byte Version = 3;
    private const int HeaderBytesMax = 512;
    private const int PlayerBytes = 7 * 8 + 4 * Inventory.ItemCount + 17 + Flight.Size;
    private const int ChunkBytes = 20;
    private const int EntityBytes = 28;

    public static byte[] Write(SaveRegion save)
    {
        var buffer = new byte[
            HeaderBytesMax + save.Transfers.Length + save.Needs.Count * LogPosition.Size +
            save.Players.Sum(player => PlayerBytes + player.Extension.Bytes.Length) +
            save.Chunks.Sum(chunk => ChunkBytes + (chunk.Delta?.Length ?? 0)) + save.Entities.Sum(entity => EntityBytes + (entity.State?.Length ?? 0))];
        var writer = new WireWriter(buffer);
        writer.Byte(Version);
        save.Position.Write(ref writer);
        writer.Byte(save.IsRewrite ? (byte)1 : (byte)0);
        writer.Byte((byte)save.Journal);
        writer.Text(save.Heir?.Server ?? "");
        writer.Guid(save.Heir?.Incarnation ?? default);
        Write(ref writer, save.Transfers);
        writer.Int32(save.Needs.Count);
        foreach (var need in save.Needs)
            need.Write(ref writer);
        writer.Int32(save.Players.Count);
        foreach (var player in save.Players)
            Write(ref writer, player);
        writer.Int32(save.Chunks.Count);
        foreach (var chunk in save.Chunks)
            Write(ref writer, chunk.Chunk.Packed, chunk.Stamp, chunk.Delta);
        writer.Int32(save.Entities.Count);
        foreach (var entity in save.Entities)
        {
            Write(ref writer, entity.Id, entity.Cell.Packed, entity.State);
            writer.UInt64(entity.DroppedBy.Value);
        }

        foreach (var player in save.Players.Any(player => !player.Online && player.Flight != default) ? save.Players : [])
            player.Flight.Write(ref writer);
        return buffer[..writer.Length];
    }

    /// <summary>Null if the bytes are malformed or of another version. Their writer still has the checkpoint, and may commit the group itself.</summary>
    public static SaveRegion? TryRead(ReadOnlySpan<byte> bytes)
    {
        var reader = new WireReader(bytes);
        if (reader.Byte() != Version)
            return null;

        var (region, epoch, number) = LogPosition.Read(ref reader);
        var (isRewrite, journal) = (reader.Byte() != 0, (JournalUse)reader.Byte());
        var heir = new Heir(reader.Text(byte.MaxValue), reader.Guid());
        var transfers = ReadBytes(ref reader);
        var needs = ReadList(ref reader, LogPosition.Read);
        var players = ReadList(ref reader, ReadPlayer);
        var save = new SaveRegion(region, epoch, number, players)
        {
            IsRewrite = isRewrite,
            Journal = journal,
            Heir = heir.Server.Length == 0 ? null : heir,
            Transfers = transfers ?? [],
            Needs = needs,
            Chunks = ReadList(ref reader, ReadChunk),
            Entities = ReadList(ref reader, ReadEntity),
        };
        var hasFlights = reader.Remaining > 0;
        for (var i = 0; hasFlights && i < players.Count; i++)
            players[i] = players[i] with { Flight = Flight.Read(ref reader) };
        return reader.Complete ? save : null;
    }

    private static void Write(ref WireWriter writer, in PlayerSave player)
    {
        writer.UInt64(player.Player.Value);
        writer.UInt64(player.Epoch);
        writer.UInt64(player.Session);
        writer.UInt64(player.Region.Packed);
        writer.Int64(player.Place.X);
        writer.Int64(player.Place.Y);
        writer.Int64(player.Place.Z);
        for (var i = 0; i < Inventory.ItemCount; i++)
            writer.UInt32(player.Inventory[i]);
        writer.UInt32(player.Progress.Experience);
        writer.UInt64(player.Progress.Technologies);
        writer.Byte(player.Online ? (byte)1 : (byte)0);
        writer.Int32(player.Extension.Bytes.Length);
        writer.Bytes(player.Extension.Bytes);
    }

    private static void Write(ref WireWriter writer, ulong first, ulong second, byte[]? bytes)
    {
        writer.UInt64(first);
        writer.UInt64(second);
        Write(ref writer, bytes);
    }

    private static void Write(ref WireWriter writer, byte[]? bytes)
    {
        writer.Int32(bytes?.Length ?? -1);
        writer.Bytes(bytes);
    }

    private static PlayerSave ReadPlayer(ref WireReader reader)
    {
        var (id, epoch, session, cell) = (new PlayerId(reader.UInt64()), reader.UInt64(), reader.UInt64(), ReadCell(ref reader));
        var place = new WorldPosition(reader.Int64(), reader.Int64(), reader.Int64());
        var inventory = new Inventory();
        for (var i = 0; i < Inventory.ItemCount; i++)
            inventory[i] = reader.UInt32();
        return new PlayerSave(id, epoch, session, cell, place, inventory, new Progress(reader.UInt32(), reader.UInt64()), reader.Byte() != 0)
        {
            Extension = new PlayerExtension(reader.Bytes(reader.Int32())),
        };
    }

    private static ChunkEdits ReadChunk(ref WireReader reader)
    {
        if (!ChunkId.TryUnpack(reader.UInt64(), out var chunk))
            reader.Fail();
        return new ChunkEdits(chunk, reader.UInt64(), ReadBytes(ref reader));
    }

    private static EntitySave ReadEntity(ref WireReader reader) =>
        new(Id: reader.UInt64(), Cell: ReadCell(ref reader), State: ReadBytes(ref reader)) { DroppedBy = new PlayerId(reader.UInt64()) };

    // An entity that is gone has none.
    private static RegionId ReadCell(ref WireReader reader) => RegionId.TryUnpack(reader.UInt64(), out var cell) ? cell : default;

    private static byte[]? ReadBytes(ref WireReader reader) => reader.Int32() is >= 0 and var length ? reader.Bytes(length).ToArray() : null;

    private static List<T> ReadList<T>(ref WireReader reader, Reader<T> read)
    {
        var items = new List<T>();
        for (var left = reader.Int32(); left > 0 && !reader.Failed; left--)
            items.Add(read(ref reader));
        return items;
    }

    private delegate T Reader<out T>(ref WireReader reader);
}
