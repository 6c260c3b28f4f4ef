using System.Diagnostics;
using System.Globalization;
using System.Runtime.InteropServices;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>The AppHost's whole graph with real processes, on free ports and with a data folder of its own. Benchmarks use it too.</summary>
public class RunningMesh : IAsyncDisposable
{
    private static readonly TimeSpan StartMax = TimeSpan.FromMinutes(5);

    private DistributedApplication? _app;
    private int _crowds;

    public DistributedApplication App => _app ?? throw new InvalidOperationException("The application has not started.");

    /// <summary>The folder with its world and its logs.</summary>
    public string Folder { get; } = Path.Combine(Path.GetTempPath(), $"planetary-{Guid.NewGuid():n}");

    /// <summary>Whether the folder outlives the application, for diagnosing a failure.</summary>
    public bool KeepsFolder { get; set; }

    /// <summary>The number of bots that the AppHost starts.</summary>
    public int Bots { get; init; }

    /// <summary>The number of game servers.</summary>
    public int Servers { get; init; } = 3;

    /// <summary>The connection string of a database that the programs use in place of the AppHost's.</summary>
    public string? Database { get; init; }

    /// <summary>Whether Prometheus and Alertmanager run.</summary>
    public bool Monitoring { get; init; }

    /// <summary>Whether Aspire's dashboard runs and receives the telemetry.</summary>
    public bool Dashboard { get; init; }

    /// <summary>Starts a mesh and waits until players can log in.</summary>
    /// <param name="servers">The number of game servers.</param>
    /// <param name="hasDashboard">Whether Aspire's dashboard runs.</param>
    /// <param name="configure">Changes the resources before they start.</param>
    public static async Task<RunningMesh> StartAsync(int servers = 3, bool hasDashboard = false, Action<IResourceCollection>? configure = null)
    {
        var mesh = new RunningMesh { Servers = servers, Dashboard = hasDashboard };
        try
        {
            using var limit = new CancellationTokenSource(StartMax);
            await mesh.LaunchAsync(builder => configure?.Invoke(builder.Resources), limit.Token);
            await mesh.App.ResourceNotifications.WaitForResourceHealthyAsync("gateway", limit.Token);
            return mesh;
        }
        catch
        {
            await mesh.DisposeAsync();
            throw;
        }
    }

    /// <summary>Lets a crowd in, in a process of its own. It plays for so many seconds, or until it is told to end.</summary>
    /// <param name="bots">How many.</param>
    /// <param name="network">A profile of the bots' <c>--network</c>.</param>
    /// <param name="seconds">0 for no end.</param>
    /// <param name="more">Further options of the bots.</param>
    public Crowd Begin(int bots, string network, int seconds = 0, params ReadOnlySpan<string> more)
    {
        var report = new FileInfo(Path.Combine(Folder, $"play-{Text(++_crowds)}.json"));
        string[] arguments =
        [
            typeof(CrowdReport).Assembly.Location, "--gateway", App.GetEndpoint("gateway", "http").ToString(), "--network", network,
            "--count", Text(bots), "--duration", Text(seconds), "--report", report.FullName, .. more,
        ];
        return new Crowd(Process.Start(new ProcessStartInfo("dotnet", arguments))!, report);
    }

    /// <summary>Sends a signal, such as KILL or STOP, to the process of a resource, and says which process that was.</summary>
    public int Signal(string resource, string signal)
    {
        var process = ProcessOf(resource);
        Signal(process, signal);
        return process;
    }

    /// <summary>Pauses a resource with all its processes, or resumes it.</summary>
    public void Hang(string resource, bool hangs) => ChildProcess.Hang(ProcessOf(resource), hangs);

    /// <summary>The file that the process of a resource runs.</summary>
    public string? ExecutableOf(string resource) => new FileInfo($"/proc/{Text(ProcessOf(resource))}/exe").LinkTarget;

    /// <summary>The memory that the process of a resource takes.</summary>
    public double Megabytes(string resource)
    {
        using var process = Process.GetProcessById(ProcessOf(resource));
        return process.WorkingSet64 / 1048576.0;
    }

