using System.Diagnostics;
using System.Globalization;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Npgsql;
using PlanetarySurvival.Bots.Reports;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Crashes;

/// <summary>The whole application with a world of its own, and crowds that play in it.</summary>
internal sealed class RunningMesh : IAsyncDisposable
{
    private static readonly TimeSpan StartMax = TimeSpan.FromMinutes(5);

    private readonly DirectoryInfo _data;
    private DistributedApplication? _application;
    private int _crowds;

    /// <summary>Wraps an application and its data folder. Do not dispose the wrapper of an application that has another owner.</summary>
    public RunningMesh(DirectoryInfo data, DistributedApplication? application = null)
    {
        _data = data;
        _application = application;
    }

    /// <summary>The programs.</summary>
    public DistributedApplication Application => _application ?? throw new InvalidOperationException("The application has not started.");

    /// <summary>Where its world and its logs are.</summary>
    public string Folder => _data.FullName;

    /// <summary>Whether the folder outlives the application, for diagnosing a failure.</summary>
    public bool KeepsFolder { get; set; }

    /// <summary>Starts everything and waits until players can come.</summary>
    /// <param name="servers">Game servers.</param>
    /// <param name="hasDashboard">Whether Aspire's dashboard runs.</param>
    /// <param name="configure">Changes the resources before they start.</param>
    public static async Task<RunningMesh> StartAsync(int servers = 3, bool hasDashboard = false, Action<IResourceCollection>? configure = null)
    {
        var mesh = new RunningMesh(Directory.CreateTempSubdirectory("planetary-play-"));
        try
        {
            using var limit = new CancellationTokenSource(StartMax);
            var builder = await DistributedApplicationTestingBuilder.CreateAsync<Projects.PlanetarySurvival_AppHost>(
                ["--bots", "0", "--servers", Text(servers), "--monitoring=false", "--ports", "free", "--data", mesh._data.FullName],
                (options, _) => options.DisableDashboard = !hasDashboard, limit.Token);
            builder.Services.AddLogging(logging => logging.ClearProviders());
            configure?.Invoke(builder.Resources);
            mesh._application = await builder.BuildAsync(limit.Token);
            await mesh._application.StartAsync(limit.Token);
            await mesh._application.ResourceNotifications.WaitForResourceHealthyAsync("gateway", limit.Token);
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
    /// <param name="network">One of <see cref="Bots.Network.NetworkConditions.ByName"/>.</param>
    /// <param name="seconds">0 for no end.</param>
    /// <param name="more">Further options of the bots.</param>
    public Crowd Begin(int bots, string network, int seconds = 0, params ReadOnlySpan<string> more) =>
        BeginWith(typeof(CrowdReport).Assembly.Location, bots, network, seconds, more);

    /// <summary>The same with the bots' assembly of another build.</summary>
    public Crowd BeginWith(string assembly, int bots, string network, int seconds, params ReadOnlySpan<string> more)
    {
        var report = new FileInfo(Path.Combine(_data.FullName, $"play-{Text(++_crowds)}.json"));
        string[] arguments =
        [
            assembly, "--gateway", Application.GetEndpoint("gateway", "http").ToString(), "--network", network,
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

    /// <summary>The same to a process and its children: a database has one for each connection.</summary>
    public void SignalAll(string resource, string signal)
    {
        var process = ProcessOf(resource);
        foreach (var child in File.ReadAllText($"/proc/{Text(process)}/task/{Text(process)}/children").Split(' ', StringSplitOptions.RemoveEmptyEntries))
            Signal(int.Parse(child, CultureInfo.InvariantCulture), signal);
        Signal(process, signal);
    }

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
        new NpgsqlConnectionStringBuilder(await Application.GetConnectionStringAsync("world")) { ApplicationName = "PostgreSQL only" });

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
        using var gateway = Application.CreateHttpClient("gateway", "http");
        for (var since = Stopwatch.StartNew(); since.Elapsed < patience;)
        {
            using var mesh = JsonDocument.Parse(await gateway.GetStringAsync("/v1/mesh"));
            if (mesh.RootElement.GetProperty("players").GetInt64() >= players)
                return true;

            await Task.Delay(TimeSpan.FromSeconds(1));
        }

        return false;
    }

    /// <summary>Waits until a resource that was killed is missed, started again and healthy.</summary>
    public async Task UntilBackAsync(string resource, TimeSpan patience)
    {
        using var limit = new CancellationTokenSource(patience);
        await Application.ResourceNotifications.WaitForResourceAsync(
            resource, update => update.Snapshot.State?.Text != KnownResourceStates.Running, limit.Token);
        await Application.ResourceNotifications.WaitForResourceHealthyAsync(resource, limit.Token);
    }

    /// <summary>Waits until a resource runs in another process than this one, ready or not.</summary>
    public Task UntilReplacedAsync(string resource, int process, TimeSpan patience) => Application.ResourceNotifications.WaitForResourceAsync(
        resource, update => update.Snapshot.State?.Text == KnownResourceStates.Running && ProcessOf(update) is { } now && now != process).WaitAsync(patience);

    /// <summary>Sends SIGTERM to a service, and waits until its next process is ready.</summary>
    public async Task RestartAsync(string resource, TimeSpan patience)
    {
        await UntilReplacedAsync(resource, Signal(resource, "TERM"), patience);

        // Not Aspire's health status, which is the former process's for a moment.
        using var http = Application.CreateHttpClient(resource, "http");
        for (var since = Stopwatch.StartNew(); !await IsReadyAsync(http); await Task.Delay(100))
        {
            if (since.Elapsed > patience)
                throw new TimeoutException($"{resource} does not become ready.");
        }
    }

    /// <summary>Sends a signal to a process.</summary>
    public static void Signal(int process, string signal)
    {
        using var kill = Process.Start("kill", ["-s", signal, Text(process)]);
        kill.WaitForExit();
        if (kill.ExitCode != 0)
            throw new InvalidOperationException($"Process {process} did not take the signal {signal}.");
    }

    public async ValueTask DisposeAsync()
    {
        if (_application is not null)
        {
            await _application.StopAsync(CancellationToken.None);
            await _application.DisposeAsync();
            await DataFolder.UntilReleasedAsync(Folder);
        }

        if (!KeepsFolder)
            _data.Delete(recursive: true);
    }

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
        Application.ResourceNotifications.TryGetCurrentState(resource, out var state) && ProcessOf(state) is { } id
            ? id
            : throw new InvalidOperationException($"{resource} has no process.");

    private static int? ProcessOf(ResourceEvent state) =>
        state.Snapshot.Properties.FirstOrDefault(property => property.Name == "executable.pid")?.Value is int id and > 0 ? id : null;

    private static string Text(int number) => number.ToString(CultureInfo.InvariantCulture);

    /// <summary>Bots that play.</summary>
    internal sealed class Crowd(Process process, FileInfo report) : IDisposable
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
