using System.Reflection;
using System.Text.Json;
using Npgsql;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Plans;

/// <summary>
/// A migrated database with large tables, on PostgreSQL with its default planner. The statistics are from before the last 3 % of the rows
/// changed, which is too few for autovacuum. Nothing is due, and nothing is old enough to delete, but the statistics say otherwise.
/// </summary>
internal sealed class LargeWorld : IAsyncDisposable
{
    /// <summary>The time, in the unit of <c>due_at</c>.</summary>
    public const long Now = 1_800_000_000_000;

    /// <summary>Rows that are older have been deleted since the statistics.</summary>
    public static readonly DateTime Cutoff = new(2027, 1, 1, 0, 0, 0, DateTimeKind.Utc);

    private const int Rows = 20_000;
    private const long Day = 86_400_000;

    // Dates in no order, of which 3 % are before the cutoff.
    private const string Date = "'2027-01-01 00:00Z'::TIMESTAMPTZ + (n * 7919 % 10000 - 300) * INTERVAL '4 minutes'";
    private const string Id = "md5(n::TEXT)::UUID";

    // Each is a table, and the values of its row number n. A player has a few rows in each.
    private static readonly (string Into, string Values)[] Tables =
    [
        ("accounts (player, name, name_key, password)", "n, 'P' || n, 'p' || n, repeat('x', 100)"),
        ("players (player, epoch, session, inventory, experience, updated_at)", $"n, 1, 1, repeat('x', 100)::BYTEA, n, {Date}"),
        ("friends", $"n / 5 + 1, n * 7919 % {Rows} + 1"),
        ("blocks", $"n / 5 + 1, n * 7919 % {Rows} + 1"),
        ("bans", $"n, {Date}, 'cheats'"),
        ("mutes", $"n, {Date}, 'insults'"),
        ("teleports (player, id, by_operator, due_at, finished_at)", $"n, n, false, {Date}, {Date}"),
        ("identities (provider, issuer, subject, player)", "'steam', '', n::TEXT, n"),
        ("logins (id, player, secret, expires_at)", $"{Id}, n, '', {Date}"),
        ("used_proofs", $"md5(n::TEXT)::BYTEA, {Date}"),
        ("audit_log", $"{Id}, {Date}, 'ops', 'mute', 'insults', CASE WHEN n % 33 > 0 THEN n END"),
        ("player_mail", $"n / 2, n, n::TEXT, '', {Date}"),
        ("player_reports", $"n, n / 2, n, n * 7919 % {Rows}, 'cheats', {Date}"),
        ("player_report_lines", $"n, 0, n * 7919 % {Rows}, 'hello', {Date}"),
        ("authority_transfers", $"n, 1, 1, n / 2, 'a', 'b', 1, true, 1, {Date}"),
        ("structure_events", $"{Id}, n / 2, 1, n, 1, n / 2, n, 32, n, 0, 0, '', {Date}, n % 500 > 0"),
        ("parcels (id, source, recipient, home, cell, due_at, state)",
            $"n, n / 50, n % 3 * 777, n % 2 * 77, n % 2 * 77, {Now - Day / 12} + n * 15485863 % {30 * Day}, repeat('x', 150)::BYTEA"),
        ("parcels (id, source, collected_at)", $"-n, n / 50, {Date}"),
        ("region_chunks", "n / 10, n, 1, ''"),
        ("region_fences (region, epoch, incarnation)", $"n, 1, {Id}"),
        ("region_journals (region, epoch, number, server, journal)", "n, 1, 1, 'a', 0"),
    ];

    // What has happened since the statistics.
    private static readonly string[] Changes =
    [
        $"UPDATE region_lumps SET due_at = due_at + {Day} WHERE due_at <= {Now + 60_000}",
        $"DELETE FROM region_lumps WHERE expires_at <= {Now + 60_000}",
        $"DELETE FROM parcels WHERE due_at <= {Now + 60_000}",
        DeleteOld("parcels", "collected_at"),
        "UPDATE audit_log SET player = 0 WHERE player IS NULL",
        DeleteOld("logins", "expires_at"),
        DeleteOld("used_proofs", "used_at"),
        DeleteOld("audit_log", "at"),
        DeleteOld("player_reports", "at"),
        DeleteOld("authority_transfers", "at"),
        DeleteOld("structure_events", "at"),
    ];

