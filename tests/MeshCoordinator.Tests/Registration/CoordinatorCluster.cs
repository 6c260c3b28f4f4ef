using System.Collections.Concurrent;
using Google.Protobuf;
using Grpc.Core;
using Grpc.Net.Client;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Testing;
using Wire = PlanetarySurvival.Contracts.Mesh;

namespace PlanetarySurvival.MeshCoordinator.Tests.Registration;

/// <summary>Three real coordinators with logs in a private folder, on free ports.</summary>
internal sealed class CoordinatorCluster : IAsyncDisposable
{
    private const int Size = 3;
    public const string Secret = "a secret for tests only";
    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-mesh-").FullName;
    private readonly string _database;
    private readonly int[] _raft = Ports();
    private readonly int[] _grpc = Ports();
    private readonly int[] _http = Ports();
    private readonly Task<InProcessService>?[] _services = new Task<InProcessService>?[Size];
    private readonly ChildProcess?[] _processes = new ChildProcess?[Size];
    private readonly GrpcChannel[] _channels;
    private readonly ConcurrentQueue<string> _lines = new();

    private CoordinatorCluster(string database)
    {
        _database = database;
        _channels = [.. _grpc.Select(port => MeshChannel.Create($"https://127.0.0.1:{port}", Secret))];
    }

    /// <summary>The last lines that the coordinators logged.</summary>
    public string Output => string.Join('\n', Lines.TakeLast(200).Concat(_processes.Select(process => process?.Output)));

    /// <summary>All lines that the coordinators in this process logged, each after its coordinator's index.</summary>
    public string[] Lines => [.. _lines];

    /// <summary>Starts them in this process, or as child processes for a test that needs SIGKILL.</summary>
    public static CoordinatorCluster Launch(string database, bool asProcesses = false)
    {
        var cluster = new CoordinatorCluster(database);
        for (var i = 0; i < Size; i++)
        {
            if (asProcesses)
                cluster.StartProcess(i);
            else
                cluster.Start(i);
        }

        return cluster;
    }

    /// <summary>The same, and waits for a leader.</summary>
    public static async Task<CoordinatorCluster> StartAsync(string database, bool asProcesses = false)
    {
        var cluster = Launch(database, asProcesses);
        try
        {
            await cluster.UntilAllVoteAsync();
            await cluster.LeaderAsync();
            return cluster;
        }
        catch (TimeoutException)
        {
            await cluster.DisposeAsync();
            throw;
        }
    }

    public Wire.MeshCoordinator.MeshCoordinatorClient Client(int index) => new(_channels[index]);

    public async Task<IServiceProvider> ServicesAsync(int index) => (await _services[index]!).Services;

    public string RaftAddress(int index) => $"127.0.0.1:{_raft[index]}";

    public string GrpcAddress(int index) => $"https://127.0.0.1:{_grpc[index]}";

    public string HttpAddress(int index) => $"http://127.0.0.1:{_http[index]}";

    /// <summary>Waits for a leader that answers for itself, and returns its index.</summary>
    public async Task<int> LeaderAsync() => (await LeadersReplyAsync()).Index;

    /// <summary>The same, with that answer. On a busy machine another coordinator may lead by the next call.</summary>
    public async Task<(int Index, Wire.GetMapReply Reply)> LeadersReplyAsync()
    {
        (int, Wire.GetMapReply)? leader = null;
        try
        {
            await Wait.UntilAsync(HasLeaderAsync, "a coordinator leads");
            return leader!.Value;
        }
        catch (TimeoutException exception)
        {
            throw new TimeoutException($"{exception.Message}\n{Output}", exception);
        }

        async Task<bool> HasLeaderAsync()
        {
            for (var i = 0; i < Size && leader is null; i++)
            {
                if (await TryGetMapAsync(i) is { Totals: not null } reply)
                    leader = (i, reply);
            }

            return leader is not null;
        }
    }

