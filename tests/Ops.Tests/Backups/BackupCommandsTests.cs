using k8s;
using k8s.Models;
using Npgsql;
using PlanetarySurvival.Ops.Backups;

namespace PlanetarySurvival.Ops.Tests.Backups;

/// <summary>The commands on a real PostgreSQL.</summary>
public sealed class BackupCommandsTests(BackedUpWorld world) : IClassFixture<BackedUpWorld>
{
    [Fact]
    public async Task What_is_backed_up_while_the_world_goes_on_is_of_one_moment_and_comes_back()
    {
        var (database, place, copy) = (await world.CreateAsync(), world.NewPlace(), world.NewPlace());
        await FillAsync(database);
        using var end = new CancellationTokenSource();
        var moving = MoveAsync(database, end.Token);

        var backup = await world.OpsAsync("backup", "--database", database, "--to", place, "--to", copy, "--keep-days", "30");
        await end.CancelAsync();
        Assert.True(await moving > 0);
        await BackedUpWorld.ExecuteAsync(database, "DELETE FROM players WHERE player > 10");
        var restored = await world.RestoreAsync(database, copy);

        Assert.Equal((0, ""), (backup.Code, backup.Errors));
        Assert.Equal((0, ""), (restored.Code, restored.Errors));
        Assert.Equal(20_000m, await BackedUpWorld.ScalarAsync<decimal>(database, "SELECT sum(x) FROM players"));
        var former = new NpgsqlConnectionStringBuilder(database)
        {
            Database = (await DatabasesAsync(database)).Single(name => name.Contains("_until_", StringComparison.Ordinal)),
        };
        Assert.Equal(10, await BackedUpWorld.ScalarAsync<long>(former.ConnectionString, "SELECT count(*) FROM players"));
        Assert.EndsWith(".sql.gpg\n", (await world.OpsAsync("backups", "--from", place)).Output);
    }

    [Theory]
    [InlineData(2, "backup-hourly")]
    [InlineData(2, "backup-weekly")]
    [InlineData(1, "backup-before-deployment")]
    [InlineData(2, "backup-daily", "restore-drill", "restore")]
    public async Task The_jobs_of_the_chart_work_with_folders_for_their_buckets(int copies, params string[] jobs)
    {
        var chart = File.ReadAllText(Path.Combine(AppContext.BaseDirectory, "objects.yaml")).Split("\n---\n")
            .Where(one => one.Contains("apiVersion: batch/v1", StringComparison.Ordinal)).SelectMany(one => KubernetesYaml.LoadAllFromString(one))
            .ToDictionary(one => ((IMetadata<V1ObjectMeta>)one).Name(), one => ((one as V1Job)?.Spec ?? ((V1CronJob)one).Spec.JobTemplate.Spec).Template.Spec);
        var (database, buckets) = (await world.CreateAsync(), world.NewPlace());
        foreach (var job in jobs)
        {
            // The hook's name ends with a hash.
            var pod = chart.GetValueOrDefault(job) ?? chart.Single(one => one.Key.StartsWith(job, StringComparison.Ordinal)).Value;
            var arguments = pod.Containers.Concat(pod.InitContainers ?? []).Single(container => container.Name == "ops").Args
                .Select(word => word.StartsWith("--if-file=", StringComparison.Ordinal) ? $"--if-file={Environment.ProcessPath}" : word)
                .Where(word => word is not ("--key-file=/key/backup-key" or "--if-active"))
                .Select(word => word.Replace("s3:/", buckets, StringComparison.Ordinal).Split('?')[0]);

            await BackedUpWorld.UntilUnusedAsync(database);
            var run = await world.OpsAsync([.. arguments, "--database", database]);

            Assert.Equal((0, ""), (run.Code, run.Errors));
        }

        Assert.Equal(copies, Directory.GetFiles(buckets, "*.sql.gpg", SearchOption.AllDirectories).Length);
    }

    [Fact]
    public async Task A_backup_that_depends_on_a_missing_file_needs_neither_key_nor_database()
    {
        var run = await world.OpsAsync("backup", "--to=s3://absent", "--database=Host=127.0.0.1;Port=1", "--if-file=absent");

        Assert.Equal((0, ""), (run.Code, run.Errors));
    }

