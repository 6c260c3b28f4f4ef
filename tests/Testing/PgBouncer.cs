namespace PlanetarySurvival.Testing;

/// <summary>A PgBouncer of the test's own in front of a <see cref="PostgresServer"/>. Only its addresses and the pool mode are configured.</summary>
public sealed class PgBouncer : IAsyncDisposable
{
    private readonly DirectoryInfo _folder = Directory.CreateTempSubdirectory("planetary-pgbouncer-");
    private readonly int _port = FreePorts.Next();
    private readonly ChildProcess _process;

    private PgBouncer(string program, PostgresServer server, string poolMode)
    {
        File.WriteAllText(Path.Combine(_folder.FullName, "users"), "\"postgres\" \"pass@word\"\n");
        File.WriteAllText(
            Path.Combine(_folder.FullName, "pgbouncer.ini"),
            $"""
            [databases]
            * = host=127.0.0.1 port={server.Port}
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = {_port}
            unix_socket_dir =
            auth_file = users
            pool_mode = {poolMode}
            """);
        _process = ChildProcess.Start(_folder.FullName, [.. PostgresServer.AsUnprivileged, program, "pgbouncer.ini"]);
    }

    /// <summary>The URL of a database behind it.</summary>
    public string Url(string database) => $"postgresql://postgres:pass%40word@127.0.0.1:{_port}/{database}?sslmode=disable";

    /// <summary>Skips the test if the machine has no PgBouncer. The stock pool mode is <c>session</c>.</summary>
    public static async Task<PgBouncer> StartAsync(PostgresServer server, string poolMode = "session")
    {
        var program = SystemPart.Find("pgbouncer", "/usr/sbin");
        SystemPart.Require(program is not null, "PgBouncer");
        var bouncer = new PgBouncer(program!, server, poolMode);
        await Wait.UntilAsync(() => bouncer._process.HasExited || bouncer._process.Output.Contains("process up"), "PgBouncer is up");
        return bouncer._process.HasExited ? throw new InvalidOperationException($"PgBouncer ended at once:\n{bouncer._process.Output}") : bouncer;
    }

    /// <summary>Stops it and deletes its folder.</summary>
    public async ValueTask DisposeAsync()
    {
        await _process.KillAsync();
        await _process.DisposeAsync();
        _folder.Delete(recursive: true);
    }
}
