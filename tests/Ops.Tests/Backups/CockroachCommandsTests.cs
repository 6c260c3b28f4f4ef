using System.Reflection;
using System.Text.RegularExpressions;
using Npgsql;
using PlanetarySurvival.Ops.Backups;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>The commands on a real CockroachDB. Version 19.2 has no backup collections, so BACKUP, RESTORE and SHOW BACKUP are stubs.</summary>
[Trait("Tier", "2")]
public sealed partial class CockroachCommandsTests(CockroachCommandsTests.Cluster cluster) : IClassFixture<CockroachCommandsTests.Cluster>, IAsyncLifetime
{
    private const string Place = "s3://bucket/daily?AUTH=implicit";
    private const string Players =
        "CREATE TABLE players (player INT8 PRIMARY KEY, x FLOAT8, inventory BYTEA); INSERT INTO players VALUES (1, 0.5, 'a'), (2, 1.5, 'b')";

    private readonly string _world = $"world_{Guid.NewGuid():N}";
    private readonly string _key = Path.GetTempFileName();
    private readonly List<string> _backups = [];
    private StatementProxy? _proxy;
    private Func<string, Task> _fillRestored = null!;
    private DateTime _endTime;

    public async ValueTask InitializeAsync()
    {
        await File.WriteAllTextAsync(_key, "a passphrase that is long enough for the world");
        _proxy = new StatementProxy((await cluster.Server.Value).ConnectionString, StubAsync);
        await ExecuteAsync("postgres", $"CREATE DATABASE {_world}");
    }

    public async ValueTask DisposeAsync()
    {
        File.Delete(_key);
        if (_proxy is not null)
            await _proxy.DisposeAsync();
    }

    [Theory]
    [InlineData("SELECT 1", 0, "all integrity checks passed")]
    [InlineData("DELETE FROM players WHERE player = 2", 3, "differs from the database of that time in: \"public\".\"players\"")]
    [InlineData("UPDATE players SET inventory = 'c' WHERE player = 2", 3, "differs")]
    [InlineData("DROP TABLE players", 3, "differs")]
    public async Task Verify_compares_the_content_with_the_database_at_the_time_of_the_backup(string damage, int code, string said)
    {
        await ExecuteAsync(_world, Players);
        await OpsAsync("backup", "--to", Place);
        await ExecuteAsync(_world, "UPDATE players SET x = x + 1 WHERE true");
        _fillRestored = async restored =>
        {
            await ExecuteAsync(restored, Players);
            await ExecuteAsync(restored, damage);
        };

        var verified = await OpsAsync("verify", "--from", Place);

        Assert.Contains(said, verified.Output + verified.Errors);
        Assert.Equal(code, verified.Code);
        Assert.Equal(1L, await ExecuteAsync("postgres", $"SELECT count(*) FROM pg_database WHERE datname LIKE '{_world}%'"));
    }

    [Fact]
    public async Task A_backup_from_before_the_history_of_the_cluster_does_not_pass_as_compared()
    {
        await ExecuteAsync(_world, Players);
        (_endTime, _fillRestored) = (DateTime.UtcNow.AddDays(-2), restored => ExecuteAsync(restored, Players));

        var verified = await OpsAsync("verify", "--from", Place);

        Assert.Equal((3, ""), (verified.Code, verified.Output));
        Assert.Contains("its content was not compared", verified.Errors);
    }

    [Fact]
    public async Task A_full_backup_follows_a_failed_incremental_one_and_both_full_ones_are_listed()
    {
        await OpsAsync("backup", "--incremental", "--to", Place);

        var backup = await OpsAsync("backup", "--incremental", "--to", Place);

        Assert.Equal((0, ""), (backup.Code, backup.Errors));
        Assert.Contains("protected ts verification error", backup.Output);
        Assert.Equal("2026/12/01-020000.00\n2026/12/02-020000.00\n", (await OpsAsync("backups", "--from", Place)).Output);
    }

    [Fact]
    public async Task Expired_backups_are_deleted_from_a_bucket_and_any_other_location_gets_a_warning()
    {
        await using var s3 = new S3Server();
        var place = $"s3://bucket/daily?AWS_ENDPOINT={s3.Address}&AWS_REGION=us-east-1&AWS_ACCESS_KEY_ID=id&AWS_SECRET_ACCESS_KEY=secret";
        var bucket = BackupPlace.Parse(place);
        await RunningTime.RecordAsync($"{(await cluster.Server.Value).ConnectionString};Database={_world}");
        for (var backups = 0; backups < 3; backups++)
            await OpsAsync("backup", "--to", place);
        foreach (var day in (int[])[1, 2])
            await bucket.WriteAsync($"2026/12/0{day}-020000.00/BACKUP_MANIFEST", _key, default);

        var pruned = await OpsAsync("backup", "--keep-days", "0", "--to", place);
        var kept = await OpsAsync("backup", "--keep-days", "0", "--to", "gs://bucket/daily?AUTH=implicit");

        Assert.Equal((0, 0), (pruned.Code, kept.Code));
        Assert.Equal(["2026/12/02-020000.00/BACKUP_MANIFEST"], await bucket.ListFilesAsync(default));
        Assert.Contains("were not deleted", kept.Output);
    }

