namespace PlanetarySurvival.Testing;

/// <summary>A Redis with a replica and three sentinels, which make the replica the master when that dies.</summary>
public sealed class RedisSentinels : IAsyncDisposable
{
    private const string Service = "planet";
    private static readonly TimeSpan StartupMax = TimeSpan.FromSeconds(60);
    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-sentinels-").FullName;
    private readonly int[] _servers = [FreePorts.Next(), FreePorts.Next()];
    private readonly int[] _sentinels = [FreePorts.Next(), FreePorts.Next(), FreePorts.Next()];
    private readonly List<ChildProcess> _processes = [];

    /// <summary>For StackExchange.Redis; also before they are started.</summary>
    public string ConnectionString => $"{string.Join(',', _sentinels.Select(port => $"127.0.0.1:{port}"))},serviceName={Service}";

    /// <summary>Starts all five, and waits until they know each other.</summary>
    public async Task StartAsync()
    {
        RedisServer.Require();
        Start("--port", $"{_servers[0]}", "--bind", "127.0.0.1", "--save", "", "--repl-diskless-sync-delay", "0");
        Start("--port", $"{_servers[1]}", "--bind", "127.0.0.1", "--save", "", "--replicaof", "127.0.0.1", $"{_servers[0]}");
        await Wait.UntilAsync(
            async () => (await RedisServer.AskAsync(_servers[1], "INFO replication")).Contains("master_link_status:up"), "a replica", StartupMax);

        foreach (var port in _sentinels)
        {
            // A sentinel writes what it learns into its file.
            var file = Path.Combine(_folder, $"{port}.conf");
            await File.WriteAllTextAsync(file, $"""
                port {port}
                bind 127.0.0.1
                sentinel monitor {Service} 127.0.0.1 {_servers[0]} 2
                sentinel down-after-milliseconds {Service} 1000
                sentinel failover-timeout {Service} 5000

                """);
            Start(file, "--sentinel");
        }

        foreach (var port in _sentinels)
        {
            await Wait.UntilAsync(async () => await RedisServer.AskAsync(port, $"SENTINEL MASTER {Service}") is var answer &&
                answer.Contains("num-slaves\r\n$1\r\n1") && answer.Contains("num-other-sentinels\r\n$1\r\n2"), "sentinels that know all", StartupMax);
        }
    }

    /// <summary>Ends the first master without asking.</summary>
    public Task KillMasterAsync() => _processes[0].KillAsync();

    /// <summary>Stops them and deletes their folder.</summary>
    public async ValueTask DisposeAsync()
    {
        foreach (var process in _processes)
            await process.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private void Start(params string[] arguments) => _processes.Add(ChildProcess.Start(_folder, [SystemPart.Find("redis-server")!, .. arguments]));
}