    /// <summary>Waits until each coordinator counts all three votes. Only then do they survive the loss of any one.</summary>
    /// <param name="oldLines">So many of <see cref="Lines"/> are from before a change, which a follower may not have applied yet.</param>
    public Task UntilAllVoteAsync(int oldLines = 0)
    {
        var all = string.Join(", ", Enumerable.Range(0, Size).Select(RaftAddress));
        return Wait.UntilAsync(
            () => Enumerable.Range(0, Size).All(index => LastVoters(index).Contains(all, StringComparison.Ordinal)),
            "each coordinator counts all votes");

        string LastVoters(int index) =>
            LinesOf(index).LastOrDefault(line => line.Contains("counts the votes of", StringComparison.Ordinal), "");

        IEnumerable<string> LinesOf(int index) => _processes[index]?.Output.Split('\n')
            ?? Lines.Skip(oldLines).Where(line => line.StartsWith($"{index}:", StringComparison.Ordinal));
    }

    /// <summary>Reports a crash until a leader has committed that, as the AppHost does.</summary>
    public async Task ReportExitAsync(FakeGameServer server)
    {
        var report = new Wire.ReportExitRequest { Server = server.Name, Incarnation = ByteString.CopyFrom(server.Incarnation), ExitCode = 137 };
        await Wait.UntilAsync(async () => (await Client(await LeaderAsync()).ReportExitAsync(report)).Ok, "a leader accepts the report");
    }

    /// <summary>The answer of one coordinator; null if it does not answer.</summary>
    public async Task<Wire.GetMapReply?> TryGetMapAsync(int index)
    {
        if (_services[index] is null && _processes[index] is null)
            return null;

        try
        {
            return await Client(index).GetMapAsync(new(), deadline: DateTime.UtcNow.AddSeconds(3));
        }
        catch (RpcException)
        {
            return null;
        }
    }

    public void Start(int index) => _services[index] = Task.Run(
        () => InProcessService.StartAsync(CoordinatorApp.Build, Settings(index), line => _lines.Enqueue($"{index}: {line}")));

    /// <summary>Aborts the connections of a coordinator in this process and stops it. A child process gets SIGKILL.</summary>
    public async Task KillAsync(int index)
    {
        if (Interlocked.Exchange(ref _services[index], null) is { } service)
            await (await service).DisposeAsync();

        await using var process = Interlocked.Exchange(ref _processes[index], null);
        if (process is not null)
            await process.KillAsync();
    }

    /// <summary>Takes the disk of a coordinator away that does not run.</summary>
    public void LoseLog(int index) => Directory.Delete(LogFolder(index), recursive: true);

    public async ValueTask DisposeAsync()
    {
        for (var i = 0; i < Size; i++)
            await KillAsync(i);
        foreach (var channel in _channels)
            channel.Dispose();
        Directory.Delete(_folder, recursive: true);
    }

    private void StartProcess(int index) => _processes[index] =
        ChildProcess.Start(_folder, ["dotnet", typeof(CoordinatorApp).Assembly.Location], Settings(index));

    private string LogFolder(int index) => Path.Combine(_folder, $"raft-{index}");

    private Dictionary<string, string> Settings(int index)
    {
        var settings = new Dictionary<string, string>
        {
            ["Mesh__Name"] = $"mesh-coordinator-{index}",
            ["Mesh__Secret"] = Secret,
            ["Endpoints__Http"] = $"{_http[index]}",
            ["Endpoints__Grpc"] = $"{_grpc[index]}",
            ["Raft__Self"] = RaftAddress(index),
            ["Raft__DataFolder"] = LogFolder(index),
            ["ConnectionStrings__world"] = _database,
            ["Logging__Console__FormatterName"] = "simple",
        };
        for (var i = 0; i < Size; i++)
        {
            settings[$"Raft__Members__{i}"] = RaftAddress(i);
            settings[$"Mesh__Coordinators__{i}"] = GrpcAddress(i);
        }

        return settings;
    }

    private static int[] Ports() => [.. Enumerable.Range(0, Size).Select(_ => FreePorts.Next())];
}
