using Npgsql;

namespace PlanetarySurvival.Testing;

/// <summary>
/// A PostgreSQL of the test's own: real binaries, a private folder, a free port, fsync on, every transaction SERIALIZABLE unless it says otherwise. PostgreSQL
/// refuses to run as root, so root starts it in a user namespace in which it is somebody else. When it is disposed, it fails the test if somebody sent it a
/// statement that CockroachDB would not take, or would understand otherwise (<see cref="CockroachSubset"/>).
/// </summary>
public sealed class PostgresServer : IAsyncDisposable
{
    /// <summary>The data folder that every server of this process copies: a copy is several times faster than initdb.</summary>
    private static readonly Lazy<Task<string>> EmptyData = new(InitializeDataAsync);

    // With this WAL level, CREATE DATABASE does not log its copy of the template.
    private static readonly string[] NonDurableSettings =
        ["-c", "fsync=off", "-c", "wal_level=minimal", "-c", "max_wal_senders=0", "-c", "autovacuum=off"];

    private readonly string _folder;
    private readonly bool _isWatched;
    private readonly bool _isDurable;
    private ChildProcess? _process;

    private PostgresServer(bool isWatched, bool isDurable)
    {
        _isWatched = isWatched;
        _isDurable = isDurable;
        _folder = Directory.CreateTempSubdirectory("planetary-postgres-").FullName;
        Port = FreePorts.Next();
    }

    /// <summary>The start of a command line for a program that refuses to run as root.</summary>
    internal static string[] AsUnprivileged => Environment.IsPrivilegedProcess ? ["unshare", "--user", "--map-user=1000", "--map-group=1000"] : [];

    private string Log => Path.Combine(_folder, "log");

    /// <summary>The TCP port on 127.0.0.1.</summary>
    public int Port { get; }

    /// <summary>Whether the machine has the binaries, and tests can run them.</summary>
    public static bool IsInstalled => SystemPart.IsLinux && FindBinaries() is not null;

    /// <summary>For Npgsql, as the owner of the server's first database. Its time limits only end a test that hangs.</summary>
    public string ConnectionString => $"Host=127.0.0.1;Port={Port};Username=postgres;Database=postgres;{Patience}";

    /// <summary>The settings with which no connection, statement or transaction times out on a slow machine.</summary>
    public static string Patience { get; } = $"Timeout={Wait.Limit.TotalSeconds};Command Timeout={Wait.Limit.TotalSeconds}";

    /// <summary>Skips the test if the machine has no PostgreSQL. Call it first in the test.</summary>
    public static void Require() => SystemPart.Require(IsInstalled, "PostgreSQL");

    /// <summary>Makes an empty server and starts it. Skips the test as <see cref="Require"/> does.</summary>
    /// <param name="isWatched">False for benchmarks: it does not write down what it is sent, which costs time.</param>
    /// <param name="isDurable">False turns fsync and replication off.</param>
    public static async Task<PostgresServer> StartAsync(bool isWatched = true, bool isDurable = true)
    {
        Require();
        var server = new PostgresServer(isWatched, isDurable);
        try
        {
            await ChildProcess.RunAsync(server._folder, ["cp", "-a", await EmptyData.Value, "data"]);
            await server.ResumeAsync();
            return server;
        }
        catch
        {
            await server.DisposeAsync();
            throw;
        }
    }

    /// <summary>A fresh, empty database on the same server; returns its connection string.</summary>
    public async Task<string> CreateDatabaseAsync(string name)
    {
        await using var connection = new NpgsqlConnection(ConnectionString);
        await connection.OpenAsync();
        await using var command = new NpgsqlCommand($"CREATE DATABASE \"{name}\"", connection);
        await command.ExecuteNonQueryAsync();
        return new NpgsqlConnectionStringBuilder(ConnectionString) { Database = name }.ConnectionString;
    }

    /// <summary>Replaces its data with a base backup of a primary, and restarts it as a standby that receives nothing more.</summary>
    public async Task BecomeStaleStandbyAsync(PostgresServer primary)
    {
        await StopAsync();
        Directory.Delete(Path.Combine(_folder, "data"), recursive: true);
        await ChildProcess.RunAsync(
            _folder, Command("pg_basebackup", "-D", "data", "-h", "127.0.0.1", "-p", $"{primary.Port}", "-U", "postgres", "--checkpoint=fast", "--no-sync"));
        await File.WriteAllTextAsync(Path.Combine(_folder, "data", "standby.signal"), "");
        await ResumeAsync();
    }

    /// <summary>Makes a standby accept writes.</summary>
    public Task PromoteAsync() => ChildProcess.RunAsync(_folder, Command("pg_ctl", "promote", "-D", "data"));

    /// <summary>Stops it; what was committed stays on disk.</summary>
    public async Task StopAsync()
    {
        if (_process is null)
            return;

        await _process.DisposeAsync();
        _process = null;
    }

    /// <summary>Lets it hang, connections and all, or go on.</summary>
    public void Hang(bool hangs) => _process!.Hang(hangs);

    /// <summary>Starts it again on the same port after <see cref="StopAsync"/>.</summary>
    public async Task ResumeAsync()
    {
        var server = Command("postgres", [
            "-D", "data", "-p", $"{Port}", "-k", "", "-c", "listen_addresses=127.0.0.1", "-c", "max_connections=400",
            "-c", "shared_buffers=32MB", "-c", "default_transaction_isolation=serializable", .. _isDurable ? [] : NonDurableSettings]);
        _process = ChildProcess.Start(_folder, ["sh", "-c", "exec \"$@\" 2>>log", "sh", .. server, .. _isWatched ? StatementLog.Arguments : []]);
        await Wait.UntilAsync(AnswersAsync, "PostgreSQL answers");
    }

    /// <summary>Stops it, looks through the statements that it was sent, and deletes its folder.</summary>
    public async ValueTask DisposeAsync()
    {
        await StopAsync();
        try
        {
            if (File.Exists(Log))
                StatementLog.AssertFits(Log);
        }
        finally
        {
            Directory.Delete(_folder, recursive: true);
        }
    }

    private static string? FindBinaries()
    {
        const string Root = "/usr/lib/postgresql";
        var versions = Directory.Exists(Root) ? Directory.GetDirectories(Root).OrderDescending().Select(folder => Path.Combine(folder, "bin")) : [];
        return SystemPart.Find("initdb", versions) is { } initdb ? Path.GetDirectoryName(initdb) : null;
    }

    private static async Task<string> InitializeDataAsync()
    {
        var folder = Directory.CreateTempSubdirectory("planetary-initdb-").FullName;
        AppDomain.CurrentDomain.ProcessExit += (_, _) => Directory.Delete(folder, recursive: true);
        await ChildProcess.RunAsync(folder, Command("initdb", "-D", "data", "-U", "postgres", "-A", "trust", "-E", "UTF8", "--locale=C", "--no-sync"));
        return Path.Combine(folder, "data");
    }

    private static IEnumerable<string> Command(string program, params IEnumerable<string> arguments) =>
        [.. AsUnprivileged, Path.Combine(FindBinaries()!, program), .. arguments];

    private async Task<bool> AnswersAsync()
    {
        if (_process!.HasExited)
            throw new InvalidOperationException($"PostgreSQL ended at once:\n{await File.ReadAllTextAsync(Log)}");

        try
        {
            await using var connection = new NpgsqlConnection(ConnectionString + ";Pooling=false");
            await connection.OpenAsync();
            return true;
        }
        catch (NpgsqlException)
        {
            return false;
        }
    }
}