    /// <summary>The database of the world.</summary>
    public async Task<NpgsqlDataSource> OpenDatabaseAsync() => NpgsqlDataSource.Create(
        new NpgsqlConnectionStringBuilder(Database ?? await App.GetConnectionStringAsync("world")) { ApplicationName = "PostgreSQL only" });

    /// <summary>Waits until the database has everybody who plays as they were after this call.</summary>
    public async Task UntilSavedAsync(TimeSpan patience)
    {
        await using var database = await OpenDatabaseAsync();
        await using var late = database.CreateCommand("SELECT count(*) FROM players WHERE online_incarnation IS NOT NULL AND updated_at < $1");
        late.Parameters.Add(new NpgsqlParameter<DateTime> { TypedValue = DateTime.UtcNow });
        for (var since = Stopwatch.StartNew(); (long)(await late.ExecuteScalarAsync())! > 0; await Task.Delay(100))
        {
            if (since.Elapsed > patience)
                throw new TimeoutException("The database does not have everybody again.");
        }
    }

    /// <summary>The processor time that the process of a resource has taken since it started.</summary>
    public TimeSpan ProcessorTime(string resource)
    {
        using var process = Process.GetProcessById(ProcessOf(resource));
        return process.TotalProcessorTime;
    }

    /// <summary>The same for each thread that it has now, with the first 15 letters of its name.</summary>
    public List<(string Id, string Name, double Seconds)> Threads(string resource)
    {
        var threads = new List<(string, string, double)>();
        foreach (var thread in Directory.GetDirectories($"/proc/{Text(ProcessOf(resource))}/task"))
        {
            try
            {
                var nanoseconds = long.Parse(File.ReadAllText($"{thread}/schedstat").Split(' ')[0], CultureInfo.InvariantCulture);
                threads.Add((thread, File.ReadAllText($"{thread}/comm").Trim(), nanoseconds / 1e9));
            }
            catch (IOException) when (!Directory.Exists(thread))
            {
                // It has just ended.
            }
        }

        return threads;
    }

    /// <summary>Waits until so many players are in, or for as long as that may take; says whether they are.</summary>
    public async Task<bool> UntilPlayingAsync(int players, TimeSpan patience)
    {
        using var gateway = App.CreateHttpClient("gateway", "http");
        for (var since = Stopwatch.StartNew(); since.Elapsed < patience;)
        {
            using var mesh = JsonDocument.Parse(await gateway.GetStringAsync("/v1/mesh"));
            if (mesh.RootElement.GetProperty("players").GetInt64() >= players)
                return true;

            await Task.Delay(TimeSpan.FromSeconds(1));
        }

        return false;
    }

    /// <summary>The number of players on each game server, as the gateway reports it.</summary>
    public async Task<(string Server, int Players)[]> PlayersByServerAsync()
    {
        using var gateway = App.CreateHttpClient("gateway", "http");
        var servers = JsonElement.Parse(await gateway.GetStringAsync("/v1/mesh")).GetProperty("servers").EnumerateArray();
        return [.. servers.Select(server => (server.GetProperty("name").GetString()!, server.GetProperty("players").GetInt32()))];
    }

    /// <summary>Waits until a resource that was killed is missed, started again and healthy.</summary>
    public async Task UntilBackAsync(string resource, TimeSpan patience)
    {
        using var limit = new CancellationTokenSource(patience);
        await App.ResourceNotifications.WaitForResourceAsync(
            resource, update => update.Snapshot.State?.Text != KnownResourceStates.Running, limit.Token);
        await App.ResourceNotifications.WaitForResourceHealthyAsync(resource, limit.Token);
    }

    /// <summary>Waits until a resource runs in another process than this one, ready or not.</summary>
    public Task UntilReplacedAsync(string resource, int process, TimeSpan patience) => App.ResourceNotifications.WaitForResourceAsync(
        resource, update => update.Snapshot.State?.Text == KnownResourceStates.Running && ProcessOf(update) is { } now && now != process).WaitAsync(patience);

