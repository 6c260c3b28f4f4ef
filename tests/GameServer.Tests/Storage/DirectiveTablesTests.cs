using Npgsql;
using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Directing;
using PlanetarySurvival.Simulation.Entities;
using PlanetarySurvival.Simulation.Messaging;
using PlanetarySurvival.Simulation.Regions;
using PlanetarySurvival.Simulation.Transfers;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;
using PlanetarySurvival.World.Bodies;

namespace PlanetarySurvival.GameServer.Tests.Storage;

/// <summary>The poll for directives, on the tables that the gateway's migrations create.</summary>
public sealed class DirectiveTablesTests
{
    private static readonly PlayerId Ada = new(1);
    private static readonly PlayerId Ben = new(2);
    private static readonly PlayerId Cy = new(3);
    private static readonly PlayerId Di = new(4);

    [Fact]
    public async Task A_poll_has_the_lists_and_mutes_of_the_players_that_it_names()
    {
        await using var database = await CreateAsync();
        await ExecuteAsync(
            database,
            """
            INSERT INTO friends VALUES (1, 2), (1, 3), (2, 1); INSERT INTO blocks VALUES (2, 1), (2, 4), (1, 2);
            INSERT INTO mutes VALUES (1, '2099-01-01', 'elsewhere'), (2, '2099-01-01', 'in force'), (3, '2001-01-01', 'over')
            """);

        var directives = await new DirectiveTables(database).ReadAsync(new LoadDirectives([Ben, Cy], [Ada, Di], []), default);

        Assert.Equal([Ben, Cy], Assert.Single(directives.Friends, list => list.Key == Ada).Order());
        Assert.Equal([Ada, Di], directives.Blocked[Ben].Order());
        Assert.Equal((1, 1), (directives.Friends.Count, directives.Blocked.Count));
        Assert.Equal([Ben], directives.Muted);
    }

    [Fact]
    public async Task A_poll_has_the_cells_that_are_due_and_the_rows_that_players_subscribe_to()
    {
        await using var database = await CreateAsync(isOpened: false);
        var migrations = Migration.ReadAll(typeof(PlayerTable).Assembly);
        await new MigrationRun(database, "GameServer", [.. migrations.Where(one => one.Number < 18)]).ApplyAsync(default);
        var old = Row(new PendingMessage(Post(1)).ToEntity());
        var drop = Row(EntityRecord.AtRest(new BodyId(2), Material.Stone, 4, Place(2)));
        foreach (var row in new[] { old, drop })
            await database.ChangeRowsAsync(
                "INSERT INTO region_lumps VALUES ($1, $2, $3)", [(long)row.Cell.Packed, (long)row.Id, row.State!], default);
        await new MigrationRun(database, "GameServer", migrations).ApplyAsync(default);
        EntitySave[] timers = [.. Enumerable.Range(3, 3).Select(id => Row(new GameTimer(Post(id), 1000 * id).ToEntity()))];
        await using var batch = database.CreateBatch();
        RegionTable.AddTo(batch, new SaveRegion(RegionId.At(Place(3)), 1, 1, []) { Entities = timers });
        await batch.ExecuteNonQueryAsync();
        var request = new LoadDirectives([], [], [])
        {
            Deadlines = new(4000, 0, default),
            Subscribed = [(drop.Cell, drop.Id), (old.Cell, 77)],
        };

        var first = await new DirectiveTables(database).ReadAsync(request, default);
        var next = await new DirectiveTables(database).ReadAsync(request with { Deadlines = new(4000, 0, timers[0].Cell) }, default);

        Assert.Equal([old.Cell, timers[0].Cell, timers[1].Cell], first.DueCells);
        Assert.Equal([timers[1].Cell], next.DueCells);
        Assert.Equal(drop.State, Assert.Single(first.Copies).State);

        static WorldPosition Place(int id) => WorldPosition.FromMetres(600 * id, 8000, 10);

        static Message Post(int id) => new(new BodyId((ulong)id), MessagePurpose.Posted, 1, Ada, Ben, 9999) { Place = Place(id) };

        static EntitySave Row(EntityRecord entity)
        {
            var bytes = new byte[entity.SizeBound()];
            var writer = new WireWriter(bytes);
            entity.Write(ref writer);
            return new EntitySave(entity.Body.Id.Value, bytes[..writer.Length], RegionId.At(entity.Body.Place, RegionId.LevelMax));
        }
    }

    [Fact]
    public async Task A_teleport_is_read_from_when_it_is_due_until_it_is_finished_by_its_own_id()
    {
        await using var database = await CreateAsync();
        await ExecuteAsync(
            database,
            """
            INSERT INTO teleports (player, id, x, y, z, by_operator, due_at) VALUES
                (1, 11, -34.5, 8000, 2, true, now()), (2, 12, NULL, NULL, NULL, false, now()), (3, 13, NULL, NULL, NULL, false, '2099-01-01')
            """);
        var tables = new DirectiveTables(database);
        var request = new LoadDirectives([Ada, Ben, Cy], [], []);

        var due = await tables.ReadAsync(request, default);
        await tables.FinishAsync(new FinishTeleport(Ada, 11), default);
        await tables.FinishAsync(new FinishTeleport(Ben, 11), default);
        var left = await tables.ReadAsync(request, default);

        var own = new TeleportOrder(Ben, 12, null) { IsByPlayer = true };
        Assert.Equal([new(Ada, 11, WorldPosition.FromMetres(-34.5, 8000, 2)), own], due.Teleports.OrderBy(order => order.Id));
        Assert.Equal([own], left.Teleports);

        await tables.FinishAsync(new FinishTeleport(Ben, 12) { IsRefused = true }, default);
        Assert.Empty(await database.ReadRowsAsync(TeleportsSql.Latest, [2L], StoredTeleport.Read, default));
    }

