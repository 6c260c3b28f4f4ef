using System.Reflection;
using Microsoft.Extensions.Options;
using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Gateway.Friends;
using PlanetarySurvival.Gateway.Games;
using PlanetarySurvival.Gateway.Teleports;
using PlanetarySurvival.Ops.Tests.Backups;
using PlanetarySurvival.Ops.Tests.Messages;
using PlanetarySurvival.Ops.Tests.Pieces;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using static PlanetarySurvival.Ops.Tests.Structures.LitteredWorld;

namespace PlanetarySurvival.Ops.Tests.Structures;

/// <summary>The statements for blocks, mutes, teleports, removals, reports, the history and takeovers, on the database of deployments.</summary>
[Trait("Tier", "2")]
public sealed class CockroachModerationTests
{
    [Fact]
    public async Task CockroachDB_runs_every_statement()
    {
        await using var cockroach = await CockroachServer.StartAsync();
        await using var database = NpgsqlDataSource.Create(cockroach.ConnectionString);

        // After about a minute CockroachDB would learn that the tables are tiny, and plan scans.
        await using (var setting = database.CreateCommand("SET CLUSTER SETTING sql.stats.automatic_collection.enabled = false"))
            await setting.ExecuteNonQueryAsync();
        foreach (var program in (string[])["MeshCoordinator", "GameServer", "Gateway"])
            await new MigrationRun(database, program, Migration.ReadAll(Assembly.Load(program))).ApplyAsync(default);
        await using var world = await FillAsync(cockroach.ConnectionString);

        await DirectAsync(database);
        await MailAsync(world);
        await RemoveAsync(world);
        await PieceRemovalTests.RemoveAsync(world);
        await AddPlantsAsync(database);
        await ParcelTableTests.ClaimAndForgetAsync(world);
        await StuckCommandTests.CancelAsync(world);
        await ReportAsync(world);
        await AssertPollsUseIndexesAsync(database);

        await world.RecordAsync(1, Ben, StructureAction.Fetched, Ada, -30, 5);
        await world.RecordAsync(1, Ben, StructureAction.Destroyed, Ada, -30, 5);
        var history = await world.OpsAsync(
            "history", "--near", "-30,7990,5", "--by", "ben", "--owner", "ada", "--action", "destroyed", "--before", "2099-01-01T00:00:00Z");
        Assert.Contains("640 soil", history.Errors + history.Output, StringComparison.Ordinal);
        Assert.Equal("", (await world.OpsAsync("player", "export", "Ben")).Errors);
        Assert.Equal("", (await world.OpsAsync("player", "delete", "Ben", "--yes")).Errors);
        Assert.Equal(0L, await world.ScalarAsync("SELECT count(*) FROM blocks"));
        Assert.Equal(1L, await world.ScalarAsync("SELECT count(*) FROM mutes"));
        Assert.Equal(1, await database.ChangeRowsAsync(StructureEventsSql.DeleteOlder, [DateTime.UtcNow.AddYears(99), 10L], default));
        await FencesTests.TakeOverAsync(database);
    }

    private static async Task AddPlantsAsync(NpgsqlDataSource database)
    {
        var incarnation = Guid.NewGuid();
        int[] numbers = [63];
        string[] names = ["fern"];
        await database.ChangeRowsAsync(WorldSettingsSql.SaveServerGame, ["b", Guid.Empty, "Farm", "", numbers[..0], names[..0]], default);
        await database.ChangeRowsAsync(WorldSettingsSql.SaveServerGame, ["a", incarnation, "Farm", "", numbers, names], default);
        await using var connection = await database.OpenConnectionAsync();

        await WorldPlants.AddAsync(connection, 1UL << 63, default);

        var plant = Assert.Single(await PlantCensus.ReadAsync(connection, [("a", incarnation)], default));
        Assert.Equal(("fern", true), (plant.Name, plant.Grows));
    }

    private static async Task ReportAsync(LitteredWorld world)
    {
        var (database, now) = (world.Source, DateTime.UtcNow);
        await using var connection = await database.OpenConnectionAsync();
        await new StoredReport(1, now, 1, 1, 2, "rude").InsertAsync(connection, [new StoredChatLine(now, 2, "fool")], default);

        Assert.Equal([1L], await database.ReadRowsAsync(ReportsSql.CountOfDay, [1L], row => row.GetInt64(0), default));
        var listed = await world.OpsAsync("reports", "--about", "ben");
        Assert.True(listed.Output.Contains("rude", StringComparison.Ordinal), listed.Errors);
        Assert.Contains("fool", (await world.OpsAsync("reports", "0000000000000001")).Output, StringComparison.Ordinal);
        Assert.Equal(1, await database.ChangeRowsAsync(ReportsSql.DeleteOlder, [now.AddYears(1)], default));
    }

