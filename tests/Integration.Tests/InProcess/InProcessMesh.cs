using System.Collections.Concurrent;
using System.Text.Json;
using Google.Protobuf;
using Grpc.Core;
using Npgsql;
using PlanetarySurvival.Game;
using PlanetarySurvival.Integration.Tests.Crashes;
using PlanetarySurvival.Ops;
using PlanetarySurvival.Samples;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.Integration.Tests.InProcess;

/// <summary>
/// A gateway, coordinators and game servers in the test's process, on real sockets and with a real database and Redis. It starts in seconds,
/// so each test has its own. At its end it checks that no secret was logged.
/// </summary>
internal sealed class InProcessMesh : ITestMesh, IAsyncDisposable
{
    private const string MeshSecret = "the mesh secret of a test";
    private const string TicketSecret = "the ticket secret of a test";
    private const string AccountKeys = "a key that seals the passwords of a test";

    private readonly ConcurrentQueue<string> _lines = new();
    private readonly Dictionary<string, string> _settings = [];
    private readonly CoordinatorPart[] _coordinators;
    private readonly GameServerPart[] _servers;
    private readonly GatewayPart _gateway = new();
    private readonly string _database;
    private readonly RedisServer _redis;
    private ChildProcess? _play;

    private InProcessMesh(int servers, int coordinators, GameDefinition game, string database, RedisServer redis)
    {
        _coordinators = [.. Enumerable.Range(0, coordinators).Select(index => new CoordinatorPart(index))];
        _servers = [.. Enumerable.Range(0, servers).Select(index => new GameServerPart(index, game))];
        _database = database;
        _redis = redis;
        Gateway = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{_gateway.Ports["Http"]}"), Timeout = Wait.Limit };
    }

    public HttpClient Gateway { get; }

    public Uri Play { get; } = new($"http://localhost:{FreePorts.Next()}");

    public string Folder { get; } = Directory.CreateTempSubdirectory("planetary-in-process-").FullName;

    public int Servers => _servers.Length;

    public IEnumerable<MeshPart> Parts => [.. _coordinators, .. _servers, _gateway];

    public MeshPart this[string name] => Parts.Single(part => part.Name == name);

    /// <summary>Starts a mesh and waits until it has settled. Skips the test on a machine without PostgreSQL or Redis.</summary>
    /// <param name="servers">The number of game servers.</param>
    /// <param name="coordinators">The number of coordinators.</param>
    /// <param name="hasPlay">Whether the browser client's server runs. It is a client of the mesh, and has a process of its own.</param>
    /// <param name="game">The survival game by default.</param>
    /// <param name="database">A connection string; by default, that of a new database in the shared PostgreSQL.</param>
    public static async Task<InProcessMesh> StartAsync(
        int servers = 2, int coordinators = 1, bool hasPlay = false, GameDefinition? game = null, string? database = null)
    {
        var mesh = new InProcessMesh(
            servers, coordinators, game ?? GameDefinition.Of<Survival>(), database ?? await SharedPostgres.CreateDatabaseAsync(),
            await RedisServer.StartAsync());
        try
        {
            mesh.Configure();
            await Task.WhenAll(mesh.StartAllAsync(), hasPlay ? mesh.StartPlayAsync() : Task.CompletedTask);
            return mesh;
        }
        catch
        {
            await mesh.DisposeAsync();
            throw;
        }
    }

    /// <summary>Starts services that were killed. It does not wait until they are ready.</summary>
    public Task StartAsync(params IEnumerable<string> names) =>
        Task.WhenAll(names.Select(name => Task.Run(() => this[name].StartAsync(_settings, Folder, _lines.Enqueue))));

    /// <summary>Ends services at once, and reports the exits of game servers to the coordinators as the AppHost does.</summary>
    public async Task KillAsync(params IEnumerable<string> names)
    {
        MeshPart[] parts = [.. names.Select(name => this[name])];
        await Task.WhenAll(parts.Select(part => part.KillAsync()));
        foreach (var server in parts.OfType<GameServerPart>())
            await Wait.UntilAsync(() => TryReportExitAsync(server), $"a leader accepts the exit of {server.Name}");
    }

    /// <summary>Stops all services in the AppHost's order, and starts them again with the same database.</summary>
    public async Task RestartAsync(bool losesDisks = false)
    {
        foreach (var stage in (MeshPart[][])[[_gateway], _servers, _coordinators])
            await Task.WhenAll(stage.Select(part => part.StopAsync()));
        foreach (var part in Parts.Where(part => losesDisks && part != _gateway))
            Directory.Delete(Path.Combine(Folder, part.Name), recursive: true);
        await StartAllAsync();
    }

