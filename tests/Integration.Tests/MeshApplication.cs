using System.Globalization;
using System.Net.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Hosting.Watching;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests;

/// <summary>A <see cref="RunningMesh"/> for tests. At its end it checks that no secret was logged and that all SQL fits CockroachDB.</summary>
public sealed class MeshApplication : RunningMesh, ITestMesh
{
    private static readonly TimeSpan StartMax = TimeSpan.FromMinutes(10);

    private string? _firstServer;

    /// <summary>From how many players on a region is divided.</summary>
    public int PlayersPerRegionMax { get; init; } = 40;

    /// <summary>Whether it waits for a takeover.</summary>
    public bool IsStandby { get; init; }

    /// <summary>What single programs are told otherwise, as environment variables.</summary>
    public List<(string Program, string Name, string Value)> Settings { get; } = [];

    /// <summary>Whether the services take the branches of Windows and macOS, and are stopped without signals.</summary>
    public bool IsPortable { get; init; }

    /// <summary>The lease for oversubscribed hosts, with long limits for the database; or null for the defaults of both.</summary>
    public TimeSpan? Lease { get; set; } = TimeSpan.FromSeconds(3);

    /// <summary>Saves a quarter of the start, for tests that are not about Raft.</summary>
    public bool HasOneCoordinator { get; init; }

    /// <summary>Whether the browser client's server runs.</summary>
    public bool HasPlay { get; init; } = true;

    /// <summary>Changes the resources before they start.</summary>
    public Action<IDistributedApplicationTestingBuilder>? Customize { get; init; }

    /// <summary>What the programs wrote.</summary>
    public CapturedLogs Logs { get; } = new();

    /// <summary>The processes that run now, by the names of their resources.</summary>
    public IReadOnlyDictionary<string, int> Processes => App.Services.GetRequiredService<DistributedApplicationModel>().Resources
        .Select(resource => (resource.Name, Id: App.ResourceNotifications.TryGetCurrentState(resource.Name, out var state) ? ProcessOf(state) : null))
        .Where(process => process.Id is not null).ToDictionary(process => process.Name, process => process.Id!.Value);

    /// <summary>The names of the coordinators and game servers that run now.</summary>
    public List<string> Members => [.. Processes.Keys.Where(name => char.IsDigit(name[^1]))];

    /// <summary>All ports that its programs listen on.</summary>
    public IReadOnlyList<(string Program, string Name, int Port, bool IsUdp)> Ports =>
        [.. App.Services.GetRequiredService<DistributedApplicationModel>().Resources.SelectMany(resource => resource.Annotations.OfType<EndpointAnnotation>()
            .Select(port => (resource.Name, port.Name, port.AllocatedEndpoint!.Port, port.Protocol == ProtocolType.Udp)))];

    public HttpClient Gateway { get; private set; } = null!;

    public Uri Play => App.GetEndpoint("play", "http");

    public async ValueTask InitializeAsync()
    {
        SystemPart.RequireLinux();
        using var limit = new CancellationTokenSource(StartMax);
        await LaunchAsync(Configure, limit.Token);
        await App.ResourceNotifications.WaitForResourceAsync("gateway", KnownResourceStates.Running, limit.Token);
        Gateway = App.CreateHttpClient("gateway", "http");
        if (Servers == 0 || IsStandby)
            return; // No gateway is ready for players before a server has regions.

        try
        {
            await App.ResourceNotifications.WaitForResourceHealthyAsync("gateway", limit.Token);

            // The server that registers first may get all regions, and keeps them for as long as they are closed.
            await this.UntilAsync(
                mesh => mesh.Leader is not null && Servers == mesh.Servers.Count(server =>
                    server.State == "ready" && (server.Regions > 0 || mesh.Regions.Any(region => region.Closed is not null))),
                $"{Servers} ready servers with regions");
        }
        catch (Exception problem) when (problem is TimeoutException or OperationCanceledException)
        {
            var complaints = Directory.GetFiles(Path.Combine(Folder, "logs")).SelectMany(file => File.ReadLines(file)
                .Where(line => !line.Contains(" info: ", StringComparison.Ordinal) && !line.Contains("Z    at ", StringComparison.Ordinal)).TakeLast(8)
                .Select(line => $"{Path.GetFileName(file)}: {line}"));
            throw new TimeoutException($"The mesh did not start. {problem.Message} Its last complaints:\n{string.Join('\n', complaints)}", problem);
        }
    }

