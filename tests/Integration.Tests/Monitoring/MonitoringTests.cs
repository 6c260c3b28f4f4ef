using System.Data;
using System.Net.Sockets;
using Npgsql;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Contracts.Protocol;
using PlanetarySurvival.Contracts.Space;
using PlanetarySurvival.Contracts.Transport;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Monitoring;

/// <summary>What is measured, shown and told of a real mesh, by Prometheus and AlertManager: <c>docs/metrics.md</c> and <c>deploy/monitoring</c>.</summary>
[Collection("whole mesh")]
[Trait("Run", "Soak")]
public sealed class MonitoringTests
{
    // Panels that are empty while all is well.
    private static readonly string[] ForTrouble =
    [
        "Failed calls between services", "Planned changes", "Gossip members missing", "Region ownership changes",
        "Late and skipped ticks", "Failed transactions", "Writes rejected by fencing",
    ];

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(0.5);

    [Fact]
    public async Task Every_panel_shows_what_happens_and_somebody_is_told_of_trouble()
    {
        SystemPart.Require(SystemPart.Find("prometheus") is not null && SystemPart.Find("prometheus-alertmanager") is not null, "Prometheus with AlertManager");
        await using var mesh = Prepare();
        await mesh.InitializeAsync();
        await using var database = NpgsqlDataSource.Create((await mesh.App.GetConnectionStringAsync("world"))!);
        using var watch = new Watch(mesh);
        await watch.HurryAlertsAsync();
        Assert.Contains("ServerDown", await mesh.Gateway.GetStringAsync("/prometheus/api/v1/rules"), StringComparison.Ordinal);
        var began = DateTimeOffset.UtcNow;

        await using var cheat = await EnterCheatAsync(mesh);
        await using (Rush(mesh))
        {
            await watch.UntilSeenAsync(
                () => DisturbAsync(mesh, database), ["BackupMissing", "CertificateExpires", "TransfersFail"],
                Watch.Panels.Select(panel => panel.Title).Except(ForTrouble));
        }

        await watch.UntilSeenAsync(() => HangAsync(mesh, "redis"), ["Degraded"]);
        mesh.Hang("redis", false);

        await watch.UntilSeenAsync(() => StutterAsync(mesh), ["TransfersSlow"]);
        await watch.UntilSeenAsync(() => LimpAsync(mesh, "game-server-1"), ["ServerSlow", "ServersFarApart"], "Late and skipped ticks");

        // It may have been given up for its limping.
        await mesh.UntilAsync(now => now.Servers.Any(server => server is { Name: "game-server-1", State: "ready", Regions: > 0 }), "it has a region");
        await watch.UntilSeenAsync(
            () => HangAsync(mesh, "game-server-1"), ["ServerDown"], "Planned changes", "Gossip members missing", "Region ownership changes");
        await AssertToldAsync(mesh, alert => alert.Annotations["summary"] == "game-server-1 has been unreachable for a minute.");
        mesh.Hang("game-server-1", false);

        // Without its owner and its replica, a region waits for their journals.
        var whole = await mesh.UntilAsync(
            now => now.Servers.All(server => server.State == "ready") && now.Regions.All(region => region is { Open: true, Backup: not null }), "all are back");
        string[] holders = [whole.Regions[0].Owner!, whole.Regions[0].Backup!];
        await watch.UntilSeenAsync(() => Task.WhenAll(holders.Select(server => HangAsync(mesh, server))), ["RegionClosed"]);
        Array.ForEach(holders, server => mesh.Hang(server, false));
        await mesh.UntilAsync(now => now.Regions.All(region => region is { Open: true, Backup: not null }), "all regions are open");

        await watch.UntilSeenAsync(() => HangAsync(mesh, "postgres"), ["DatabaseAway"], "Failed transactions");
        mesh.Hang("postgres", false);

        await watch.UntilSeenAsync(await TakeRegionAsync(mesh, database), ["FenceRefused"], "Writes rejected by fencing");

        // Without one of three coordinators there is an election, without two no leader. They are called on and on, unlike a game server that is given up.
        var first = (await mesh.UntilAsync(now => now.Leader is not null, "a leader")).Leader!;
        mesh.Hang(first, true);
        var second = (await mesh.UntilAsync(now => now.Leader is not null && now.Leader != first, "another leader")).Leader!;
        await watch.UntilSeenAsync(() => HangAsync(mesh, second), ["NoLeader"], "Failed calls between services");
        mesh.Hang(first, false);
        mesh.Hang(second, false);

        await AssertDescribedAsync(watch, hasAll: true);
        watch.Forget("gateway");
        await watch.UntilSeenAsync(() => Task.Delay(Pause), ["MetricsMissing"]);

        var alerts = File.ReadLines(SourceRoot.Find("deploy", "monitoring", "alerts.yml"))
            .Where(line => line.Contains("- alert: ")).Select(line => line.Split(": ")[1]);

        // These need a faulty game, a wrong clock, an old world or a standby cluster. alerts.test.yml tests their rules.
        string[] unprovoked =
        [
            "GameHandlerFails", "GameHandlerOff", "StateIsolated", "ClockWrong", "DatabaseClockWrong", "ApiKeyExpires", "RegionFull",
            "BuildExcluded", "ServerExcluded", "PlannerStuck", "LogLinesDropped", "WorldClockOff", "GameWorkStuck", "GameBacklogFull",
            "ActiveMeshSilent",
        ];

        // These fire or not, depending on this machine's disk. disks.test.yml tests their rules.
        string[] ofDisks = ["DiskFilling", "DiskAlmostFull"];
        Assert.Equal(
            alerts.Except([.. StrainTests.Alerts, .. unprovoked, .. ofDisks]).Order(),
            (await watch.AlertsAsync(began)).Except(ofDisks).Order());
        Assert.Empty(await watch.StillAsync(began));
    }

