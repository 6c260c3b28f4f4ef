namespace PlanetarySurvival.Testing;

/// <summary>One node of the machine's CockroachDB, on a free port and with its data in memory.</summary>
public sealed class CockroachServer : IAsyncDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("planetary-cockroach-").FullName;
    private readonly int _port = FreePorts.Next();
    private readonly ChildProcess _process;

    private CockroachServer() => _process = ChildProcess.Start(
        _folder,
        [
            "cockroach", "start-single-node", "--insecure", "--store=type=mem,size=1GiB", $"--listen-addr=127.0.0.1:{_port}", "--http-addr=127.0.0.1:0",
            "--listening-url-file=ready",
        ],
        [new("COCKROACH_SKIP_ENABLING_DIAGNOSTIC_REPORTING", "true"), new("COCKROACH_SKIP_UPDATE_CHECK", "true")]);

    /// <summary>For Npgsql, as the owner of an empty database.</summary>
    public string ConnectionString => $"Host=127.0.0.1;Port={_port};Username=root;Database=defaultdb;SSL Mode=Disable;{PostgresServer.Patience}";

    /// <summary>Starts it. Skips the test if the machine has none.</summary>
    public static async Task<CockroachServer> StartAsync()
    {
        SystemPart.Require(SystemPart.Find("cockroach") is not null, "CockroachDB");
        var server = new CockroachServer();
        try
        {
            await Wait.UntilAsync(server.Listens, "CockroachDB listens");
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>Stops it; its data is gone.</summary>
    public async ValueTask DisposeAsync()
    {
        await _process.DisposeAsync();
        Directory.Delete(_folder, recursive: true);
    }

    private bool Listens() => _process.HasExited
        ? throw new InvalidOperationException($"CockroachDB ended at once:\n{_process.Output}")
        : File.Exists(Path.Combine(_folder, "ready"));
}