    /// <summary>Stops everything in order and starts it again with the same world, but for what these programs had on their disks.</summary>
    /// <param name="lostDisks">The programs that start with an empty disk.</param>
    /// <param name="firstServer">A game server that must be ready before the others start.</param>
    /// <param name="meanwhile">Happens while nothing runs.</param>
    public async Task RestartAsync(IReadOnlyList<string>? lostDisks = null, string? firstServer = null, Action? meanwhile = null)
    {
        _firstServer = firstServer;
        await StopAsync();
        meanwhile?.Invoke();
        foreach (var program in lostDisks ?? [])
            Directory.Delete(Path.Combine(Folder, "world", program), recursive: true);
        await InitializeAsync();
    }

    /// <summary>The log files of the programs whose names begin so.</summary>
    public IEnumerable<string> LoggedLines(string program) =>
        Directory.GetFiles(Path.Combine(Folder, "logs"), $"{program}*").SelectMany(File.ReadLines);

    /// <summary>A client of the first coordinator, with the mesh secret.</summary>
    public HttpClient CreateCoordinatorClient()
    {
        var client = App.CreateHttpClient("mesh-coordinator-0", "http");
        client.DefaultRequestHeaders.Authorization = new("Bearer", SettingsOf("mesh-coordinator-0")["Mesh__Secret"]);
        return client;
    }

    public async Task<string> DiagnoseAsync() =>
        $"The leader's view of the servers: {(await App.Services.GetRequiredService<CoordinatorCalls>().AskAsync(HttpMethod.Get, "servers", default)).Text}";

    /// <summary>The variables that a program was started with.</summary>
    public Dictionary<string, string> SettingsOf(string program)
    {
        Assert.True(App.ResourceNotifications.TryGetCurrentState(program, out var state), $"There is no resource {program}.");
        return state.Snapshot.EnvironmentVariables.ToDictionary(variable => variable.Name, variable => variable.Value ?? "");
    }

    /// <summary>Waits until a resource is healthy in another process. Aspire shows a dead one as healthy for a moment.</summary>
    public Task UntilHealthyAgainAsync(string resource, int process) => App.ResourceNotifications
        .WaitForResourceAsync(resource, update => update.Snapshot.HealthStatus == HealthStatus.Healthy && ProcessOf(update) is { } id && id != process)
        .WaitAsync(Wait.Limit);

    /// <summary>Runs a command of a resource, as its button in the dashboard does.</summary>
    public async Task CommandAsync(string resource, string command)
    {
        var result = await App.ResourceCommands.ExecuteCommandAsync(resource, command);
        Assert.True(result.Success, result.Message);
    }

    protected override Task StopAsync()
    {
        Gateway?.Dispose();
        return base.StopAsync();
    }

    protected override void CheckRecords()
    {
        AssertKeptSecrets();
        Logs.Dispose();
        var statements = Path.Combine(Folder, "world", "postgres", "log", "statements");
        if (File.Exists(statements))
            StatementLog.AssertFits(statements);
    }

