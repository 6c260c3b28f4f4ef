using Npgsql;
using PlanetarySurvival.Storage;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Monitoring;

/// <summary>The alerts that are about a server's machine, on a mesh so small that the others leave it a whole core.</summary>
[Collection("whole mesh")]
[Trait("Run", "Soak")]
public sealed class StrainTests
{
    /// <summary>What comes here.</summary>
    internal static readonly string[] Alerts = ["BackupOld", "CheckpointLost", "JournalBehind", "ServerBusy", "SnapshotsDropped"];

    private const string Server = "game-server-0";
    private static readonly TimeSpan Moment = TimeSpan.FromSeconds(0.5);

    [Fact]
    public async Task Somebody_is_told_of_a_full_core_a_line_or_a_disk_that_hangs_and_an_old_backup_but_not_before()
    {
        foreach (var program in (string[])["prometheus", "prometheus-alertmanager", "prometheus-node-exporter", "cc"])
            SystemPart.Require(SystemPart.Find(program) is not null, program);
        await using var mesh = await PrepareAsync();
        await mesh.InitializeAsync();
        await using var walker = await Walker.EnterAsync(mesh, "sufferer");
        walker.Behaviour = Walker.AroundThePole;
        using var server = mesh.App.CreateHttpClient(Server, "http");
        using var watch = new Watch(mesh);
        await watch.HurryAlertsAsync();

        await BringAsync("BackupOld", () => ProveBackupAsync(mesh, DateTimeOffset.UtcNow.AddHours(-27)));
        await BringAsync("CheckpointLost", () => LoseCheckpointsAsync(mesh));
        await BringAsync("SnapshotsDropped", () => StallAsync(mesh, "line", Moment));
        await BringAsync("JournalBehind", () => StallAsync(mesh, "disk", 16 * Moment));
        await BringAsync("ServerBusy", () => Parallel.ForAsync(
            0, 500, new ParallelOptions { MaxDegreeOfParallelism = 8 }, async (_, token) => await server.GetByteArrayAsync("/openapi/v1.json", token)));

        async Task BringAsync(string alert, Func<Task> cause)
        {
            await watch.UntilQuietAsync(alert);
            await watch.UntilSeenAsync(cause, [alert]);
        }
    }

    private static async Task<MeshApplication> PrepareAsync()
    {
        var mesh = new MeshApplication { Lease = null, Servers = 1, Monitoring = true };
        await PreloadAsync(mesh, Server, mesh.Folder);
        mesh.Settings.Add((Server, "DOTNET_PROCESSOR_COUNT", "1"));
        return mesh;
    }

    /// <summary>Lets files in a folder stall or break a program's disk; see <c>stall.c</c>.</summary>
    internal static async Task PreloadAsync(MeshApplication mesh, string program, string folder)
    {
        var source = SourceRoot.Find("tests", "Integration.Tests", "Monitoring", "stall.c");
        await ChildProcess.RunAsync(Directory.CreateDirectory(folder).FullName, ["cc", "-shared", "-fPIC", "-o", "stall.so", source]);
        mesh.Settings.Add((program, "LD_PRELOAD", Path.Combine(folder, "stall.so")));
        mesh.Settings.Add((program, "STALLS", folder));
    }

    /// <summary>As <c>ops verify --metrics</c> does.</summary>
    internal static Task ProveBackupAsync(MeshApplication mesh, DateTimeOffset made)
    {
        var file = Path.Combine(mesh.Folder, "world", "node-exporter", "backup.prom");
        File.WriteAllText(file, $"backup_last_success_timestamp_seconds {made.ToUnixTimeSeconds()}\n");
        return Task.Delay(Moment);
    }

    private static async Task LoseCheckpointsAsync(MeshApplication mesh)
    {
        await using var database = NpgsqlDataSource.Create((await mesh.App.GetConnectionStringAsync("world"))!);
        await database.ChangeRowsAsync("UPDATE region_journals SET number = 0 WHERE true", [], default);
        await Task.Delay(4 * Moment);
    }

    private static async Task StallAsync(MeshApplication mesh, string part, TimeSpan time)
    {
        await using (File.Create(Path.Combine(mesh.Folder, part), bufferSize: 1, FileOptions.DeleteOnClose))
            await Task.Delay(time);
        await Task.Delay(Moment);
    }
}
