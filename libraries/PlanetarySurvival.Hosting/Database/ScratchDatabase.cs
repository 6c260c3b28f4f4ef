using System.Net.Sockets;
using Npgsql;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Hosting.Database;

/// <summary>A test's database, on the server of the application's, which stays untouched.</summary>
internal sealed class ScratchDatabase(string resource)
{
    private readonly string _name = $"mesh_test_{Guid.NewGuid():n}";
    private readonly Lock _lock = new();
    private string? _beside;
    private Task? _drop;

    /// <summary>Creates it at the first call, and returns its connection string.</summary>
    /// <exception cref="DistributedApplicationException">The server refuses.</exception>
    public async Task<string> CreateAsync(string? beside)
    {
        if (_beside is null)
            await RunAsync(beside, $"CREATE DATABASE {_name}");
        var settings = DatabaseAddress.Parse(_beside = beside);
        settings.Database = _name;
        return settings.ConnectionString;
    }

    // Called twice if both the test and the AppHost's entry point stop the application.
    public Task DropAsync()
    {
        lock (_lock)
            return _beside is null ? Task.CompletedTask : _drop ??= RunAsync(_beside, $"DROP DATABASE {_name}");
    }

    private async Task RunAsync(string? connectionString, string sql)
    {
        try
        {
            await using var server = NpgsqlDataSource.Create(DatabaseAddress.Parse(connectionString));
            await using var command = server.CreateCommand(sql);
            await command.ExecuteNonQueryAsync();
        }
        catch (Exception problem) when (problem is FormatException or NpgsqlException or SocketException or TimeoutException)
        {
            throw new DistributedApplicationException(
                $"A test has its own database beside '{resource}', but {sql} failed: {problem.Message}");
        }
    }
}
