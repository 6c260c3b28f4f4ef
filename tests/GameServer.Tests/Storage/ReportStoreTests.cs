using PlanetarySurvival.Contracts.Players;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.GameServer.Storage;
using PlanetarySurvival.Simulation.Chat;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests.Storage;

public sealed class ReportStoreTests(WorldDatabase world) : IClassFixture<WorldDatabase>
{
    private const string Hostile = "'); DROP TABLE player_reports; -- 你好";
    private static readonly PlayerId Ben = new(9);

    [Fact]
    public async Task A_report_is_stored_once_with_its_lines_whichever_servers_get_it()
    {
        await using var first = await StartAsync();
        await using var second = await StartAsync();
        var report = Report(reporter: 1, request: ulong.MaxValue);

        var outcomes = await Task.WhenAll(StoreAsync(first, report), StoreAsync(second, report));

        Assert.All(outcomes, all => Assert.Equal([ReportOutcome.Stored], all));
        var stored = Assert.Single(await world.Source.ReadRowsAsync(ReportsSql.ByReporter, [1L], StoredReport.Read, default));
        Assert.Equal((9, Hostile), (stored.Reported, stored.Reason));
        Assert.Equal(
            [new StoredChatLine(DateTime.UnixEpoch.AddSeconds(5), 9, Hostile)],
            await world.Source.ReadRowsAsync(ReportsSql.Lines, [stored.Id], StoredChatLine.Read, default));
    }

    [Fact]
    public async Task The_daily_limit_holds_across_servers_and_a_stored_report_is_still_acknowledged()
    {
        await using var first = await StartAsync("--Reports:PerPlayerPerDay=3");
        await using var second = await StartAsync("--Reports:PerPlayerPerDay=3");
        await StoreAsync(first, Report(reporter: 2, request: 100));

        var outcomes = await Task.WhenAll(
            StoreAsync(first, Report(2, 1), Report(2, 2), Report(2, 3)), StoreAsync(second, Report(2, 4), Report(2, 5), Report(2, 6)));

        Assert.Equal(4, outcomes.SelectMany(all => all).Count(outcome => outcome == ReportOutcome.TooMany));
        Assert.Equal(3, await CountAsync(reporter: 2));
        Assert.Equal([ReportOutcome.Stored], await StoreAsync(second, Report(2, 100)));
        await world.ExecuteAsync("UPDATE player_reports SET at = at - INTERVAL '25 hours' WHERE reporter = 2");
        Assert.Equal([ReportOutcome.Stored], await StoreAsync(second, Report(2, 7)));
    }

    [Fact]
    public async Task An_unknown_player_and_an_outage_are_answered_and_store_nothing()
    {
        await using var server = await StartAsync();
        Assert.Equal([ReportOutcome.UnknownPlayer], await StoreAsync(server, Report(3, 1) with { Report = new(1, new PlayerId(405), "") }));

        await world.ExecuteAsync("ALTER TABLE player_report_lines RENAME TO unavailable");
        var outcomes = await StoreAsync(server, Report(3, 2), Report(3, 3));
        await world.ExecuteAsync("ALTER TABLE unavailable RENAME TO player_report_lines");

        Assert.Equal([ReportOutcome.Unavailable, ReportOutcome.Unavailable], outcomes);
        Assert.Equal(0, await CountAsync(reporter: 3));
        Assert.Equal([ReportOutcome.Stored], await StoreAsync(server, Report(3, 2)));
    }

    [Fact]
    public async Task A_player_who_was_heard_is_reported_with_its_lines_after_it_has_deleted_its_account()
    {
        await using var server = await StartAsync();

        Assert.Equal([ReportOutcome.Stored], await StoreAsync(server, Report(5, 1) with { Report = new(1, new PlayerId(404), "") }));
        Assert.Equal("gone", await world.ScalarAsync<string>("SELECT said FROM player_report_lines WHERE speaker = 404"));
    }

    [Fact]
    public async Task Reports_older_than_the_setting_are_deleted_with_their_lines()
    {
        await world.ExecuteAsync(
            """
            INSERT INTO player_reports SELECT n, 4, n, 9, '', now() - n * INTERVAL '1 hour' FROM generate_series(1, 400) AS n;
            INSERT INTO player_report_lines SELECT id, 0, 4, 'old', at FROM player_reports WHERE reporter = 4
            """);

        await using var server = await StartAsync("--Reports:KeepFor=2d");

        await Wait.UntilAsync(async () => await CountAsync(reporter: 4) == 47, "two days of reports");
        Assert.Equal(47, await world.ScalarAsync<long>("SELECT count(*) FROM player_report_lines WHERE speaker = 4"));
    }

    // The second line is by a player who has been deleted since.
    private static StoreReport Report(ulong reporter, ulong request) => new(
        new PlayerId(reporter), new PlayerReport(request, Ben, Hostile),
        [new(5000, 1, 1, Ben, Hostile), new(6000, 1, 1, new(404), "gone")]);

    private static async Task<List<ReportOutcome>> StoreAsync(TestServer server, params StoreReport[] reports)
    {
        var outcomes = new List<ReportOutcome>();
        Array.ForEach(reports, server.Get<ReportStore>().Request);
        await Wait.UntilAsync(
            () =>
            {
                while (server.Get<ReportStore>().TryTakeEnded(out var ended))
                    outcomes.Add(ended.Outcome);
                return outcomes.Count == reports.Length;
            },
            "the outcomes");
        return outcomes;
    }

    private async Task<TestServer> StartAsync(params string[] settings)
    {
        await world.ExecuteAsync("CREATE TABLE IF NOT EXISTS accounts (player INT8 PRIMARY KEY, name TEXT)");
        await world.ExecuteAsync("INSERT INTO accounts SELECT n, 'name' FROM generate_series(1, 9) AS n ON CONFLICT (player) DO NOTHING");
        var server = await TestServer.StartAsync(ticks: false, database: world.ConnectionString, settings: settings);
        await Wait.UntilAsync(() => server.Get<MigrationGate>().IsOpen, "the tables");
        return server;
    }

    private Task<long> CountAsync(int reporter) =>
        world.ScalarAsync<long>($"SELECT count(*) FROM player_reports WHERE reporter = {reporter}");
}