    private static async Task DirectAsync(NpgsqlDataSource database)
    {
        var teleports = new TeleportStore(database, Options.Create(new ReturnOptions { Delay = TimeSpan.Zero }));
        await new PlayerListStore(database, PlayerListSql.Blocks).AddAsync(Ada, "ben", default);
        await database.ChangeRowsAsync(MutesSql.Save, [(long)Ben.Value, DateTime.UtcNow.AddYears(1), "spam"], default);
        await teleports.ReturnAsync(Ada, default);
        await teleports.OrderAsync(Ben, null, default);
        await teleports.OrderAsync(Ben, new PlayerPlace(1, 8000, 3), default);

        var tables = new DirectiveTables(database);
        var directives = await tables.ReadAsync(new LoadDirectives([Ada, Ben], [], []), default);
        await tables.FinishAsync(new FinishTeleport(Ada, directives.Teleports.Single(order => order.Player == Ada).Id), default);

        Assert.Equal((Ben, Ben), (directives.Blocked[Ada].Single(), directives.Muted.Single()));
        Assert.Equal(WorldPosition.FromMetres(1, 8000, 3), directives.Teleports.Single(order => order.Player == Ben).Place);
        Assert.Equal(ReturnOutcome.CoolingDown, (await teleports.ReturnAsync(Ada, default)).Outcome);
        Assert.Equal(8000, await teleports.ReadRadiusAsync(default));
        Assert.Equal(["Ben"], await database.ReadRowsAsync(MutesSql.All, [], row => row.GetString(0), default));
    }

    private static async Task MailAsync(LitteredWorld world)
    {
        var (database, both) = (world.Source, new long[] { 1, 2 });
        await world.ScalarAsync(
            "INSERT INTO players (player, epoch, session, inventory, mail_number, updated_at) VALUES (1, 1, 1, '', 2, now())");
        foreach (var (player, number) in ((long, long)[])[(1, 1), (1, 2), (1, 3), (1, 3), (2, 1)])
            await database.ChangeRowsAsync(MailSql.Import, [player, number, $"order-{number}", Nothing(), DateTime.UtcNow], default);

        var request = new LoadDirectives([Ada], [], []) { Deadlines = new(long.MaxValue, 0, default), Subscribed = [(default, 1)] };
        var directives = await new DirectiveTables(database).ReadAsync(request, default);

        Assert.Equal(3ul, Assert.Single(directives.Mail).Number);
        Assert.Equal(2, (await database.ReadRowsAsync(MailSql.PendingItems, [both], row => row[0], default)).Count);
        Assert.Equal(2, await database.ChangeRowsAsync(MailSql.DeleteDelivered, [1L, 9L], default));

        static byte[] Nothing()
        {
            var bytes = new byte[1024];
            var writer = new WireWriter(bytes);
            default(Stock).Write(ref writer);
            return bytes[..writer.Length];
        }
    }

    private static async Task AssertPollsUseIndexesAsync(NpgsqlDataSource database)
    {
        string[] polls =
        [
            MailSql.PendingAmong, PlayerListSql.Friends.OfPlayers, PlayerListSql.Blocks.OfPlayers, MutesSql.MutedAmong,
            TeleportsSql.DueAmong,
        ];
        foreach (var sql in polls)
            Assert.Equal(0, await FullScansAsync(sql));

        // A scan of removal_orders is harmless. A search by id alone shows that scans are recognised.
        Assert.InRange(await FullScansAsync(RemovalsSql.InRegions), 0, 1);
        Assert.Equal(1, await FullScansAsync("SELECT lump FROM region_lumps WHERE lump = ANY($1)"));

        async Task<int> FullScansAsync(string sql)
        {
            var plan = await database.ReadRowsAsync($"EXPLAIN {sql}", [new long[] { 1, 7 }], row => row.GetString(row.FieldCount - 1), default);
            return plan.Count(line => line == "ALL" || line.Contains("FULL SCAN", StringComparison.Ordinal));
        }
    }

    private static async Task RemoveAsync(LitteredWorld world)
    {
        await world.ScalarAsync("INSERT INTO removal_orders VALUES (99, '2001-01-01')");

        Assert.Equal("", (await world.OpsAsync("remove", "--owner", "ben", "--yes", "--wait", "0")).Errors);
        Assert.Equal("", (await world.OpsAsync("remove", "--ownerless", "--near", "-35,7990,5", "--yes", "--wait", "0")).Errors);

        Assert.Equal("", (await world.OpsAsync("remove", "--abandoned", "90d", "--unchanged", "90d", "--yes", "--wait", "0")).Errors);
        Assert.Equal([1ul, 2, 5], await world.OrderedAsync());
        Assert.Equal(3L, await world.ScalarAsync("SELECT count(*) FROM removal_orders"));
    }
}