    [Theory]
    [InlineData("map: Healthy\nactive: Unhealthy", 0)]
    [InlineData("map: Unhealthy\nactive: Healthy", 1)]
    public async Task A_scheduled_backup_is_left_out_only_in_a_standby(string checks, int backups)
    {
        await using var gateway = CannedServer.Json(checks, "503 Service Unavailable");
        var (database, place) = (await world.CreateAsync(), world.NewPlace());

        var run = await world.OpsAsync("backup", "--database", database, "--to", place, "--if-active", "--gateway", gateway.Address);

        Assert.Equal((0, backups), (run.Code, Directory.GetFiles(place).Length));
    }

    [Fact]
    public async Task A_proof_tells_Prometheus_when_the_backup_was_made_and_a_failed_one_leaves_that_as_it_was()
    {
        var (database, place, metrics) = (await world.CreateAsync(), world.NewPlace(), Path.Combine(world.NewPlace(), "backup.prom"));
        await FillAsync(database);
        await world.OpsAsync("backup", "--database", database, "--to", place);
        var backup = Directory.GetFiles(place).Single();
        var databases = await DatabasesAsync(database);

        var verified = await world.OpsAsync("verify", "--database", database, "--from", place, "--metrics", metrics);
        var said = await File.ReadAllTextAsync(metrics, TestContext.Current.CancellationToken);
        var bytes = await File.ReadAllBytesAsync(backup, TestContext.Current.CancellationToken);
        await File.WriteAllBytesAsync(backup, bytes[..^100], TestContext.Current.CancellationToken);
        var torn = await world.OpsAsync("verify", "--database", database, "--from", place, "--metrics", metrics);

        Assert.Equal((0, ""), (verified.Code, verified.Errors));
        var made = BackupPlace.TimeOf(Path.GetFileName(backup))!.Value.ToUnixTimeSeconds();
        Assert.EndsWith($"\nbackup_last_success_timestamp_seconds {made}\n", said);
        Assert.Equal(3, torn.Code);
        Assert.Contains("corrupt", torn.Errors);
        Assert.Equal(said, await File.ReadAllTextAsync(metrics, TestContext.Current.CancellationToken));
        Assert.Equal(databases, await DatabasesAsync(database));
    }

    [Theory]
    [InlineData("DELETE FROM public.players WHERE player = 7")]
    [InlineData("UPDATE public.players SET x = x + 1 WHERE player = 7")]
    public async Task A_row_that_does_not_come_back_as_it_was_is_noticed_and_nothing_is_restored(string loss)
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        await FillAsync(database);
        await world.OpsAsync("backup", "--database", database, "--to", place);
        var (backup, passphrase) = (Directory.GetFiles(place).Single(), await File.ReadAllTextAsync(world.KeyFile, TestContext.Current.CancellationToken));
        using var script = new MemoryStream();
        await SealedFile.ReadAsync(backup, passphrase, script, default);
        var changed = System.Text.Encoding.UTF8.GetString(script.ToArray()).Replace("DO $check$", $"{loss};\nDO $check$", StringComparison.Ordinal);
        await SealedFile.WriteAsync(backup, passphrase, stream => stream.WriteAsync(System.Text.Encoding.UTF8.GetBytes(changed)).AsTask());

        var restored = await world.RestoreAsync(database, place);

