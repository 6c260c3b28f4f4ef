using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Npgsql;

namespace PlanetarySurvival.Storage.Tests.Database;

public sealed class HungDatabaseTests
{
    [Fact]
    public async Task The_thread_pool_has_threads_to_spare_while_every_connection_is_being_cancelled()
    {
        const int connections = 40;
        await using var server = await PostgresServer.StartAsync();
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Configuration["ConnectionStrings:world"] = $"{server.ConnectionString};Maximum Pool Size={connections}";
        builder.AddWorldDatabase();
        using var host = builder.Build();
        var database = host.Services.GetRequiredService<NpgsqlDataSource>();
        var opened = await Task.WhenAll(Enumerable.Range(0, connections).Select(_ => database.OpenConnectionAsync().AsTask()));
        var cancelling = 0;

        server.Hang(true);
        Task queries = Task.WhenAll(opened.Select(QueryAsync));
        try
        {
            await Wait.UntilAsync(() => Volatile.Read(ref cancelling) == connections, "all queries are being cancelled");

            // Below its minimum the pool starts a thread at once. Above it, work waits.
            ThreadPool.GetMinThreads(out var min, out _);
            ThreadPool.GetMaxThreads(out var max, out _);
            ThreadPool.GetAvailableThreads(out var available, out _);
            Assert.True(max - available < min, $"{max - available} threads are busy, and the minimum is {min}");
        }
        finally
        {
            server.Hang(false);
            await queries.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing | ConfigureAwaitOptions.ContinueOnCapturedContext);
        }

        async Task QueryAsync(NpgsqlConnection connection)
        {
            await using var owned = connection;
            await using var command = new NpgsqlCommand("SELECT 1", connection);
            using var timeout = new CancellationTokenSource();
            var query = command.ExecuteScalarAsync(timeout.Token);

            // Callbacks run in reverse order, so this one runs just before Npgsql's.
            timeout.Token.Register(() => Interlocked.Increment(ref cancelling));
            await timeout.CancelAsync();
            await query;
        }
    }
}