    /// <summary>The short form, on a running mesh: one alert from the machine and one from the programs, and the metrics that are there by then.</summary>
    internal static async Task AssertWatchedAsync(MeshApplication mesh)
    {
        using var watch = new Watch(mesh);
        await watch.HurryAlertsAsync();
        Assert.Contains("ServerDown", await mesh.Gateway.GetStringAsync("/prometheus/api/v1/rules"), StringComparison.Ordinal);

        await StrainTests.ProveBackupAsync(mesh, DateTimeOffset.UtcNow.AddHours(-27));
        await watch.UntilSeenAsync(() => HangAsync(mesh, "redis"), ["BackupOld", "Degraded"]);
        await AssertToldAsync(mesh, alert => alert.Labels["alertname"] == "Degraded");
        mesh.Hang("redis", false);

        await AssertDescribedAsync(watch, hasAll: false);
    }

    /// <summary>Its servers have hardly room for its players, and its certificate ends tomorrow.</summary>
    private static MeshApplication Prepare()
    {
        var mesh = new MeshApplication { Lease = null, Bots = 14, Monitoring = true };
        var folder = Directory.CreateDirectory(mesh.Folder).FullName;
        var (certificate, key) = (Path.Combine(folder, "tls.crt"), Path.Combine(folder, "tls.key"));
        var pair = CertificatePair.Make("localhost");
        File.WriteAllText(certificate, pair.Certificate);
        File.WriteAllText(key, pair.Key);
        mesh.Settings.Add(("gateway", "Gateway__CertificateFile", certificate));
        mesh.Settings.Add(("gateway", "Gateway__KeyFile", key));
        for (var server = 0; server < mesh.Servers; server++)
        {
            mesh.Settings.Add(($"game-server-{server}", "Simulation__PlayersPerServerMax", "7"));
            mesh.Settings.Add(($"game-server-{server}", "Simulation__ReservedSeats", "0"));
        }

        // The test hangs the same servers again and again, and needs them back each time.
        for (var coordinator = 0; coordinator < 3; coordinator++)
            mesh.Settings.Add(($"mesh-coordinator-{coordinator}", "Planning__ExcludeServers", "false"));
        return mesh;
    }

    /// <summary>A player who makes twice as many inputs as there is time for.</summary>
    private static async Task<Walker> EnterCheatAsync(MeshApplication mesh)
    {
        // The gateway hashes the passwords of those who are before it first.
        await mesh.UntilAsync(now => now.Players >= 5, "players");
        var cheat = await Walker.EnterAsync(mesh, "cheat");
        cheat.Behaviour = client =>
        {
            client.Step(Walker.AroundThePole(client));
            return Walker.AroundThePole(client);
        };
        return cheat;
    }

    /// <summary>More players than there is room for, who do nothing but cross borders: some are turned away, however the others are spread.</summary>
    private static ChildProcess Rush(MeshApplication mesh) => ChildProcess.Start(
        mesh.Folder,
        [
            "dotnet", typeof(CrowdReport).Assembly.Location, $"--gateway={mesh.Gateway.BaseAddress}", "--count=8", "--prefix=rush", "--behaviours=cross",
            "--loss=2",
        ]);

    /// <summary>What bots do not do by themselves.</summary>
    private static async Task DisturbAsync(MeshApplication mesh, NpgsqlDataSource database)
    {
        await mesh.Gateway.GetStringAsync("/v1/leaderboard");
        await KnockAsync(mesh);
        await DelaySavesAsync(database);
    }