    /// <summary>From its return on, regions stay where they are unless a server fails. The first coordinator must lead.</summary>
    public async Task PauseBalancingAsync()
    {
        await this.OpsAsync("balancing", "pause");
        using var coordinator = CreateHttpClient(_coordinators[0].Name);
        await MeshMap.UntilAsync([coordinator], map => map.IsSettled, Wait.Limit);
    }

    public Task UntilReadyAsync() => Wait.UntilAsync(() => Probe.IsReadyAsync(Gateway, "/ready"), "the gateway is ready");

    /// <summary>A client of one service's HTTP port, with the mesh secret.</summary>
    public HttpClient CreateHttpClient(string name) => new()
    {
        BaseAddress = new Uri($"http://127.0.0.1:{this[name].Ports["Http"]}"),
        DefaultRequestHeaders = { Authorization = new("Bearer", MeshSecret) },
        Timeout = Wait.Limit,
    };

    public Task<NpgsqlDataSource> OpenDatabaseAsync() => Task.FromResult(NpgsqlDataSource.Create($"{_database};Application Name=PostgreSQL only"));

    public Task<string> DiagnoseAsync() => Task.FromResult($"The mesh's last log lines, newest first:\n{string.Join('\n', _lines.Reverse().Take(60))}");

    public async ValueTask DisposeAsync()
    {
        await using var redis = _redis;
        if (_play is not null)
            await _play.DisposeAsync();
        await Task.WhenAll(Parts.Select(part => part.KillAsync()));
        Gateway.Dispose();
        Directory.Delete(Folder, recursive: true);
        foreach (var secret in (string[])[MeshSecret, TicketSecret, AccountKeys, Walker.Password])
            Assert.DoesNotContain(_lines.Append(_play?.Output ?? ""), line => line.Contains(secret, StringComparison.Ordinal));
    }

    // A service ignores the settings of the others.
    private void Configure()
    {
        _settings["Mesh__Secret"] = MeshSecret;
        _settings["Tickets__Secret"] = TicketSecret;
        _settings["Accounts__Keys"] = AccountKeys;
        _settings["ConnectionStrings__world"] = _database;
        _settings["ConnectionStrings__cache"] = _redis.ConnectionString;
        _settings["Endpoints__LiteNetLibOffset"] = $"{GameServerPart.LiteNetLibOffset}";
        foreach (var (index, coordinator) in _coordinators.Index())
        {
            _settings[$"Raft__Members__{index}"] = coordinator.Address;
            _settings[$"Gossip__Seeds__{index}"] = coordinator.Address;
            _settings[$"Mesh__Coordinators__{index}"] = coordinator.GrpcUrl;
            _settings[$"Mesh__CoordinatorHttp__{index}"] = $"http://127.0.0.1:{coordinator.Ports["Http"]}";
        }

        var run = new LocalRun(Environment.ProcessId, Gateway.BaseAddress!, _database, _redis.ConnectionString, MeshSecret, AccountKeys);
        var secrets = Directory.CreateDirectory(Path.Combine(Folder, "secrets")).FullName;
        File.WriteAllText(Path.Combine(secrets, "run.json"), JsonSerializer.Serialize(run, OpsJson.Options));
    }

    private async Task StartAllAsync()
    {
        await StartAsync(Parts.Select(part => part.Name));
        await this.UntilSettledAsync();
        await UntilReadyAsync();
    }

    private async Task StartPlayAsync()
    {
        var own = new DirectoryInfo(AppContext.BaseDirectory);
        var program = SourceRoot.Find("samples", "Play", "bin", own.Parent!.Name, own.Name, "Play.dll");
        var play = _play = ChildProcess.Start(Folder, ["dotnet", program, "--gateway", $"{Gateway.BaseAddress}", "--port", $"{Play.Port}"]);
        await Wait.UntilAsync(() => play.HasExited || play.Output.Contains("Play at", StringComparison.Ordinal), "Play listens");
        Assert.False(play.HasExited, play.Output);
    }

    private async Task<bool> TryReportExitAsync(GameServerPart server)
    {
        var report = new Wire.ReportExitRequest
        {
            Server = server.Name,
            Incarnation = ByteString.CopyFrom(server.Incarnation.ToByteArray()),
            ExitCode = 137,
        };
        foreach (var coordinator in _coordinators.Where(one => one.IsRunning))
        {
            using var channel = MeshChannel.Create(coordinator.GrpcUrl, MeshSecret);
            try
            {
                if ((await new Wire.MeshCoordinator.MeshCoordinatorClient(channel).ReportExitAsync(report)).Ok)
                    return true;
            }
            catch (RpcException problem)
            {
                _lines.Enqueue($"{coordinator.Name} did not take the exit of {server.Name}: {problem.Status}");
            }
        }

        return false;
    }
}