    private void Configure(IDistributedApplicationTestingBuilder builder)
    {
        builder.Services.AddLogging(logging => logging.AddProvider(Logs).AddFilter("PlanetarySurvival", LogLevel.Information));

        var playersPerRegionMax = PlayersPerRegionMax.ToString(CultureInfo.InvariantCulture);
        foreach (var coordinator in builder.Resources.OfType<ProjectResource>().Where(one => one.Name.StartsWith("mesh-coordinator", StringComparison.Ordinal)))
            builder.CreateResourceBuilder(coordinator).WithEnvironment("Planning__PlayersPerRegionMax", playersPerRegionMax);
        foreach (var program in builder.Resources.OfType<ProjectResource>().Where(_ => IsStandby))
            builder.CreateResourceBuilder(program).WithEnvironment("Mesh__Standby", "true");
        var world = builder.CreateResourceBuilder<IResourceWithConnectionString>("world").Resource.ConnectionStringExpression;
        foreach (var program in builder.Resources.OfType<ProjectResource>().Where(_ => Lease is not null))
            builder.CreateResourceBuilder(program).WithEnvironment("ConnectionStrings__world", $"{world};{PostgresServer.Patience}");
        foreach (var program in builder.Resources.OfType<ProjectResource>().Where(_ => Database is not null))
            builder.CreateResourceBuilder(program).WithEnvironment("ConnectionStrings__world", Database);
        foreach (var service in builder.Resources.OfType<ProjectResource>().Where(one => IsPortable && one.Name is not ("bots" or "play")))
            StopRequest.AddTo(builder.CreateResourceBuilder(service).WithEnvironment("PLANETARY_PLATFORM", "portable"), Folder);
        foreach (var server in builder.Resources.OfType<ProjectResource>().Where(one => Lease is not null && one.Name.StartsWith("game-")))
            builder.CreateResourceBuilder(server).WithEnvironment("Mesh__Lease", Lease.ToString());
        builder.CreateResourceBuilder<ProjectResource>("gateway").WithEnvironment("ReturnToSpawn__Delay", "00:00:05");
        foreach (var (program, name, value) in Settings)
            builder.CreateResourceBuilder(builder.Resources.OfType<ProjectResource>().Single(one => one.Name == program)).WithEnvironment(name, value);
        foreach (var postgres in builder.Resources.OfType<ExecutableResource>().Where(one => one.Name == "postgres"))
            builder.CreateResourceBuilder(postgres).WithArgs([.. StatementLog.Arguments, "-c", "logging_collector=on", "-c", "log_filename=statements"]);
        if (_firstServer is { } first)
            StartOthersAfter(builder, first);
        if (HasOneCoordinator)
            KeepOneCoordinator(builder);
        if (!HasPlay)
            builder.CreateResourceBuilder<ProjectResource>("play").WithExplicitStart();
        Customize?.Invoke(builder);
    }

    private static void KeepOneCoordinator(IDistributedApplicationTestingBuilder builder)
    {
        foreach (var other in (int[])[1, 2])
        {
            builder.CreateResourceBuilder<ProjectResource>(MeshMap.CoordinatorName(other)).WithExplicitStart();
            foreach (var program in builder.Resources.OfType<ProjectResource>())
            {
                foreach (var list in (string[])["Raft__Members", "Mesh__Coordinators", "Mesh__CoordinatorHttp"])
                    builder.CreateResourceBuilder(program).WithEnvironment(start => start.EnvironmentVariables.Remove($"{list}__{other}"));
            }
        }
    }

    /// <summary>Unlike <c>WaitFor</c>, this delays only the first start of a server, not its restarts.</summary>
    private static void StartOthersAfter(IDistributedApplicationTestingBuilder builder, string first)
    {
        Task? ready = null;
        foreach (var server in builder.Resources.Where(one => one.Name.StartsWith("game-server-", StringComparison.Ordinal) && one.Name != first))
        {
            builder.Eventing.Subscribe<BeforeResourceStartedEvent>(server, (start, cancellation) =>
                ready ??= start.Services.GetRequiredService<ResourceNotificationService>().WaitForResourceHealthyAsync(first, cancellation));
        }
    }

    /// <summary>Nothing that the programs wrote has a secret or a password in it.</summary>
    private void AssertKeptSecrets()
    {
        var folder = Path.Combine(Folder, "secrets");
        if (!Directory.Exists(folder))
            return;

        string[] secrets = [Walker.Password, .. Directory.GetFiles(folder).Select(file => File.ReadAllText(file).Trim())];
        Assert.True(secrets.Length > 4, "There are secrets to look for.");
        var files = Directory.GetFiles(Path.Combine(Folder, "logs"), "*", SearchOption.AllDirectories);
        Assert.NotEmpty(files);
        foreach (var line in files.SelectMany(File.ReadLines).Concat(Logs.Of("").Select(line => line.Text)))
            Assert.DoesNotContain(secrets, secret => line.Contains(secret, StringComparison.Ordinal));
    }
}