    /// <summary>Sends SIGTERM to a service, and waits until its next process is ready.</summary>
    public async Task RestartAsync(string resource, TimeSpan patience)
    {
        await UntilReplacedAsync(resource, Signal(resource, "TERM"), patience);
        await UntilReadyAsync(resource, patience);
    }

    /// <summary>Asks a service itself. After a restart, Aspire's health status is the former process's for a moment.</summary>
    public async Task UntilReadyAsync(string resource, TimeSpan patience)
    {
        using var http = App.CreateHttpClient(resource, "http");
        for (var since = Stopwatch.StartNew(); !await IsReadyAsync(http); await Task.Delay(100))
        {
            if (since.Elapsed > patience)
                throw new TimeoutException($"{resource} does not become ready.");
        }
    }

    /// <summary>Sends a signal to a process.</summary>
    public static void Signal(int process, string signal)
    {
        using var target = Process.GetProcessById(process);
        var number = signal switch
        {
            "KILL" when !OperatingSystem.IsWindows() => PosixSignal.SIGKILL,
            "TERM" => PosixSignal.SIGTERM,
            "HUP" => PosixSignal.SIGHUP,
            "STOP" => ChildProcess.Halt,
            "CONT" => ChildProcess.Continue,
            _ => throw new ArgumentOutOfRangeException(nameof(signal), signal, "Tests send no such signal."),
        };
        if (!target.Signal(number))
            throw new InvalidOperationException($"Process {process} did not take the signal {signal}.");
    }

    public async ValueTask DisposeAsync()
    {
        GC.SuppressFinalize(this);
        await StopAsync();
        try
        {
            CheckRecords();
        }
        finally
        {
            if (!KeepsFolder && Directory.Exists(Folder))
                Directory.Delete(Folder, recursive: true);
        }
    }

    /// <summary>Starts the processes, without waiting for them to be ready.</summary>
    protected async Task LaunchAsync(Action<IDistributedApplicationTestingBuilder> configure, CancellationToken cancellation)
    {
        var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.PlanetarySurvival_AppHost>(
            ["--bots", Text(Bots), "--servers", Text(Servers), "--ports", "free", "--data", Folder, $"--monitoring={Monitoring}"],
            (options, _) => options.DisableDashboard = !Dashboard, cancellation);
        builder.Services.AddLogging(logging => logging.ClearProviders());
        configure(builder);
        _app = await builder.BuildAsync(cancellation);
        await _app.StartAsync(cancellation);
    }

    protected virtual async Task StopAsync()
    {
        if (_app is null)
            return;

        await _app.StopAsync(CancellationToken.None);
        await _app.DisposeAsync();
        await DataFolder.UntilReleasedAsync(Folder);
    }

    /// <summary>Checks what the stopped mesh has left in its folder.</summary>
    protected virtual void CheckRecords()
    {
    }

    protected static int? ProcessOf(ResourceEvent state) =>
        state.Snapshot.Properties.FirstOrDefault(property => property.Name == "executable.pid")?.Value is int id and > 0 ? id : null;

    private static async Task<bool> IsReadyAsync(HttpClient http)
    {
        try
        {
            using var answer = await http.GetAsync("/ready");
            return answer.IsSuccessStatusCode;
        }
        catch (HttpRequestException)
        {
            return false; // It does not listen yet.
        }
    }

    private int ProcessOf(string resource) =>
        App.ResourceNotifications.TryGetCurrentState(resource, out var state) && ProcessOf(state) is { } id
            ? id
            : throw new InvalidOperationException($"{resource} has no process.");

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Bots that play.</summary>
    public sealed class Crowd(Process process, FileInfo report) : IDisposable
    {
        /// <summary>What they saw, once they have left.</summary>
        public async Task<CrowdReport> ReportAsync()
        {
            await process.WaitForExitAsync();
            return CrowdReport.Load(report);
        }

        /// <summary>Makes them say goodbye.</summary>
        public void End() => Signal(process.Id, "TERM");

        public void Dispose()
        {
            process.Kill();
            process.Dispose();
        }
    }
}
