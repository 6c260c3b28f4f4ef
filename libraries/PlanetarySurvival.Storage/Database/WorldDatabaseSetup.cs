using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Npgsql;
using PlanetarySurvival.Storage;

namespace Microsoft.Extensions.Hosting;

/// <summary>The database of the world, whether it has one host or several.</summary>
public static class WorldDatabaseSetup
{
    /// <summary>
    /// What holds where the connection string says nothing else. A host that hangs is left after 4 s: a command is given up after two, and the attempt to
    /// cancel it after two more. It is asked again after 5 minutes, since what is sent there too early fails. There are no session settings, which
    /// PgBouncer would refuse or lose: each transaction sets its own isolation level (<see cref="SerializableTransactions"/>).
    /// </summary>
    private const string Defaults = "Timeout=2;Command Timeout=2;Cancellation Timeout=500;Host Recheck Seconds=300;GSS Encryption Mode=Disable;";

    /// <summary>
    /// Npgsql's default would let one process take all 100 connections of a stock PostgreSQL. With these, four game servers, three
    /// coordinators and two gateways need 90 at most.
    /// </summary>
    public const int ConnectionsPerProcess = 12;
    public const int ConnectionsPerCoordinator = 6;

    /// <summary>Pool threads that may wait for the disk meanwhile, such as those of the Raft log.</summary>
    private const int DiskThreads = 16;

    /// <summary>Registers a <see cref="NpgsqlDataSource"/> for <c>ConnectionStrings:world</c>.</summary>
    public static void AddWorldDatabase(this IHostApplicationBuilder builder, int connectionsMax = ConnectionsPerProcess)
    {
        builder.AddNpgsqlDataSource("world", settings =>
        {
            if (settings.ConnectionString is { Length: > 0 } text)
                settings.ConnectionString = ConnectionSetting.Parse("world", text, DatabaseAddress.Parse).ConnectionString;

            // Each service decides for itself whether it is ready without the database.
            settings.DisableHealthChecks = true;
        }, source => Configure(source, connectionsMax));
        builder.Services.AddHostedService<HostWatch>();
    }

    private static void Configure(NpgsqlDataSourceBuilder builder, int connectionsMax)
    {
        var settings = builder.ConnectionStringBuilder;
        var hasSeveralHosts = settings.Host?.Contains(',', StringComparison.Ordinal) is true;

        // With no other host to turn to, giving up early on a slow connection, or on a statement that waits for a lock, only means starting it again.
        settings.ConnectionString = $"{Defaults}Maximum Pool Size={connectionsMax};" +
            (hasSeveralHosts ? "" : "Timeout=5;Command Timeout=5;") + settings.ConnectionString;

        ReserveThreads(settings.MaxPoolSize * (settings.Host ?? "").Split(',').Length);

        // Of several hosts of PostgreSQL one takes writes; "primary" would also accept one that is set to read-only.
        // All of CockroachDB's do, and say so.
        if (hasSeveralHosts)
            settings.TargetSessionAttributes ??= "read-write";

        // The schema has only built-in types. Loading the others joins large catalog tables, and would have to finish within the connection's timeout.
        builder.ConfigureTypeLoading(types => types.EnableTypeLoading(false));

        // Only queries that belong to a trace get a span: what loops in the background asks many times a second, and would drown the rest.
        builder.ConfigureTracing(tracing => tracing
            .ConfigureCommandFilter(_ => Activity.Current is not null)
            .ConfigureBatchFilter(_ => Activity.Current is not null));
    }

    /// <summary>
    /// Npgsql cancels a command synchronously over a new connection (its issue 3277). With a hung database that blocks up to two pool threads for each
    /// connection: the one that cancels, and the reader that waits for its lock. Above its minimum the pool adds only about two threads a second, which
    /// would delay heartbeats and links. Threads are created only when they are needed.
    /// </summary>
    private static void ReserveThreads(int connections)
    {
        ThreadPool.GetMinThreads(out var workers, out var ports);
        ThreadPool.GetMaxThreads(out var workersMax, out _);
        ThreadPool.SetMinThreads(Math.Clamp(2 * connections + DiskThreads + Environment.ProcessorCount, workers, workersMax), ports);
    }
}
