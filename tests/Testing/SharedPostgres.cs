namespace PlanetarySurvival.Testing;

/// <summary>
/// The PostgreSQL server of a test assembly. It starts on first use, and its statement log is checked after the last test.
/// A test that stops or pauses the database starts its own <see cref="PostgresServer"/>.
/// </summary>
public sealed class SharedPostgres : IAsyncDisposable
{
    private static Lazy<Task<PostgresServer>>? s_server;

    /// <summary>Called by xunit, as an assembly fixture.</summary>
    public SharedPostgres() => s_server = new(() => PostgresServer.StartAsync(isDurable: false));

    /// <summary>Skips the test if the machine has no PostgreSQL.</summary>
    public static Task<PostgresServer> ServerAsync() =>
        s_server?.Value ?? throw new InvalidOperationException("The test project must import DatabaseTests.props.");

    /// <summary>Creates an empty database and returns its connection string, whose time limits only end a test that hangs.</summary>
    public static async Task<string> CreateDatabaseAsync() => await (await ServerAsync()).CreateDatabaseAsync($"world_{Guid.NewGuid():N}");

    public async ValueTask DisposeAsync()
    {
        if (s_server is { IsValueCreated: true, Value.IsCompletedSuccessfully: true })
            await (await s_server.Value).DisposeAsync();
    }
}
