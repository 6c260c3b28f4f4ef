using System.Collections.Concurrent;
using System.Diagnostics;
using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Npgsql;
using OpenTelemetry;
using OpenTelemetry.Trace;
using PlanetarySurvival.Storage;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>Runs alone: a tracer provider hears, and samples, the spans of every host in the process.</summary>
[CollectionDefinition(nameof(TraceFilterTests), DisableParallelization = true)]
[Collection(nameof(TraceFilterTests))]
public sealed class TraceFilterTests
{
    [Fact]
    public async Task Only_a_real_request_becomes_a_trace_and_its_Redis_and_SQL_calls_are_part_of_it()
    {
        var cancellation = TestContext.Current.CancellationToken;
        await using var redis = await RedisServer.StartAsync();
        var (port, spans) = (FreePorts.Next(), new Spans());
        var builder = WebApplication.CreateBuilder();
        builder.Configuration["ConnectionStrings:cache"] = redis.ConnectionString;
        builder.Configuration["ConnectionStrings:world"] = await SharedPostgres.CreateDatabaseAsync();
        builder.Configuration["Endpoints:Http"] = $"{port}";
        builder.Logging.ClearProviders();
        builder.AddServiceDefaults().AddEndpoints();
        builder.AddWorldDatabase();
        builder.AddSharedCache();
        builder.Services.AddOpenTelemetry().WithTracing(tracing => tracing.AddProcessor(new SimpleActivityExportProcessor(spans)));
        await using var app = builder.Build();
        app.MapDefaultEndpoints();
        app.MapGet("/work", WorkAsync);
        await app.StartAsync(cancellation);
        using var http = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{port}") };

        await WorkAsync();
        foreach (var path in (string[])["/health", "/ready", "/metrics"])
            (await http.GetAsync(path, cancellation)).Dispose();
        using var heartbeat = new StringContent("", null, "application/grpc");
        (await http.PostAsync("/planetary.mesh.v3.MeshCoordinator/Heartbeat", heartbeat, cancellation)).Dispose();

        // Without a traceparent header, as from a game client.
        using var client = new HttpClient(new SocketsHttpHandler { ActivityHeadersPropagator = null });
        await client.GetStringAsync($"http://127.0.0.1:{port}/work", cancellation);

        await Wait.UntilAsync(() => spans.Any("GET /work"), "the request is exported");

        // Redis spans are flushed every 10 s, and on disposal.
        app.Services.GetRequiredService<TracerProvider>().Dispose();
        await Wait.UntilAsync(() => spans.Any("SET"), "its Redis command is exported");
        var request = spans.All.Single(span => span.DisplayName == "GET /work");
        Assert.Contains(spans.All, span => span.Source.Name == "Npgsql" && span.TraceId == request.TraceId);
        Assert.All(spans.All, span => Assert.Equal(request.TraceId, span.TraceId));

        async Task WorkAsync()
        {
            var cache = await app.Services.GetRequiredService<SharedCache>().MadeAsync(cancellation);
            await cache.GetDatabase().StringSetAsync("key", "value");
            await using var command = app.Services.GetRequiredService<NpgsqlDataSource>().CreateCommand("SELECT 2");
            await command.ExecuteScalarAsync(cancellation);
        }
    }

    private sealed class Spans : BaseExporter<Activity>
    {
        public ConcurrentQueue<Activity> All { get; } = new();

        public bool Any(string name) => All.Any(span => span.DisplayName == name);

        public override ExportResult Export(in Batch<Activity> batch)
        {
            foreach (var span in batch)
                All.Enqueue(span);
            return ExportResult.Success;
        }
    }
}