        Assert.Equal(3, restored.Code);
        Assert.Contains("Table public.players came back with", restored.Errors);
        Assert.Single(await DatabasesAsync(database));
        Assert.Equal(200, await BackedUpWorld.ScalarAsync<long>(database, "SELECT count(*) FROM players"));
    }

    [Fact]
    public async Task Nobody_is_overrun_who_is_still_connected()
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        await world.OpsAsync("backup", "--database", database, "--to", place);
        await using var server = new NpgsqlConnection(database);
        await server.OpenAsync(TestContext.Current.CancellationToken);

        var refused = await world.OpsAsync("restore", "--database", database, "--from", place);

        Assert.Equal(3, refused.Code);
        Assert.Contains("Stop the mesh first", refused.Errors);
    }

    [Fact]
    public async Task The_backup_of_a_new_world_does_not_hide_those_of_the_lost_one()
    {
        const string Earlier = "20200101T020000Z.sql.gpg";
        var (database, place) = (await world.CreateAsync(), world.NewPlace());
        await BackedUpWorld.ExecuteAsync(database, "INSERT INTO players (player, epoch, session, x, inventory, updated_at) VALUES (1, 1, 1, 0, '', now())");
        await world.OpsAsync("backup", "--database", database, "--to", place);
        File.Move(Directory.GetFiles(place).Single(), Path.Combine(place, Earlier));
        await BackedUpWorld.ExecuteAsync(database, "DELETE FROM players");
        await world.OpsAsync("backup", "--database", database, "--to", place);

        var refused = await world.RestoreAsync(database, place);
        var warned = await world.RestoreAsync(database, place, "--same-world", "false");
        var named = await world.RestoreAsync(database, place, "--same-world", Earlier);

        Assert.Equal((3, 0, 0), (refused.Code, warned.Code, named.Code));
        Assert.Contains(Earlier, refused.Errors);
        Assert.Contains(Earlier, warned.Output);
        Assert.Equal(1, await BackedUpWorld.ScalarAsync<long>(database, "SELECT count(*) FROM players"));
    }

    [Fact]
    public async Task A_place_that_fails_does_not_keep_the_other_from_its_backup()
    {
        var (database, place) = (await world.CreateAsync(), world.NewPlace());

        var backup = await world.OpsAsync("backup", "--database", database, "--to", "/proc/nowhere", "--to", place);

        Assert.Equal(3, backup.Code);
        Assert.Contains("/proc/nowhere: ", backup.Errors);
        Assert.Single(Directory.GetFiles(place));
    }

    [Fact]
    public async Task What_is_missing_is_said()
    {
        var (database, place, empty) = (await world.CreateAsync(), world.NewPlace(), await world.CreateEmptyAsync());

        await AssertAsync(3, "no Planetary Survival tables", "backup", "--database", empty, "--to", place);
        await AssertAsync(3, "does not exist", "backup", "--database", $"{database};Database=nowhere", "--to", place);
        await AssertAsync(2, "127.0.0.1:1", "backup", "--database", "Host=127.0.0.1;Port=1;Database=world;Username=x", "--to", place);
        await AssertAsync(1, "--database or ConnectionStrings__world is invalid", "backup", "--database", "here", "--to", place);
        await AssertAsync(3, "No backup was found", "verify", "--database", database, "--from", place);

        async Task AssertAsync(int code, string said, params string[] args)
        {
            var run = await world.OpsAsync(args);
            Assert.Equal((code, ""), (run.Code, run.Output));
            Assert.Contains(said, run.Errors);
        }
    }

    /// <summary>200 players with 100 each in x, and ground that does not compress.</summary>
    private static Task FillAsync(string database) => BackedUpWorld.ExecuteAsync(
        database,
        """
        INSERT INTO players (player, epoch, session, x, inventory, updated_at) SELECT i, 1, 1, 100, '\x00', now() FROM generate_series(1, 200) AS i;
        INSERT INTO region_chunks (region, chunk, stamp, delta)
            SELECT 1, i, i, (SELECT string_agg(sha512((i * 1000 + k)::text::bytea), '') FROM generate_series(1, 16) AS k) FROM generate_series(1, 3000) AS i
        """);

    /// <summary>Moves from one player to another, so that only their sum stays. Returns how often.</summary>
    private static async Task<int> MoveAsync(string database, CancellationToken end)
    {
        await using var connection = new NpgsqlConnection(database);
        await connection.OpenAsync(CancellationToken.None);
        for (var moves = 0; ; moves++)
        {
            if (end.IsCancellationRequested)
                return moves;

            var (to, from) = (moves % 200 + 1, (moves + 7) % 200 + 1);
            await using var command = new NpgsqlCommand(
                $"UPDATE players SET x = x + CASE WHEN player = {to} THEN 1 ELSE -1 END WHERE player IN ({to}, {from})", connection);
            await command.ExecuteNonQueryAsync(CancellationToken.None);
        }
    }

    /// <summary>The database and what was made beside it.</summary>
    private static async Task<string[]> DatabasesAsync(string database) => await BackedUpWorld.ScalarAsync<string[]>(
        database, "SELECT array_agg(datname::text ORDER BY datname) FROM pg_database WHERE datname LIKE current_database() || '%'");
}
