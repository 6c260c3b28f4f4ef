using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.GameServer.Telemetry;
using PlanetarySurvival.Simulation.Building;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

public sealed class StructureHistoryTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    [Fact]
    public void The_stored_actions_are_the_kinds_of_the_simulation() => Assert.Equal(
        Enum.GetValues<StructureEventKind>().Select(kind => ($"{kind}", (int)kind)), Enum.GetValues<StructureAction>().Select(kind => ($"{kind}", (int)kind)));

    [Fact]
    public async Task An_event_replaces_that_of_the_same_input()
    {
        await using var server = await StartAsync();
        var items = new Inventory();
        items[2] = 640;

        server.Get<StructureHistory>().Add(Event(player: 1, input: 7));
        server.Get<StructureHistory>().Add(Event(player: 1, input: 7) with { Kind = StructureEventKind.Fetched, Items = new Stock(items) });
        await server.StopAsync();

        await using var connection = await world.Source.OpenConnectionAsync();
        var stored = Assert.Single(await new StructureEventSearch(10) { Player = 1 }.RunAsync(connection, default));
        Assert.Equal((StructureAction.Fetched, 9, -1, 32), (stored.Action, stored.Owner, stored.Structure, stored.StructureType));
        Assert.Equal((new PlayerPlace(-34.5, 8000, 2), new PlayerItem(2, 640)), (stored.Place, Assert.Single(stored.Items)));
    }

    [Fact]
    public async Task Events_are_written_after_an_outage()
    {
        await using var server = await StartAsync();
        await world.ExecuteAsync("ALTER TABLE structure_events RENAME TO unavailable");

        for (var input = 0u; input < StorageLimits.StructureEventsBatchMax + 5; input++)
            server.Get<StructureHistory>().Add(Event(player: 2, input));
        await Wait.UntilAsync(() => server.Logs.Of(nameof(StructureHistory)).Count > 0, "the warning");
        await world.ExecuteAsync("ALTER TABLE unavailable RENAME TO structure_events");

        await Wait.UntilAsync(async () => await CountAsync(player: 2) == StorageLimits.StructureEventsBatchMax + 5, "all events");
    }

    [Fact]
    public async Task A_flood_of_pieces_leaves_room_for_a_structure()
    {
        await using var server = await StartAsync();
        await world.ExecuteAsync("ALTER TABLE structure_events RENAME TO unavailable");

        for (var input = 0u; input < StorageLimits.StructureEventsQueuedMax + 2 * StorageLimits.StructureEventsBatchMax; input++)
            server.Get<StructureHistory>().Add(Event(player: 8, input + 1) with { IsOfPiece = true });
        server.Get<StructureHistory>().Add(Event(player: 8, input: 0));
        await world.ExecuteAsync("ALTER TABLE unavailable RENAME TO structure_events");

        await Wait.UntilAsync(async () => await CountAsync(player: 8) > StorageLimits.StructureEventsQueuedMax, "all that was queued");
        Assert.Equal(1, await world.ScalarAsync<long>("SELECT count(*) FROM structure_events WHERE player = 8 AND NOT is_piece"));
    }

    [Fact]
    public async Task Events_beyond_the_queue_are_counted_and_logged()
    {
        await using var server = await TestServer.StartAsync(ticks: false);
        using var http = new HttpClient { BaseAddress = server.Http };

        for (var input = 0u; input < StorageLimits.StructureEventsQueuedMax + 1; input++)
            server.Get<StructureHistory>().Add(Event(player: 3, input));

        await Wait.UntilAsync(
            () => server.Logs.Of(nameof(StructureHistory)).Any(line => line.Text.StartsWith("1 events", StringComparison.Ordinal)), "the log");
        Assert.Matches(@"(?m)^structure_events_lost_total(\{.*\})? [1-9]", await http.GetStringAsync("/metrics"));
    }

    [Fact]
    public async Task Events_older_than_the_setting_are_deleted_although_nothing_happens()
    {
        await world.ExecuteAsync(
            """
            INSERT INTO structure_events SELECT gen_random_uuid(), 4, 1, n, 1, 9, 1, 32, 0, 0, 0, '', now() - n * INTERVAL '1 hour'
            FROM generate_series(1, 600) AS n
            """);

        await using var server = await StartAsync("--History:KeepFor=1d");

        await Wait.UntilAsync(async () => await CountAsync(player: 4) == 23, "a day of events");
    }

    [Fact]
    public async Task Only_a_destruction_is_logged()
    {
        await using var server = await TestServer.StartAsync(ticks: false);

        server.Get<Chronicle>().Add(Event(player: 5, input: 1));
        server.Get<Chronicle>().Add(Event(player: 5, input: 2) with { Kind = StructureEventKind.Destroyed, TypeName = "storage" });

        await Wait.UntilAsync(() => server.Logs.Of(nameof(Chronicle)).Count > 0, "the log");
        Assert.Equal(
            "Player 0000000000000005 destroyed the storage ffffffffffffffff of player 0000000000000009 at (-34.5, 8000, 2) m.",
            Assert.Single(server.Logs.Of(nameof(Chronicle))).Text);
    }

    private async Task<TestServer> StartAsync(params string[] settings)
    {
        PostgresServer.Require();
        var server = await TestServer.StartAsync(ticks: false, database: world.ConnectionString, settings: settings);
        await Wait.UntilAsync(() => server.Get<MigrationGate>().IsOpen, "the tables");
        return server;
    }

    private Task<long> CountAsync(int player) => world.ScalarAsync<long>($"SELECT count(*) FROM structure_events WHERE player = {player}");

    private static StructureEvent Event(ulong player, uint input) => new(
        StructureEventKind.Built, new PlayerId(player), 1, input, new PlayerId(9), ulong.MaxValue, new Item(32), WorldPosition.FromMetres(-34.5, 8000, 2),
        default, DateTimeOffset.UtcNow.ToOffset(TimeSpan.FromHours(9)));
}