    [Fact]
    public async Task Friends_are_read_before_the_gateway_has_migrated_and_the_rest_afterwards()
    {
        await using var database = await CreateAsync(gatewayMigrations: SchemaStep.BlocksMutesAndTeleports.Number - 1);
        await ExecuteAsync(database, "INSERT INTO friends VALUES (1, 2)");
        var tables = new DirectiveTables(database);
        var request = new LoadDirectives([Ada], [Ada], []);

        var before = await tables.ReadAsync(request, default);
        await MigrateGatewayAsync(database, int.MaxValue);
        await ExecuteAsync(database, "INSERT INTO blocks VALUES (1, 3)");
        var after = await tables.ReadAsync(request, default);

        Assert.Equal([Ben], before.Friends[Ada]);
        Assert.Equal([Cy], after.Blocked[Ada]);
    }

    [Fact]
    public async Task A_server_polls_and_finishes_teleports_while_the_tables_of_checkpoints_are_locked()
    {
        var address = await SharedPostgres.CreateDatabaseAsync();
        await using var database = await CreateAsync(address: $"{address};Application Name=PostgreSQL only");
        await ExecuteAsync(database, "INSERT INTO teleports (player, id, by_operator, due_at) VALUES (1, 11, true, now())");
        await using var server = await TestServer.StartAsync(ticks: false, database: address);
        await Wait.UntilAsync(() => server.Get<MigrationGate>().IsOpen, "the tables");
        await using var holder = await database.OpenConnectionAsync();
        await using var transaction = await holder.BeginTransactionAsync();
        await using var locking = new NpgsqlCommand("LOCK TABLE players, region_lumps, region_journals IN EXCLUSIVE MODE", holder);
        await locking.ExecuteNonQueryAsync();
        var store = server.Get<PlayerStore>();

        store.Request(new LoadDirectives([Ada], [Ada], [new RegionId(0, 0, 3, 0)]));
        await Wait.UntilAsync(() => store.Answers == 1, "the answer");
        Assert.True(store.Works);

        store.Request(new FinishTeleport(Ada, 11));
        await using var finished = database.CreateCommand("SELECT count(finished_at) FROM teleports");
        await Wait.UntilAsync(async () => await finished.ExecuteScalarAsync() is 1L, "the order is finished");
    }

    [Fact]
    public async Task A_poll_is_answered_without_a_database()
    {
        await using var server = await TestServer.StartAsync(ticks: false);

        server.Get<PlayerStore>().Request(new LoadDirectives([Ada], [Ada], []));

        await Wait.UntilAsync(() => server.Get<PlayerStore>().Answers == 1, "the answer");
    }

    [Fact]
    public async Task The_poll_reads_only_waiting_mail_and_a_rewrite_brings_back_its_keys()
    {
        await using var database =
            await CreateAsync(address: $"{await SharedPostgres.CreateDatabaseAsync()};Application Name=PostgreSQL only");
        await ExecuteAsync(
            database,
            """
            INSERT INTO players (player, epoch, session, inventory, updated_at, mail_number) VALUES (1, 1, 1, '', now(), 4998);
            INSERT INTO player_mail SELECT p, i, i, '', now() FROM generate_series(1, 4) AS p, generate_series(1, 5000) AS i; ANALYZE
            """);
        var tables = new DirectiveTables(database);

        var mail = (await tables.ReadAsync(new LoadDirectives([Ada], [], []), default)).Mail;
        var plan = await database.ReadRowsAsync($"EXPLAIN ANALYZE {MailSql.PendingAmong}", [new[] { 1L }], row => $"{row[0]}", default);
        await ExecuteAsync(database, "DELETE FROM player_mail WHERE number > 4998");
        await tables.RewriteMailAsync(new SaveRegion(default, 1, 1, [default(PlayerSave) with { Player = Ada }]), default);

        Assert.Equal([4999ul, 5000], mail.Select(one => one.Number));
        Assert.Matches(@"Index Scan .* on player_mail .*actual .* rows=2\b.*\n.*Index Cond: .*number >", string.Join('\n', plan));
        Assert.Single(await database.ReadRowsAsync(MailSql.Find, [1L, "5000"], _ => true, default));
    }

    private static async Task<NpgsqlDataSource> CreateAsync(
        int gatewayMigrations = int.MaxValue, string? address = null, bool isOpened = true)
    {
        var database = NpgsqlDataSource.Create(address ?? await SharedPostgres.CreateDatabaseAsync());
        await MigrateGatewayAsync(database, gatewayMigrations);
        if (isOpened)
            await new MigrationRun(database, "GameServer", Migration.ReadAll(typeof(PlayerTable).Assembly)).ApplyAsync(default);
        await ExecuteAsync(database, "INSERT INTO accounts (player, name, name_key, password) SELECT i, i, i, '' FROM generate_series(1, 4) AS i");
        return database;
    }

    private static Task MigrateGatewayAsync(NpgsqlDataSource database, int count) =>
        new MigrationRun(database, "Gateway", [.. Migration.ReadAll(typeof(DirectiveTablesTests).Assembly).Take(count)]).ApplyAsync(default);

    private static async Task ExecuteAsync(NpgsqlDataSource database, string sql)
    {
        await using var command = database.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }
}