    /// <summary>A client that was never updated wants to come in, and then says what nobody understands.</summary>
    private static async Task KnockAsync(MeshApplication mesh)
    {
        var request = new byte[ConnectRequest.Size];
        new ConnectRequest(version: 0, ConnectReason.Join, connection: 1, Guid.NewGuid(), cookie: default, ticket: []).Write(request, default);
        using var client = new UdpClient();
        client.Connect("127.0.0.1", mesh.Ports.Single(port => port is { Program: "game-server-0", Name: "game" }).Port);
        await client.SendAsync(request);
        await client.SendAsync(new byte[100]);
    }

    /// <summary>Whoever saves a player meanwhile has to do it again.</summary>
    private static async Task DelaySavesAsync(NpgsqlDataSource database)
    {
        await using var connection = await database.OpenConnectionAsync();
        await using var transaction = await connection.BeginTransactionAsync(IsolationLevel.Serializable);
        await using var touch = new NpgsqlCommand("UPDATE players SET updated_at = now()", connection);
        try
        {
            await touch.ExecuteNonQueryAsync();
            await Task.Delay(Pause);
            await transaction.CommitAsync();
        }
        catch (PostgresException problem) when (problem.IsTransient)
        {
            // This time the other one was first.
        }
    }

    /// <summary>In the database, a region with players is somebody else's by now. Its owner finds out when it saves them.</summary>
    private static async Task<Func<Task>> TakeRegionAsync(MeshApplication mesh, NpgsqlDataSource database)
    {
        var region = (await mesh.UntilAsync(now => now.Regions.Any(region => region.Players > 0), "players")).Regions.MaxBy(region => region.Players)!;
        Assert.True(RegionId.TryParse(region.Id, out var id));
        return async () =>
        {
            await using var take = database.CreateCommand("UPDATE region_fences SET incarnation = $3 WHERE region = $1 AND epoch = $2");
            take.Parameters.Add(new NpgsqlParameter<long> { TypedValue = (long)id.Packed });
            take.Parameters.Add(new NpgsqlParameter<long> { TypedValue = region.Epoch });
            take.Parameters.Add(new NpgsqlParameter<Guid> { TypedValue = Guid.Empty });
            await take.ExecuteNonQueryAsync();
        };
    }

    private static Task HangAsync(MeshApplication mesh, string program)
    {
        mesh.Hang(program, true);
        return Task.Delay(Pause);
    }

    private static async Task LimpAsync(MeshApplication mesh, string program)
    {
        mesh.Hang(program, true);
        await Task.Delay(3 * Pause);
        mesh.Hang(program, false);
        await Task.Delay(Pause / 2);
    }

    /// <summary>Pauses all servers briefly in turn. One that alone is slow would be emptied, and get no transfers (rule F7).</summary>
    private static async Task StutterAsync(MeshApplication mesh)
    {
        for (var server = 0; server < mesh.Servers; server++)
        {
            mesh.Hang($"game-server-{server}", true);
            await Task.Delay(Pause * 0.6);
            mesh.Hang($"game-server-{server}", false);
        }
    }

    private static async Task AssertToldAsync(MeshApplication mesh, Func<Alert, bool> isWanted)
    {
        using var alertManager = mesh.App.CreateHttpClient("alertmanager", "http");
        await Wait.UntilAsync(async () => (await alertManager.GetFromJsonAsync<Alert[]>("/api/v2/alerts"))!.Any(isWanted), "Alertmanager has the alert");
    }

    /// <summary><c>docs/metrics.md</c> has every metric as the programs have it, and no other; alerts ask for nothing else.</summary>
    private static async Task AssertDescribedAsync(Watch watch, bool hasAll)
    {
        var described = await watch.DescribedAsync();
        var labels = await watch.LabelsAsync();
        var rows = MetricRow.ReadAll();
        string[] ofOldWorlds = ["expired_entities_total", "expired_items_total", "region_contents", "gateway_api_key_seconds_left"];
        Assert.Equal(
            rows.Select(row => row.Name).Where(name => (hasAll && !ofOldWorlds.Contains(name)) || described.Contains(name)).Order(),
            described.Select(metric => metric.Key).Order());
        Assert.All(rows, row =>
        {
            Assert.All(described[row.Name], metric =>
            {
                Assert.Equal((row.Type, row.IsOfPlatform ? metric.Help : row.Text), (metric.Type, metric.Help));
                Assert.Contains(metric.Job, row.Jobs);
            });
            Assert.Subset(
                row.Labels.Concat(["__name__", "instance", "job", "le"]).ToHashSet(), row.Series.SelectMany(name => labels[name]).ToHashSet());
        });
        string[] ofOthers =
        [
            "up", "backup_last_success_timestamp_seconds", "data_volume_headroom_ratio", "data_volume_days_left", "data_volume_hours_left",
        ];
        Assert.Empty((await watch.AskedForAsync()).Except(rows.SelectMany(row => row.Series)).Except(ofOthers));
    }

    private sealed record Alert(Dictionary<string, string> Labels, Dictionary<string, string> Annotations);
}
