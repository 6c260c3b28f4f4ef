using Microsoft.AspNetCore.Builder;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using PlanetarySurvival.Game;
using PlanetarySurvival.GameServer.Runtime;
using PlanetarySurvival.GameServer.Ticking;
using PlanetarySurvival.ServiceDefaults;
using PlanetarySurvival.Simulation.Core;
using PlanetarySurvival.Testing;

namespace PlanetarySurvival.GameServer.Tests;

/// <summary>A whole game server in this process, on free ports. Without a coordinator, a database or Redis unless the test has them.</summary>
internal sealed class TestServer : IAsyncDisposable
{
    public const string TicketSecret = "the tickets' secret of the tests";
    public const string MeshSecret = "the mesh's secret of the tests";
    public const int LiteNetLibOffset = 1;
    private readonly WebApplication _app;

    private TestServer(WebApplication app, string name, Guid incarnation, Ports ports) =>
        (_app, Name, Incarnation, this.ports) = (app, name, incarnation, ports);

    private readonly Ports ports;

    public string Name { get; }

    public Guid Incarnation { get; }

    public int GamePort => ports.Game;

    public int LiteNetLibPort => ports.Game + LiteNetLibOffset;

    public int QueryPort => ports.Query;

    public string GrpcAddress => $"https://127.0.0.1:{ports.Grpc}";

    public Uri Http => new($"http://127.0.0.1:{ports.Http}");

    public IHostApplicationLifetime Lifetime => Get<IHostApplicationLifetime>();

    /// <summary>As it would stand in the map.</summary>
    public ServerView View => new(Name, Incarnation, Alive: true, Ready: true, "127.0.0.1", (ushort)GamePort, GrpcAddress);

    /// <summary>What it has logged.</summary>
    public CapturedLogs Logs => _app.Services.GetServices<ILoggerProvider>().OfType<CapturedLogs>().Single();

    public T Get<T>() where T : notnull => _app.Services.GetRequiredService<T>();

    public static async Task<TestServer> StartAsync(
        string name = "game-server-0", bool ticks = true, IEnumerable<string>? coordinators = null, string? database = null,
        string? cache = null, Ports? ports = null, Guid? incarnation = null, string[]? settings = null, Action<IServiceCollection>? configure = null,
        GameDefinition? game = null)
    {
        ports ??= new Ports();
        var id = incarnation ?? Guid.NewGuid();
        // Nobody listens there.
        var nowhere = FreePorts.Next();
        string[] args =
        [
            $"--Mesh:Name={name}", $"--Mesh:Incarnation={id}", $"--Mesh:Secret={MeshSecret}", $"--Tickets:Secret={TicketSecret}",
            .. (coordinators ?? [$"https://127.0.0.1:{nowhere}"]).Select((address, i) => $"--Mesh:Coordinators:{i}={address}"),
            $"--Endpoints:Http={ports.Http}", $"--Endpoints:Grpc={ports.Grpc}", $"--Endpoints:Game={ports.Game}",
            $"--Endpoints:Query={ports.Query}", $"--Endpoints:LiteNetLibOffset={LiteNetLibOffset}",
            $"--ConnectionStrings:world={database ?? $"Host=127.0.0.1;Port={nowhere};Username=nobody;Timeout=1"}",
            $"--ConnectionStrings:cache={cache ?? $"127.0.0.1:{nowhere}"},connectTimeout=100",
            "--Mesh:WarmUpMax=00:00:00", .. InProcessService.HostArguments, .. settings ?? [],
        ];
        var app = GameServerApp.Build(args, services =>
        {
            InProcessService.Isolate(services);
            services.AddSingleton<ILoggerProvider, CapturedLogs>();
            configure?.Invoke(services);
            if (!ticks)
            {
                foreach (var service in services.Where(IsTickLoopOrNeedsIt).ToArray())
                    services.Remove(service);
            }
        }, game);

        // Without a coordinator, nobody would confirm the time of day.
        var clock = app.Services.GetRequiredService<MeshClock>();
        if (coordinators is null)
            clock.Follow(DateTimeOffset.UtcNow.ToUnixTimeMilliseconds(), roundTrip: TimeSpan.FromSeconds(1));
        await app.StartAsync();
        return new TestServer(app, name, id, ports);
    }

    public async Task StopAsync() => await _app.StopAsync();

    /// <summary>Ends the server without a drain. Disposing the host alone would leave its tick thread running, at raised priority.</summary>
    public async ValueTask DisposeAsync()
    {
        await Get<TickLoop>().StopAsync(CancellationToken.None);
        await _app.DisposeAsync();
    }

    // The last hosted service that SimulationSetup adds, and the departure, which waits for the tick.
    private static bool IsTickLoopOrNeedsIt(ServiceDescriptor service) =>
        service.ServiceType == typeof(IHostedService) &&
        (service.ImplementationType == typeof(Departure) ||
            service.ImplementationFactory?.Method.DeclaringType?.DeclaringType == typeof(SimulationSetup));

    /// <summary>Where a server listens; kept when it is started again.</summary>
    internal sealed record Ports
    {
        public int Http { get; } = FreePorts.Next();

        public int Grpc { get; } = FreePorts.Next();

        public int Game { get; } = FreePorts.Next(LiteNetLibOffset);

        public int Query { get; } = FreePorts.Next();
    }
}
