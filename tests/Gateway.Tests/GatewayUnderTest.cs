using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;
using System.Runtime.CompilerServices;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Diagnostics.HealthChecks;
using PlanetarySurvival.Gateway.Tests.Mesh;

namespace PlanetarySurvival.Gateway.Tests;

/// <summary>A gateway on free ports: in this process, or in its own for tests of the exit, the runtime and the console.</summary>
internal sealed class GatewayUnderTest : IAsyncDisposable
{
    public const string TicketSecret = "the-secret-of-the-tickets";
    public const string AccountKeys = "a key that seals passwords in tests";
    public const string Password = "correct horse battery";
    private readonly ConcurrentQueue<string> _lines = new();
    private InProcessService? _service;
    private ChildProcess? _process;

    private GatewayUnderTest(int http)
    {
        Http = http;
        Client = new HttpClient { BaseAddress = new Uri($"http://127.0.0.1:{http}") };
    }

    public int Http { get; }

    public HttpClient Client { get; }

    public IServiceProvider Services => _service!.Services;

    public string Output => _process?.Output ?? string.Join('\n', _lines);

    public bool HasExited => _process?.HasExited ?? _service!.HasExited;

    /// <summary>Starts one; <paramref name="settings"/> go before the usual ones. Waits until it is ready, or only alive.</summary>
    public static async Task<GatewayUnderTest> StartAsync(
        FakeMesh mesh, string database, IReadOnlyDictionary<string, string>? settings = null, bool untilReady = true,
        bool asProcess = false, Action<IServiceCollection>? configure = null)
    {
        var http = FreePorts.Next();
        var environment = new Dictionary<string, string>
        {
            ["DOTNET_ENVIRONMENT"] = "Development",
            ["ASPNETCORE_ENVIRONMENT"] = "Development",
            ["Mesh__Name"] = "gateway",
            ["Mesh__Secret"] = FakeMesh.Secret,
            ["Endpoints__Http"] = $"{http}",
            ["ConnectionStrings__world"] = database,
            // Nobody listens there: Redis is away unless a test brings one.
            ["ConnectionStrings__cache"] = "127.0.0.1:1",
            ["Tickets__Secret"] = TicketSecret,
            ["Accounts__Keys"] = AccountKeys,
        };
        for (var i = 0; i < mesh.Coordinators.Count; i++)
        {
            environment[$"Mesh__Coordinators__{i}"] = $"https://127.0.0.1:{mesh.Coordinators[i].Grpc}";
            environment[$"Mesh__CoordinatorHttp__{i}"] = $"http://127.0.0.1:{mesh.Coordinators[i].Http}";
        }

        foreach (var (name, value) in settings ?? new Dictionary<string, string>())
            environment[name] = value;

        // At full cost a hash takes 20 ms of a core, and the tests need hundreds. The prefix is that of GatewayFixture.NewName.
        if (!Soak.IsOn && environment["ASPNETCORE_ENVIRONMENT"] == "Development")
            environment.TryAdd("Accounts__CheapHashPrefix", "Player-");

        var gateway = new GatewayUnderTest(http);
        if (asProcess)
            gateway._process = ChildProcess.Start(AppContext.BaseDirectory, ["dotnet", typeof(GatewayApp).Assembly.Location], environment);
        else
            gateway._service = await InProcessService.StartAsync(GatewayApp.Build, environment, gateway._lines.Enqueue, AdjustTimes + configure);

        try
        {
            await Wait.UntilAsync(() => gateway.AnswersAsync(untilReady ? "/ready" : "/health"), "the Gateway is up");
            return gateway;
        }
        catch
        {
            await gateway.DisposeAsync();
            throw;
        }
    }

    public Task<HttpResponseMessage> PostAsync(string path, object? body, string? token = null) => SendAsync(HttpMethod.Post, path, body, token);

    public async Task<HttpResponseMessage> SendAsync(HttpMethod method, string path, object? body, string? token)
    {
        using var request = new HttpRequestMessage(method, path) { Content = body is null ? null : JsonContent.Create(body) };
        if (token is not null)
            request.Headers.Authorization = new AuthenticationHeaderValue("Bearer", token);
        return await Client.SendAsync(request);
    }

    /// <summary>Makes an account and logs in; returns the player and the token.</summary>
    public async Task<(string Player, string Token)> LogInAsync(string name)
    {
        using var account = await PostAsync("/v1/accounts", new { name, password = Password });
        Assert.Equal(HttpStatusCode.Created, account.StatusCode);
        using var session = await PostAsync("/v1/sessions", new { name, password = Password });
        Assert.Equal(HttpStatusCode.OK, session.StatusCode);
        var reply = await session.Content.ReadFromJsonAsync<JsonElement>();
        return (reply.GetProperty("player").GetString()!, reply.GetProperty("token").GetString()!);
    }

    public async Task<JsonElement> MeshAsync() => await Client.GetFromJsonAsync<JsonElement>("/v1/mesh");

    /// <summary>Waits until the Gateway shows the map that the mesh has now.</summary>
    public Task FollowsAsync(FakeMesh mesh) => Wait.UntilAsync(
        async () => (await MeshAsync()).GetProperty("revision").GetUInt64() == mesh.Revision, "the Gateway follows the map");

    public async ValueTask DisposeAsync()
    {
        Client.Dispose();
        await (_process?.DisposeAsync() ?? _service!.DisposeAsync());
    }

    /// <summary>No answer may depend on the time zone, so the tests run in one that is not UTC. Child processes inherit it.</summary>
    [ModuleInitializer]
    internal static void SetTimeZone()
    {
        Environment.SetEnvironmentVariable("TZ", "Asia/Tokyo");
        TimeZoneInfo.ClearCachedData();
    }

    private static void AdjustTimes(IServiceCollection services)
    {
        // The fakes always answer, but on a busy machine compiling their first answer can outlast the default time-outs.
        services.AddSingleton(new CallTimeouts { Factor = 10 });
        services.Configure<HealthCheckPublisherOptions>(health => health.Delay = health.Period = TimeSpan.FromSeconds(1));
    }

    private async Task<bool> AnswersAsync(string path)
    {
        if (!HasExited)
            return await Probe.IsReadyAsync(Client, path);

        // This also waits for the end of its output.
        if (_process is not null)
            await _process.WaitForExitAsync(Timeout.InfiniteTimeSpan);
        throw new InvalidOperationException($"The Gateway ended:\n{Output}");
    }
}