    private readonly NpgsqlDataSource _source;

    // The server is not shared, because an open transaction in any of its databases keeps the index entries of deleted rows alive.
    private readonly PostgresServer _server;

    private LargeWorld(PostgresServer server) => (_server, _source) =
        (server, NpgsqlDataSource.Create($"{server.ConnectionString};Application Name=PostgreSQL only;Command Timeout=0"));

    /// <summary>Cell n holds the bodies from 50 n on. A third are structures with a daily timer, and a third expiring drops.</summary>
    public static async Task<LargeWorld> FillAsync()
    {
        var world = new LargeWorld(await PostgresServer.StartAsync(isDurable: false));
        foreach (var program in (string[])["MeshCoordinator", "Gateway", "GameServer"])
            await new MigrationRun(world._source, program, Migration.ReadAll(Assembly.Load(program))).ApplyAsync(default);

        foreach (var (into, values) in Tables)
            await world.ExecuteAsync($"INSERT INTO {into} SELECT {values} FROM generate_series(1::INT8, {Rows}) AS n");
        await world.ExecuteAsync(
            $"""
            INSERT INTO region_lumps (region, lump, state, built_by, due_at, dropped_by, expires_at)
            SELECT n / 50, n, repeat('x', 150)::BYTEA,
                CASE WHEN n % 3 = 0 THEN (n / 9)::TEXT END, CASE WHEN n % 3 = 0 THEN {Now - Day / 12} + n * 15485863 % {Day} END,
                CASE WHEN n % 3 = 1 THEN n / 9 END, CASE WHEN n % 3 = 1 THEN {Now - Day / 12} + n * 15485863 % {30 * Day} END
            FROM generate_series(1::INT8, {3 * Rows}) AS n ORDER BY md5(n::TEXT);
            INSERT INTO removal_orders (lump, region, ordered_at) SELECT n * 999, n * 999 / 50, '2026-01-01' FROM generate_series(1, 3) AS n
            """);
        await world.ExecuteAsync("ANALYZE");
        foreach (var change in Changes)
            await world.ExecuteAsync(change);
        return world;
    }

    /// <summary>
    /// Runs a statement and takes it back. Returns the pages that it reads, and its plan. The first run is left out: it marks the index
    /// entries of deleted rows as dead.
    /// </summary>
    public async Task<(int Pages, string Plan)> ExplainAsync(string sql, object[] values)
    {
        await using var connection = await _source.OpenConnectionAsync();
        var plan = "";
        for (var run = 0; run < 2; run++)
        {
            await using var transaction = await connection.BeginTransactionAsync();
            await using var command = connection.Command($"EXPLAIN (ANALYZE, BUFFERS, TIMING OFF, FORMAT JSON) {sql}", values);
            plan = (string)(await command.ExecuteScalarAsync())!;
        }

        using var json = JsonDocument.Parse(plan);
        var top = json.RootElement[0].GetProperty("Plan");
        return (Pages(top), string.Join(", ", Scans(top)));

        static int Pages(JsonElement node) =>
            node.GetProperty("Shared Hit Blocks").GetInt32() + node.GetProperty("Shared Read Blocks").GetInt32();

        static IEnumerable<string> Scans(JsonElement node) => node.TryGetProperty("Plans", out var parts)
            ? parts.EnumerateArray().SelectMany(Scans)
            : [$"{node.GetProperty("Node Type")} {Name(node, "Index Name") ?? Name(node, "Relation Name")} ({Pages(node)})"];

        static string? Name(JsonElement node, string property) => node.TryGetProperty(property, out var name) ? name.GetString() : null;
    }

    public async ValueTask DisposeAsync()
    {
        await _source.DisposeAsync();
        await _server.DisposeAsync();
    }

    private static string DeleteOld(string table, string date) => $"DELETE FROM {table} WHERE {date} < '{Cutoff:u}'";

    private async Task ExecuteAsync(string sql)
    {
        await using var command = _source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }
}
