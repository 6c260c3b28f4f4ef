using System.Text.Json;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using PlanetarySurvival.Hosting.Launch;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.Integration.Tests.Browsers;

/// <summary>The dashboard of a running mesh, asked through its telemetry API for what its pages show.</summary>
internal sealed class AspireDashboard : IDisposable
{
    private readonly HttpClient _api;

    public AspireDashboard(MeshApplication mesh)
    {
        Login = mesh.App.Services.GetRequiredService<LocalLaunch>().DashboardLogin!;
        _api = new HttpClient { BaseAddress = new Uri(Login, "/api/telemetry/") };
        _api.DefaultRequestHeaders.Add("x-api-key", mesh.App.Services.GetRequiredService<IConfiguration>()["AppHost:DashboardApiKey"]);
    }

    public Uri Login { get; }

    /// <summary>The structured logs that put an error badge on a resource.</summary>
    public async Task<List<string>> ErrorsAsync() =>
    [
        .. from resource in Items(await AskAsync("logs?severity=Error"), "resourceLogs")
           from scope in Items(resource, "scopeLogs")
           from line in Items(scope, "logRecords")
           select $"{NameOf(resource)}: {line.GetProperty("body")}",
    ];

    /// <summary>The spans of all traces.</summary>
    public async Task<List<TraceSpan>> SpansAsync() =>
    [
        .. from resource in Items(await AskAsync("traces?limit=10000"), "resourceSpans")
           from scope in Items(resource, "scopeSpans")
           from span in Items(scope, "spans")
           select new TraceSpan(
               span.GetProperty("traceId").GetString()!, NameOf(resource), scope.GetProperty("scope").GetProperty("name").GetString()!,
               span.GetProperty("name").GetString()!),
    ];

    /// <summary>Waits for a trace over several programs that has all these spans, and returns its id.</summary>
    public async Task<string> UntilTraceAsync(params string[] names)
    {
        string? id = null;
        await Wait.UntilAsync(
            async () =>
            {
                await Task.Delay(TimeSpan.FromSeconds(0.5));
                id = (await SpansAsync()).GroupBy(span => span.Trace).FirstOrDefault(trace =>
                    !names.Except(trace.Select(span => span.Name)).Any() && trace.DistinctBy(span => span.Program).Count() > 1)?.Key;
                return id is not null;
            },
            $"a trace with {string.Join(", ", names)}");
        return id!;
    }

    public async Task<bool> HasLogsAsync(string trace) => Items(await AskAsync($"logs?traceId={trace}"), "resourceLogs").Any();

    public void Dispose() => _api.Dispose();

    private async Task<JsonElement> AskAsync(string what) => (await _api.GetFromJsonAsync<JsonElement>(what)).GetProperty("data");

    private static IEnumerable<JsonElement> Items(JsonElement parent, string name) => parent.TryGetProperty(name, out var list) ? list.EnumerateArray() : [];

    private static string NameOf(JsonElement resource) => Items(resource.GetProperty("resource"), "attributes")
        .Single(one => one.GetProperty("key").GetString() == "service.name").GetProperty("value").GetProperty("stringValue").GetString()!;
}

/// <summary>A span, with the program and the library that made it.</summary>
internal sealed record TraceSpan(string Trace, string Program, string Source, string Name);