    [Fact]
    public async Task A_restore_is_refused_while_a_service_is_connected()
    {
        await using var service = new NpgsqlConnection($"{(await cluster.Server.Value).ConnectionString};Database={_world};Pooling=false");
        await service.OpenAsync(TestContext.Current.CancellationToken);
        _fillRestored = restored => ExecuteAsync(restored, Players);

        var refused = await OpsAsync("restore", "--from", Place);

        Assert.Equal(3, refused.Code);
        Assert.Contains("Stop the mesh first", refused.Errors);
    }

    [Fact]
    public async Task Closed_sessions_which_later_versions_list_do_not_count()
    {
        const string Sessions = "(VALUES ('', 'CLOSED'), ('', 'IDLE')) AS sessions (application_name, status)";
        await using var later = new StatementProxy(
            (await cluster.Server.Value).ConnectionString, sql => Task.FromResult(sql.Replace("[SHOW CLUSTER SESSIONS]", Sessions, StringComparison.Ordinal)));

        var refusal = await Assert.ThrowsAsync<CommandException>(
            () => OpenSessions.RefuseAsync(new Database(new NpgsqlConnectionStringBuilder(later.ConnectionString) { Pooling = false }), default));

        Assert.Contains(": 1 connections", refusal.Message);
    }

    [Fact]
    [Trait("Run", "Soak")]
    public async Task The_real_schema_is_verified_and_restored_with_raised_fences_and_the_present_accounts()
    {
        await MigrateAsync(_world);
        await OpsAsync("backup", "--to", Place);
        _fillRestored = async restored =>
        {
            await MigrateAsync(restored);
            await ExecuteAsync(restored, $"UPSERT INTO schema_migration SELECT * FROM {_world}.schema_migration");
        };

        var verified = await OpsAsync("verify", "--from", Place);
        var fill = _fillRestored;
        _fillRestored = async restored =>
        {
            await fill(restored);
            await ExecuteAsync(restored, Decisions.Before);
        };
        await ExecuteAsync(_world, Decisions.Before);
        await using var present =
            NpgsqlDataSource.Create($"{(await cluster.Server.Value).ConnectionString};Database={_world};Pooling=false");
        await Decisions.MakeAsync(present);
        var decided = await Decisions.ReadAsync(present);
        var restored = await OpsAsync("restore", "--from", Place, "--same-world");

        Assert.Equal(decided, await Decisions.ReadAsync(present));
        Assert.Equal((0, "", 0, ""), (verified.Code, verified.Errors, restored.Code, restored.Errors));
        Assert.Equal(16L, await ExecuteAsync(_world, Fences.GenerationSql));

        async Task MigrateAsync(string database)
        {
            await using var source = NpgsqlDataSource.Create($"{(await cluster.Server.Value).ConnectionString};Database={database}");
            foreach (var program in (string[])["MeshCoordinator", "GameServer", "Gateway"])
                await new MigrationRun(source, program, Migration.ReadAll(Assembly.Load(program))).ApplyAsync(default);
        }
    }

    private async Task<string> StubAsync(string sql)
    {
        if (sql.StartsWith("SHOW BACKUPS IN", StringComparison.Ordinal))
            return $"SELECT unnest(ARRAY[{string.Join(',', sql.Contains(ConsistentCut.Marked) ? [] : _backups.ToArray())}]::TEXT[])";
        if (sql.Contains("[SHOW BACKUP FROM", StringComparison.Ordinal))
            return $"SELECT '{_endTime:O}'::TIMESTAMPTZ";
        if (sql.Contains(" INTO LATEST IN ", StringComparison.Ordinal))
            return "SELECT crdb_internal.force_error('XXUUU', 'protected ts verification error')";

        if (sql.StartsWith("BACKUP ", StringComparison.Ordinal))
        {
            _endTime = (DateTime)(await ExecuteAsync("postgres", "SELECT now()"))!;
            _backups.Add($"'/2026/12/0{_backups.Count + 1}-020000.00'");
            return "SELECT 1";
        }

        if (Restore().Match(sql) is not { Success: true, Groups: [_, { Value: var restored }] })
            return sql;

        await ExecuteAsync("postgres", $"CREATE DATABASE {restored}");
        await _fillRestored(restored);
        return "SELECT 1";
    }

    private Task<OpsRun> OpsAsync(params string[] args) => OpsRun.OfAsync(
        (output, errors) => BackupCommands.Create(output, errors, TimeProvider.System),
        [.. args, "--database", $"{_proxy!.ConnectionString};Database={_world}", .. args[0] == "backups" ? [] : (string[])["--key-file", _key]]);

    private async Task<object?> ExecuteAsync(string database, string sql) => await new Database(
        new NpgsqlConnectionStringBuilder((await cluster.Server.Value).ConnectionString) { Database = database, Pooling = false }).ReadAsync(sql, default);

    [GeneratedRegex(@"^RESTORE .* new_db_name = '(\w+)'")]
    private static partial Regex Restore();

    /// <summary>Starts with the first test, which can be skipped if the machine has no CockroachDB.</summary>
    public sealed class Cluster : IAsyncDisposable
    {
        public Lazy<Task<CockroachServer>> Server { get; } = new(CockroachServer.StartAsync);

        public async ValueTask DisposeAsync()
        {
            if (Server is { IsValueCreated: true, Value.IsCompletedSuccessfully: true })
                await (await Server.Value).DisposeAsync();
        }
    }
}
