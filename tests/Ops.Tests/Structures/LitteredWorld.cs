using Microsoft.Extensions.Logging.Abstractions;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Ops.Tests.Structures;

/// <summary>
/// A migrated database in which Ben has built 1 and dropped 2, Ada has built 3 and dropped 4, and drops 5 and 6 have no owner. Body n is at -10 n, 7990, 5.
/// </summary>
internal sealed class LitteredWorld(string address) : IAsyncDisposable
{
    public static readonly PlayerId Ada = new(1);
    public static readonly PlayerId Ben = new(2);
    public static readonly RegionId Region = new(0, -1, 3, 0);

    private readonly Guid _incarnation = Guid.NewGuid();
    private ulong _checkpoint;

    /// <summary>Clear its pool before a restore, which refuses a database with open connections.</summary>
    public NpgsqlDataSource Source { get; } = NpgsqlDataSource.Create($"{address};Pooling=true");

    public static async Task<LitteredWorld> FillAsync(string address)
    {
        var world = new LitteredWorld(address);
        await RunningTime.RecordAsync(address);
        await new WorldCheck(world.Source, new Planet(7, 8000), GameContent.Standard).FindConflictsAsync(default);
        await world.ScalarAsync("INSERT INTO accounts (player, name, name_key, password) VALUES (1, 'Ada', 'ada', ''), (2, 'Ben', 'ben', '')");
        await world.SaveAsync([Storage(1, Ben), Drop(2, Ben), Storage(3, Ada), Drop(4, Ada), Drop(5, default), Drop(6, default)]);
        return world;
    }

    public Task<OpsRun> OpsAsync(params string[] args) => OpsRun.OfProgramAsync([.. args, "--database", address]);

    /// <summary>The ids that the region's server is told to remove.</summary>
    public async Task<ulong[]> OrderedAsync()
    {
        using var orders = new RemovalOrders(Source, new MigrationGate(), TimeProvider.System, NullLogger<RemovalOrders>.Instance);
        orders.Follow([Region]);
        await orders.PollAsync(default);
        return [.. orders.Follow([Region]).Order()];
    }

    public Task SaveAsync(EntitySave[] lumps) =>
        new PlayerTable(Source, "game-server-0", _incarnation).SaveAsync(new SaveRegion(Region, 1, ++_checkpoint, []) { Entities = lumps }, default);

    /// <summary>Stores an event with 640 soil, <paramref name="minute"/> minutes after noon.</summary>
    public Task RecordAsync(int minute, PlayerId player, StructureAction action, PlayerId owner, double x, double z, bool isPiece = false)
    {
        var items = new Inventory();
        items[(int)Material.Soil] = 640;
        var at = new DateTime(2026, 12, 31, 12, minute, 0, DateTimeKind.Utc);
        return Source.ChangeRowsAsync(
            StructureEventsSql.Save,
            [
                Guid.NewGuid(), (long)player.Value, 1L, (long)minute, (int)action, (long)owner.Value, 3L, 32, x, 7990.0, z,
                PlayerTable.Bytes(items), at, isPiece,
            ],
            default);
    }

    public async Task<object?> ScalarAsync(string sql)
    {
        await using var command = Source.CreateCommand(sql);
        return await command.ExecuteScalarAsync();
    }

    public ValueTask DisposeAsync() => Source.DisposeAsync();

    private static EntitySave Storage(ulong id, PlayerId owner)
    {
        var kind = GameContent.Standard.FindStructure(32)!;
        return Row(new EntityRecord(BodyRecord.AtRest(new BodyId(id), kind.Shape, 0, -10.0 * id, 7990, 5), kind.Item, 1, new Structure(owner)));
    }

    private static EntitySave Drop(ulong id, PlayerId owner) =>
        Row(EntityRecord.AtRest(new BodyId(id), Material.Stone, 64, -10.0 * id, 7990, 5)) with { DroppedBy = owner };

    public static EntitySave Row(EntityRecord lump)
    {
        var state = new byte[EntityFormat.SizeMax];
        var writer = new WireWriter(state);
        lump.Write(ref writer);
        return new EntitySave(lump.Body.Id.Value, state[..writer.Length], RegionId.At(lump.Body.Place, RegionId.LevelMax));
    }
}
