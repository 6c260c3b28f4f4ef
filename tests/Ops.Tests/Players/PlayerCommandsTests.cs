using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Ops.Players;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Players;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Storage;
using PlanetarySurvival.World.Bodies;
using PlanetarySurvival.World.Content;

namespace PlanetarySurvival.Ops.Tests.Players;

/// <summary>The commands on rows that the game servers' own statements have written, and write afterwards.</summary>
public sealed class PlayerCommandsTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    private const string Key = "a key that seals passwords in tests";
    private static readonly PlayerId Ada = new(0x0123_4567_89ab_cdef);
    private static readonly RegionId Region = new(0, 1, 4, 0);

    [Fact]
    public async Task A_deleted_player_does_not_come_back_when_a_server_saves_late()
    {
        var database = await CreateAsync();
        await using var source = NpgsqlDataSource.Create(database);
        var server = new PlayerTable(source, "game-server-0", Guid.NewGuid());
        var claimed = await server.ClaimAsync(new LoadPlayer(1, Ada, 1, Region, new Dictionary<RegionId, ulong> { [Region] = 1 }), default);

        var unsure = await OpsAsync("player", "delete", "ada", "--database", database);
        var deleted = await OpsAsync("player", "delete", "ada", "--yes", "--database", database);
        var late = await server.SaveAsync(Save(1, claimed.Epoch, online: true), default);
        var heir = new PlayerTable(source, "game-server-1", Guid.NewGuid());
        var taken = await heir.TakeAsync([new(Ada, claimed.Epoch, Region)], default);

        Assert.Equal((1, 0, ""), (unsure.Code, deleted.Code, deleted.Errors));
        Assert.Equal([Ada], late.Stale);
        Assert.Equal([Ada], taken);
        Assert.Equal(0, await CountAsync(database, "players"));
        Assert.Equal(0, await CountAsync(database, "accounts"));
        Assert.Equal(0, await CountAsync(database, $"authority_transfers WHERE player = {Ada.Value}"));
        Assert.Equal(1, await CountAsync(database, "authority_transfers"));
        Assert.Equal(3, (await OpsAsync("player", "delete", "ada", "--yes", "--database", database)).Code);
    }

    [Fact]
    public async Task A_player_who_was_online_in_a_lost_cluster_can_be_deleted()
    {
        var database = await CreateAsync();
        await using var source = NpgsqlDataSource.Create(database);
        var dead = new PlayerTable(source, "game-server-0", Guid.NewGuid());
        await dead.ClaimAsync(new LoadPlayer(1, Ada, 1, Region, new Dictionary<RegionId, ulong> { [Region] = 1 }), default);

        var deleted = await OpsAsync("player", "delete", "Ada", "--yes", "--database", database);

        Assert.Equal((0, ""), (deleted.Code, deleted.Errors));
        Assert.Equal(0, await CountAsync(database, "players"));
    }

    [Fact]
    public async Task An_export_has_what_the_player_built_and_nothing_of_others()
    {
        var database = await CreateAsync();
        await using var source = NpgsqlDataSource.Create(database);
        var kind = GameContent.Standard.Structures.First(structure => structure.Machine is null);
        var save = Save(1, 1, online: false) with
        {
            Entities = [Built(kind, 1, Ada, 8), Built(kind, 2, new PlayerId(5), 16), Row(EntityRecord.AtRest(new BodyId(3), Material.Stone, 64, 1, 2, 3))],
        };
        await new PlayerTable(source, "game-server-0", Guid.NewGuid()).SaveAsync(save, default);

        var export = await OpsAsync("player", "export", "ADA", "--database", database);

        Assert.Equal((0, ""), (export.Code, export.Errors));
        var file = JsonDocument.Parse(export.Output).RootElement;
        Assert.Equal((Ada.ToString(), "Ada"), (file.GetProperty("player").GetString(), file.GetProperty("name").GetString()));
        var built = Assert.Single(file.GetProperty("structures").EnumerateArray());
        Assert.Equal((kind.Item.Number, 8.0), (built.GetProperty("kind").GetByte(), built.GetProperty("place").GetProperty("x").GetDouble()));
        Assert.Single(file.GetProperty("transfers").EnumerateArray());
    }

    [Fact]
    public async Task All_passwords_are_sealed_anew_but_those_that_do_not_open()
    {
        var database = await CreateAsync();
        await BackedUpWorld.ExecuteAsync(
            database, "INSERT INTO accounts (player, name, name_key, password) SELECT i, i, i, '$argon2id$' || i FROM generate_series(1, 1100) AS i");
        await BackedUpWorld.ExecuteAsync(database, "UPDATE accounts SET password = 'v1:00000000:AAAA' WHERE player = 7");
        var file = Path.Combine(world.NewPlace(), "keys");
        await File.WriteAllTextAsync(file, $"{Key}\n", TestContext.Current.CancellationToken);

        var first = await OpsAsync("reseal", "--keys-file", file, "--database", database);
        var again = await OpsAsync("reseal", "--keys-file", file, "--database", database);

        Assert.Equal((3, "Re-encrypted 1100 password hashes.\n"), (first.Code, first.Output));
        Assert.Contains("player 0000000000000007", first.Errors);
        Assert.Equal("Re-encrypted 0 password hashes.\n", again.Output);
        var stored = await BackedUpWorld.ScalarAsync<string>(database, "SELECT password FROM accounts WHERE player = 1100");
        Assert.Equal("$argon2id$1100", AccountSeal.Of(Key)!.Open(1100, stored));
    }

    private static Task<OpsRun> OpsAsync(params string[] args) => OpsRun.OfAsync(PlayerCommands.Create, args);

    /// <summary>A database with Ada's account, and one transfer of hers.</summary>
    private async Task<string> CreateAsync()
    {
        var database = await world.CreateAsync();
        await BackedUpWorld.ExecuteAsync(
            database,
            $"""
            INSERT INTO accounts (player, name, name_key, password) VALUES ({Ada.Value}, 'Ada', 'ada', '$argon2id$');
            INSERT INTO authority_transfers (source, epoch, count, player, from_server, to_server, target, arrived, duration_ms, at)
                VALUES (1, 1, 1, {Ada.Value}, 'game-server-0', 'game-server-1', 2, true, 5, now())
            """);
        return database;
    }

    private static SaveRegion Save(ulong number, ulong epoch, bool online) =>
        new(Region, 1, number, [new PlayerSave(Ada, epoch, 1, Region, default, default, default, online)]);

    private static EntitySave Built(StructureKind kind, ulong id, PlayerId owner, double x) => Row(
        new EntityRecord(BodyRecord.AtRest(new BodyId(id), kind.Shape, 0, x, 0, 0), kind.Item, 1, new Structure(owner)));

    private static EntitySave Row(EntityRecord lump)
    {
        var state = new byte[EntityFormat.SizeMax];
        var writer = new WireWriter(state);
        lump.Write(ref writer);
        return new EntitySave(lump.Body.Id.Value, state[..writer.Length], Region.Child(0).Child(0));
    }

    private static Task<long> CountAsync(string database, string rows) => BackedUpWorld.ScalarAsync<long>(database, $"SELECT count(*) FROM {rows}");
}
